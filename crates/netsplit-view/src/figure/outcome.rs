//! The sentence below a figure. It chooses among those that a line's [effects](super::change) give.

use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_scenarios::subject::Subject;
use netsplit_sim::run::Run;

use super::Setback;
use super::change::{Before, Change, change_of_walls};
use super::state::State;
use crate::diagram::servers::is_script;
use crate::format;

/// A further sentence is left out if it would make the text longer than this. That fills three lines on a phone.
pub(super) const MOST_LETTERS: usize = 95;

/// What came of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// A sentence or two.
    pub text: String,
    /// Whether something has gone wrong.
    pub is_alarm: bool,
    /// What "Why?" explains, if the figure offers that.
    pub why: Option<Subject>,
    /// What the text blames for a request that is not served.
    pub setback: Option<Setback>,
}

impl Outcome {
    pub(super) fn plain(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    pub(super) fn alarm(text: String, why: Subject) -> Self {
        Self { text, is_alarm: true, why: Some(why), setback: None }
    }

    /// The last caption up to a step, or else the title. A story has only the caption of that very step.
    pub(super) fn of_scene(draft: &Draft, step: usize) -> Self {
        let first = if draft.offers().first_line.is_some() { 0 } else { step.saturating_sub(1) };
        let caption = draft.steps()[first..step].iter().rev().find_map(|line| line.caption.as_deref());
        Self::plain(caption.or(draft.title()).unwrap_or_default().to_owned())
    }

    /// A reader knows walls, and not the lines `cut` and `heal`.
    pub(super) fn while_playing(draft: &Draft, line: &LineResult, before: &State, now: &State) -> Self {
        Self::plain(
            caption(draft, line)
                .or_else(|| change_of_walls(before, now))
                .unwrap_or_else(|| sentence_of(line)),
        )
    }

    pub(super) fn of_line(draft: &Draft, step: usize, run: &dyn Run, before: &Before, now: &State) -> Self {
        let line = &draft.steps()[step - 1];
        if let Some(heading) = line.verdict.heading() {
            let text =
                format!("{} {heading} {}", sentence_of(line), line.gist.as_deref().unwrap_or_default());
            return Self { text, is_alarm: true, ..Self::default() };
        }
        let change = Change { run, draft, before, now };
        let found = change.violation().or_else(|| change.loss()).or_else(|| change.own_request());
        let mut outcome = match (caption(draft, line), found) {
            (Some(caption), _) => return Self::plain(caption),
            (None, Some(outcome)) => outcome,
            (None, None) if draft.is_expectation(step) && line.verdict == LineStatus::Holds => {
                return Self::default();
            }
            (None, None) => {
                Self::plain(change.fault().unwrap_or_else(|| told_by_player(draft, step, &change)))
            }
        };
        let is_evident = outcome.why.is_some()
            || draft.acts(step) && change.own_request().is_none() && change.fault().is_none();
        // No value may vanish without a word, so other news must leave room for that.
        let discards = change.discards().filter(|_| !is_evident || draft.ends_with_tap());
        let room = MOST_LETTERS - discards.as_ref().map_or(0, |it| it.chars().count() + 1).min(MOST_LETTERS);
        if !is_evident {
            change.leadership().into_iter().for_each(|sentence| outcome.add_within(&sentence, room));
        }
        let side_effects = if is_evident { Vec::new() } else { change.side_effects() };
        discards.into_iter().chain(side_effects).for_each(|sentence| outcome.add(&sentence));
        if let Some(earlier) = change.earlier_request().filter(|_| outcome.why.is_none()) {
            outcome.add(&earlier);
        }
        outcome
    }

    pub(super) fn add(&mut self, sentence: &str) {
        self.add_within(sentence, MOST_LETTERS);
    }

    fn add_within(&mut self, sentence: &str, room: usize) {
        if self.text.chars().count() + sentence.chars().count() < room && !self.text.contains(sentence) {
            self.text = format!("{} {sentence}", self.text);
        }
    }

    /// Adds why a request is not served. Its client's mark says the rest, so that gives way if both do not fit.
    pub(super) fn blame(&mut self, sentence: String, setback: Setback) {
        self.add(&sentence);
        if !self.text.ends_with(&sentence) {
            self.text = sentence;
        }
        self.setback = Some(setback);
    }
}

/// In a figure with offers, a caption tells the reader what to press, and so is not about its line.
fn caption(draft: &Draft, line: &LineResult) -> Option<String> {
    line.caption.clone().filter(|_| draft.offers().first_line.is_none_or(|first| line.number > first))
}

fn sentence_of(line: &LineResult) -> String {
    if line.text.ends_with('?') { line.text.clone() } else { format!("{}.", format::capital(&line.text)) }
}

/// The player's own sentence, where the cards do not say what has happened.
fn told_by_player(draft: &Draft, step: usize, change: &Change<'_>) -> String {
    let line = &draft.steps()[step - 1];
    let has_changed = change.now.cards != change.before.state.cards;
    let gist = line.gist.as_ref().or(line.sentences.first().filter(|_| !has_changed));
    match gist {
        Some(_) if draft.is_attempt(step) || draft.asks(step) => {
            let reasons = line.gist_first().into_iter().take(2).map(|it| without_section(&it));
            Vec::from_iter([sentence_of(line)].into_iter().chain(reasons)).join(" ")
        }
        Some(gist) if draft.acts(step) || is_script(change.run) => {
            without_section(&change.refused_vote().unwrap_or_else(|| gist.clone()))
        }
        _ => sentence_of(line),
    }
}

/// A reader of a figure has not got the paper at hand.
pub(super) fn without_section(sentence: &str) -> String {
    sentence.split_once(" (§").map_or_else(|| sentence.to_owned(), |(words, _)| format!("{words}."))
}
