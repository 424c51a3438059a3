//! The goal of a puzzle on a transcript: that its text can be read, and that all its `expect` lines are met.

use netsplit_sim::run::Run;

use crate::document::expectation::Expectation;
use crate::sequence::{LineStatus, on_demand};

/// A goal names this as a property.
const PROPERTY: &str = "expectations";

/// The text of a run that only stands in for a transcript.
pub(super) fn text_of(run: &dyn Run) -> Option<&str> {
    Some(run.extension().sequence.as_ref()?.text.as_str()).filter(|text| on_demand::is_transcript(text))
}

/// Why a goal makes no sense for a transcript.
pub(super) fn problem(goal: &Expectation) -> Option<String> {
    let is_meant = matches!(goal, Expectation::Property { name, holds: true } if name == PROPERTY);
    (!is_meant).then(|| {
        format!(
            "put the goal into `expect` lines of the text, and write expect = {{ property = {{ name = \"{PROPERTY}\", \
             holds = true }} }}"
        )
    })
}

/// If the run stands in for a transcript, what its goal still lacks.
pub(super) fn unmet_lines(run: &dyn Run) -> Option<Vec<String>> {
    Some(match on_demand::draft(text_of(run)?) {
        Ok((_, Some(mistake))) => vec![mistake.to_string()],
        Ok((played, None)) => {
            let unmet = played.lines.into_iter().filter(|line| line.verdict != LineStatus::Holds);
            unmet.map(|line| line.text).collect()
        }
        Err(error) => vec![error.to_string()],
    })
}
