//! Runs a record and checks it against its expectations.

mod count;
mod now;
mod reach;
mod references;
mod shown;
mod standing;
mod tally;
mod walls;

use netsplit_sim::run::{Run, Stopped};
use netsplit_sim::time::SimTime;
use netsplit_words::in_english;
use thiserror::Error;

use crate::document::Scenario;
use crate::document::expectation::Expectation;
use crate::document::run_record::RunRecord;
use crate::open::open;
pub(crate) use count::{count_faults, count_now, servers_showing};
pub(crate) use now::duration;
pub use now::missing_now;
pub use reach::{is_general, is_settled_by};
pub use references::{Scope, bad_reference};
pub use shown::{field, log_labels};
use standing::Standing;
pub use tally::Tally;

/// An expectation that a run did not meet.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("expected {expected}, found {found}")]
pub struct Unmet {
    /// The expectation as written in the document.
    pub expected: String,
    /// The actual result of the run.
    pub found: String,
}

/// Runs a record to its end and returns the expectations that are not met.
pub fn check(record: &RunRecord) -> Result<(), Vec<Unmet>> {
    let unable = |problem: String| vec![Unmet { expected: "a run".to_owned(), found: problem }];
    let mut run = open(record).map_err(|error| unable(error.to_string()))?;
    let unmet = check_run(run.as_mut(), &record.scenario, &record.expect)
        .map_err(|error| unable(error.to_string()))?;
    if unmet.is_empty() { Ok(()) } else { Err(unmet) }
}

/// Returns the expectations that a run does not meet. Leaves the cursor at an unspecified position.
pub fn check_run(
    run: &mut dyn Run,
    scenario: &Scenario,
    expectations: &[Expectation],
) -> Result<Vec<Unmet>, Stopped> {
    let mut unmet = Vec::new();
    for expectation in expectations {
        let missing = standing(run, scenario, expectation)?.missing();
        if let Some(found) = bad_reference(run, expectation, Scope::ThisRun)?.or(missing) {
            unmet.push(Unmet { expected: written(expectation), found });
        }
    }
    Ok(unmet)
}

fn written(expectation: &Expectation) -> String {
    serde_json::to_string(expectation).expect("all keys in an expectation are strings")
}

/// Checks each part of an expectation at its own moment.
fn standing(run: &mut dyn Run, scenario: &Scenario, expectation: &Expectation) -> Result<Standing, Stopped> {
    if let Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) = expectation {
        let parts = parts.iter().map(|part| standing(run, scenario, part)).collect::<Result<_, _>>()?;
        return Ok(Standing::combined(expectation, parts));
    }
    run.seek(moment(expectation).unwrap_or(run.until()))?;
    Ok(in_english(|| {
        now::standing(run, scenario, expectation, &Tally::of(run, expectation), now::Proof::Needed)
    }))
}

/// The time at which an expectation is checked; `None` means the end of the run.
pub(crate) fn moment(expectation: &Expectation) -> Option<SimTime> {
    match expectation {
        Expectation::Field { at, .. }
        | Expectation::Entry { at, .. }
        | Expectation::Together { at, .. }
        | Expectation::Verdict { at, .. }
        | Expectation::Replicas { at, .. } => *at,
        _ => None,
    }
}
