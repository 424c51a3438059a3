//! The words beside the lines of a sequence's diagram.

use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::diagram::story::{Remark, Story, TextStyle};

/// What is said about a line, apart from its anomalies. A caption appears only if its line holds.
pub(super) fn of_line(draft: &Draft, step: usize, line: &LineResult) -> Vec<Remark> {
    let reason = line.gist.as_ref().or(line.sentences.first()).map_or("", String::as_str);
    if let Some(heading) = line.verdict.heading() {
        return vec![TextStyle::Alarm.of(format!("{heading} {reason}"))];
    }
    let mut all = Vec::from_iter(line.supplied.iter().map(|it| TextStyle::Note.of(&it.sentence)));
    if draft.is_attempt(step) {
        let heading = LineStatus::Impossible.heading().unwrap_or_default();
        all.push(TextStyle::Alarm.of(format!("{heading} {reason}")));
    } else if line.text.ends_with('?') {
        all.extend(line.sentences.first().map(|answer| TextStyle::Label.of(answer)));
    }
    all.extend(line.caption.iter().map(|caption| TextStyle::Caption.of(caption)));
    all
}

/// What a `wait` has folded.
pub(super) fn folded(count: usize) -> Remark {
    TextStyle::Aside.of(say!(
        "{count, plural, one {# further message is} other {# further messages are}} left out.",
        count
    ))
}

/// What a script has said in a step.
pub(super) fn sentences(run: &dyn Run, step: Step) -> Vec<String> {
    let notes = run.notes(step).iter().filter(|note| run.facts().sequences().noteworthy.contains(&note.rule));
    notes.map(|note| run.about().sentence(note)).collect()
}

impl Story {
    /// What a file draws of the story of this draft. An expectation that is met only tests the figure.
    pub(crate) fn for_file(&self, draft: &Draft) -> Self {
        let mut story = self.clone();
        for ((step, line), section) in (1..).zip(draft.steps()).zip(&mut story.sections) {
            section.remarks.retain(|remark| remark.style != TextStyle::Aside);
            if draft.is_expectation(step) && line.sign() == '✓' {
                section.text.clear();
            }
        }
        story
    }
}
