//! Sequences: lines that say what happens, played by the real protocol. `docs/sequences.md` defines the language.
//!
//! | step | module |
//! |---|---|
//! | the forms of a line: their words, help and handlers | `forms` |
//! | from text to lines, or to a mistake and its correction | `read`, which gives the types of `line` |
//! | from lines to interventions, with a result for each line | `play` |
//! | from those to an ordinary scenario | `record` |
//! | a text that is being written, played up to its mistake | `draft` |
//! | plain messages and typed histories, which no protocol plays | [`transcript`] |
//! | a figure without its answers, and a text without its comments | `question`, `comments` |
//! | a text without some of its faults, for an explanation | `without` |
//! | the script of a system, its constants and its errors | [`code`] |
//! | lines for what somebody points at | [`menus`], with `own_menus` for a script's actions |
//! | what a figure lets its reader do, and the text after each tap | [`offers`], [`taps`] |
//! | the lines of a system, with examples | [`help`] |
//! | texts to start from, and a text as a link or in Markdown | [`examples`], [`link`], [`fence`] |
//!
//! No algorithm is known here. What a line needs of one is in its `SequenceFacts`, or for typed logs in
//! `registry::log_tables`.

mod alternative;
pub mod code;
pub(crate) mod comments;
mod draft;
pub mod examples;
pub mod expected;
pub mod fence;
mod forms;
pub mod help;
mod line;
pub mod link;
pub mod menus;
mod moves;
pub mod offers;
pub(crate) mod on_demand;
mod own_menus;
mod play;
mod question;
mod read;
mod record;
pub mod taps;
pub mod transcript;
mod without;

use std::ops::Range;

use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_words::{in_english, say};
use thiserror::Error;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::registry::{sequence_scripts, textbooks};
pub use draft::Draft;
pub use question::{TypedRow, has_task, is_task};
pub use read::completion::{Completions, completions};
pub(crate) use read::correction::CORRECTOR;
pub use read::correction::needs_to_correct;
pub use read::show::{Picture, Show};
pub use read::{clean, is_sequence, is_transcript, needs, system_of};

/// A sequence that has been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Played {
    /// Its run, up to and including an attempt that failed.
    pub record: RunRecord,
    /// A result for each line after the settings.
    pub lines: Vec<LineResult>,
}

/// What came of one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineResult {
    /// Its number in the text, from one.
    pub number: usize,
    /// Its words, without a bullet or a comment.
    pub text: String,
    /// The author's caption.
    pub caption: Option<String>,
    /// Whether it holds.
    pub verdict: LineStatus,
    /// What came of it, in that order. If it does not hold, the reason comes first.
    pub sentences: Vec<String>,
    /// The one of them that says most, for where not all have room.
    pub gist: Option<String>,
    /// Why its author may have meant something else. These are among its sentences too.
    pub warnings: Vec<String>,
    /// Whether it sends a request that has no answer when it ends.
    pub is_unanswered: bool,
    /// The ordinary lines that lead to its typed logs, or that bear out its “yes”.
    pub how: Vec<String>,
    /// When it began and when it ended.
    pub period: [SimTime; 2],
    /// The step after which the system ran by itself, if it did: in a `wait`, or after a reader's tap.
    pub runs_after: Option<Step>,
    /// The candidacies that failed before the one that it asks for.
    pub supplied: Option<Supplied>,
}

/// What the player has added to a line, because the line cannot happen without it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Supplied {
    /// Its positions in the fault schedule.
    pub interventions: Range<usize>,
    /// The one of the line's sentences that says so.
    pub sentence: String,
}

impl LineResult {
    /// The sign before it. A line that holds gets its tick only if nothing about it is open or doubtful.
    pub fn sign(&self) -> char {
        match self.verdict {
            LineStatus::Holds if !self.warnings.is_empty() => '!',
            LineStatus::Holds if self.is_unanswered => '…',
            LineStatus::Holds => '✓',
            LineStatus::NotMet | LineStatus::Impossible => '✗',
            LineStatus::NotPlayed => '?',
            LineStatus::NotReached => '–',
        }
    }

    /// Its gist, and then its other sentences in their order.
    pub fn gist_first(&self) -> Vec<String> {
        let others = self.sentences.iter().filter(|sentence| Some(*sentence) != self.gist.as_ref());
        self.gist.iter().chain(others).cloned().collect()
    }

    /// When its picture is complete, because its lost messages have faded too.
    pub fn at_rest(&self) -> SimTime {
        self.period[1] + record::HOP
    }
}

/// Whether a line holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineStatus {
    /// It happened, or what it expects is so.
    Holds,
    /// What it expects is not so.
    NotMet,
    /// The protocol forbids it.
    Impossible,
    /// The protocol may allow it, but this implementation would not do it.
    NotPlayed,
    /// Playing ended at an earlier line.
    NotReached,
}

impl LineStatus {
    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::NotMet => "not-met",
            Self::Impossible => "impossible",
            Self::NotPlayed => "not-played",
            Self::NotReached => "not-reached",
        }
    }

    /// The sentence that precedes the reasons, unless the line holds or was not reached.
    pub fn heading(self) -> Option<&'static str> {
        match self {
            Self::Holds | Self::NotReached => None,
            Self::NotMet => Some(say!("Not met.")),
            Self::Impossible => Some(say!("Impossible.")),
            Self::NotPlayed => Some(say!("Not played.")),
        }
    }

    /// Whether no further line is played.
    pub fn ends_playing(self) -> bool {
        !matches!(self, Self::Holds | Self::NotMet)
    }
}

/// A mistake in the text.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", say!("line {line}: {problem}", line = self.line, problem = self.problem))]
pub struct Mistake {
    /// The number of its line, from one.
    pub line: usize,
    /// The word that is wrong, and the right form.
    pub problem: String,
    /// What was probably meant. The problem names it too.
    pub correction: Option<Correction>,
    /// Whether the line is right as far as it goes, and only ends too early.
    is_unfinished: bool,
}

/// New words for one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Correction {
    /// The number of that line. If it is not the mistake's own, that one is removed.
    line: usize,
    /// Its words, without a bullet or a comment.
    old: String,
    /// One line, or one for each server that the old one is about.
    pub new: Vec<String>,
}

impl Mistake {
    fn new(line: usize, problem: String) -> Self {
        Self { line, problem, correction: None, is_unfinished: false }
    }

    fn offering(self, correction: Correction) -> Self {
        let problem = say!(
            "{problem}. Did you mean `{lines}`{is_own, select, true {} other { in line {number}}}?",
            problem = self.problem,
            lines = correction.new.join("`, `"),
            is_own = correction.line == self.line,
            number = correction.line
        );
        Self { problem, correction: Some(correction), ..self }
    }

    fn unfinished_if(self, is_unfinished: bool) -> Self {
        Self { is_unfinished, ..self }
    }
}

/// Reads a sequence and plays it, with results in English.
pub fn play(text: &str) -> Result<Played, Mistake> {
    in_english(|| {
        if is_transcript(text) {
            let (played, mistake) = Draft::new(text)?.into_results();
            return mistake.map_or(Ok(played), Err);
        }
        let (plan, mistake) = read::read(text)?;
        mistake.map_or_else(|| play::play(&plan), Err)
    })
}

/// The results of the sequence that a record was saved from; `None` unless its text still gives exactly this run.
pub fn results_of(record: &RunRecord) -> Option<Vec<LineResult>> {
    let text = &record.scenario.extension.sequence.as_ref()?.text;
    let is_same = |played: &Played| {
        played.record.script == record.script && played.record.scenario.is_same_experiment(&record.scenario)
    };
    let played = play(text).ok().filter(is_same);
    Some(played.or_else(|| in_english(|| play_as_saved(text, &record.scenario)).filter(is_same))?.lines)
}

/// Plays a text with the script and the textbook's settings of a saved scenario, which a later release may have corrected.
fn play_as_saved(text: &str, saved: &Scenario) -> Option<Played> {
    let with_code = match (saved.params.get(sequence_scripts::CODE), code::split(text).1) {
        (Some(ParamValue::Name(script)), None) => code::appended(text, script),
        _ => text.to_owned(),
    };
    let (mut plan, None) = read::read(&with_code).ok()? else { return None };
    text.clone_into(&mut plan.text);
    for name in textbooks::CORRECTED {
        match saved.params.get(name) {
            Some(value) => plan.scenario.set_param(name, value.clone()),
            None => drop(plan.scenario.params.remove(name)),
        }
    }
    play::play(&plan).ok()
}
