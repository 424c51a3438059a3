//! A short summary of a run's outcome: which server leads, how the clients fared, and what was violated.

use netsplit_sim::history::Outcome as Answer;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::verdict::{Mood, request_counts};
use crate::format;
use crate::text::leadership::in_charge;

/// The outcome of a run up to its cursor.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `summary::Summary` and its findings")]
pub struct Outcome {
    /// Whether the outcome is good or bad.
    pub mood: Mood,
    /// `n4 leader, term 3 · 12 answered, 2 not`.
    pub text: String,
}

/// Summarizes a run up to its cursor.
#[deprecated(note = "use `summary::Summary` and its findings")]
pub fn outcome(run: &dyn Run) -> Outcome {
    let mut parts: Vec<String> = broken(run).into_iter().collect();
    let mood = if parts.is_empty() { Mood::Good } else { Mood::Bad };
    parts.extend(in_charge(run));
    parts.extend(clients(run));
    Outcome { mood, text: parts.join(" · ") }
}

/// The first violation.
fn broken(run: &dyn Run) -> Option<String> {
    let (moment, found) = run.violations().first()?;
    let property = run.about().properties.get(usize::from(found.property));
    let title = property.map_or(say!("a property"), |property| property.title);
    Some(say!("“{title}” violated at {at}", title, at = moment.time))
}

/// How many operations were answered.
fn clients(run: &dyn Run) -> Option<String> {
    let (done, open) = request_counts(run).unwrap_or_else(|| {
        let rows = run.history();
        let answered = |outcome: &Answer| !matches!(outcome, Answer::Info);
        let done = rows.iter().filter_map(|row| row.returned_by(run.step())).filter(|(_, of)| answered(of));
        let done = done.count() as u64;
        (done, rows.len() as u64 - done)
    });
    (done + open > 0).then(|| match open {
        0 => say!("{done} answered", done = format::grouped(done)),
        open => {
            say!("{done} answered, {open} not", done = format::grouped(done), open = format::grouped(open))
        }
    })
}
