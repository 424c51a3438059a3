//! What is said about each line: its result, what the checkers find at it, or its mistake.

use std::error::Error;

use netsplit_checkers::search::Budget;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::transcript::Transcript;
use netsplit_scenarios::sequence::{Draft, LineStatus};
use netsplit_view::format;
use netsplit_view::sequence::anomalies::{Anomaly, Cause, find_with};
use netsplit_words::say;

use super::OpenSequence;
use crate::parts::{CHECKERS, Checkers};

/// What is said about a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The line's number.
    pub line: usize,
    /// How it is marked.
    pub tone: NoteTone,
    /// The sign before it, so that colour is not the only cue.
    pub sign: char,
    /// What came of it.
    pub sentences: Vec<String>,
    /// The same with the gravest first, for where not all have room.
    pub by_weight: Vec<String>,
}

/// How a line is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteTone {
    /// It holds.
    Holds,
    /// It has happened, and violates a property or the consistency of the history.
    Violates,
    /// It has happened, but its request has no answer, or its author may have meant something else.
    Warns,
    /// It does not hold, or has a mistake.
    Fails,
    /// It is still being typed, or this implementation would not play it.
    Open,
}

impl NoteTone {
    /// Its class in the style sheets.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Violates => "violates",
            Self::Warns => "warns",
            Self::Fails => "fails",
            Self::Open => "open",
        }
    }
}

impl OpenSequence {
    /// The notes of all lines that have one, in order.
    pub fn notes(&self) -> Vec<Note> {
        (1..).map_while(|step| self.note(step)).chain(self.mistake()).collect()
    }

    /// The note of the line that ends a step.
    pub fn note(&self, step: usize) -> Option<Note> {
        let result = self.draft.result(step)?;
        let found = Vec::from_iter(self.anomalies().iter().filter(|anomaly| anomaly.step == step));
        let tone = match result.verdict {
            LineStatus::Holds if found.iter().any(|it| it.cause != Cause::Unchecked) => NoteTone::Violates,
            LineStatus::Holds if result.is_unanswered || !result.warnings.is_empty() => NoteTone::Warns,
            LineStatus::Holds => NoteTone::Holds,
            LineStatus::NotPlayed => NoteTone::Open,
            _ => NoteTone::Fails,
        };
        let heading = Vec::from_iter(result.verdict.heading().map(str::to_owned));
        // The line's own result names a violated property.
        let unsaid = found.iter().filter(|it| !matches!(it.cause, Cause::Property(_)));
        let unsaid = Vec::from_iter(unsaid.map(|it| it.sentence.clone()));
        let joined = |parts: [&[String]; 3]| parts.into_iter().flatten().map(|it| quoted(it)).collect();
        // A tick at the rows of a history would seem to say that it is consistent.
        let is_history = matches!(self.draft.transcript(), Some(Transcript::History(_)));
        let sign = match tone {
            // After a question, a tick would read as “yes”.
            _ if self.draft.is_question() => ' ',
            NoteTone::Violates => '!',
            NoteTone::Holds if is_history && !self.draft.is_expectation(step) => ' ',
            _ => result.sign(),
        };
        Some(Note {
            line: self.draft.line_of(step),
            tone,
            sign,
            sentences: joined([&heading, &result.sentences, &unsaid]),
            by_weight: joined([&heading, &unsaid, &result.gist_first()]),
        })
    }

    /// Whether the mistake's note has a correction that can be applied.
    pub fn can_correct(&self) -> bool {
        let is_told = self.mistake().is_some_and(|note| !note.sentences.is_empty());
        is_told
            && self.draft.text() == self.text()
            && self.draft.mistake().is_some_and(|it| it.correction.is_some())
    }

    /// The note of the line with a mistake. While that line is being typed, it has none yet.
    pub fn mistake(&self) -> Option<Note> {
        let mistake = self.draft.mistake()?;
        let problem = format::capital(&quoted(&mistake.problem));
        let sentence = if problem.ends_with(['?', '.']) { problem } else { problem + "." };
        let (tone, sign, sentences) = match self.typing.as_ref().filter(|_| mistake.line == self.cursor()) {
            // Where completion knows no way on, the reader's words are the only help.
            Some(completions) if completions.phrases.is_empty() => (NoteTone::Open, '…', vec![sentence]),
            Some(_) => (NoteTone::Open, '…', Vec::new()),
            None => (NoteTone::Fails, '✗', vec![sentence]),
        };
        Some(Note { line: mistake.line, tone, sign, by_weight: sentences.clone(), sentences })
    }

    /// The cursor's line with all that is said about it, for a screen reader.
    pub(super) fn spoken(&self) -> String {
        if let Some(mistake) = self.mistake().filter(|mistake| mistake.line <= self.cursor()) {
            return mistake.sentences.join(" ");
        }
        let line = self.draft.result(self.step());
        let sentences = self.note(self.step()).into_iter().flat_map(|note| note.sentences);
        let caption = line.and_then(|line| line.caption.clone());
        let text = line.map(|line| format!("{}.", line.text));
        Vec::from_iter(text.into_iter().chain(sentences).chain(caption)).join(" ")
    }

    /// Empty until the checkers have loaded.
    pub(crate) fn anomalies(&self) -> &[Anomaly] {
        let Ok(checkers) = CHECKERS.get() else { return &[] };
        self.anomalies.get_or_init(|| {
            anomalies(&self.draft, checkers).unwrap_or_else(|error| {
                vec![Anomaly {
                    step: self.draft.steps().len(),
                    cause: Cause::Unchecked,
                    sentence: say!("{error}.", error),
                    brief: "",
                }]
            })
        })
    }
}

/// A terminal marks the words of the language with backticks, and the page with quotes.
fn quoted(text: &str) -> String {
    let part = |(place, words): (usize, &str)| {
        if place % 2 == 1 { say!("“{words}”", words) } else { words.to_owned() }
    };
    if text.matches('`').count() % 2 == 1 {
        text.to_owned()
    } else {
        text.split('`').enumerate().map(part).collect()
    }
}

fn anomalies(draft: &Draft, checkers: &Checkers) -> Result<Vec<Anomaly>, Box<dyn Error>> {
    /// A few milliseconds, because this runs for each key.
    const BUDGET: Budget = Budget(50_000);
    let mut run = open_read(&draft.played().record)?;
    run.seek(run.until())?;
    Ok(find_with(draft, &*run, &|clients, claim| (checkers.begin)(clients, claim, BUDGET)))
}
