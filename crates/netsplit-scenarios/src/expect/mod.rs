//! Runs a record and checks it against its expectations.

mod count;
mod now;
mod shown;
mod tally;
mod walls;

use netsplit_sim::run::{Run, Stopped};
use netsplit_sim::time::SimTime;
use thiserror::Error;

use crate::document::Scenario;
use crate::document::expectation::Expectation;
use crate::document::run_record::RunRecord;
use crate::open::open;
pub(crate) use count::{count_faults, count_now, servers_showing};
pub(crate) use now::duration;
pub use now::missing_now;
pub use shown::{field, log_labels};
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
        if let Some(found) = missing(run, scenario, expectation)? {
            unmet.push(Unmet { expected: written(expectation), found });
        }
    }
    Ok(unmet)
}

fn written(expectation: &Expectation) -> String {
    serde_json::to_string(expectation).expect("all keys in an expectation are strings")
}

/// The actual result if it differs from the expectation; `None` if the expectation is met.
fn missing(
    run: &mut dyn Run,
    scenario: &Scenario,
    expectation: &Expectation,
) -> Result<Option<String>, Stopped> {
    let unmet = |run: &mut dyn Run, parts: &[Expectation]| check_run(run, scenario, parts);
    match expectation {
        Expectation::All(parts) => {
            let unmet = unmet(run, parts)?;
            Ok((!unmet.is_empty()).then(|| listed(&unmet)))
        }
        Expectation::Any(parts) => {
            let unmet = unmet(run, parts)?;
            Ok((unmet.len() == parts.len()).then(|| listed(&unmet)))
        }
        Expectation::None(parts) => {
            let met = parts.len() - unmet(run, parts)?.len();
            Ok((met > 0).then(|| format!("{met} of them")))
        }
        _ => {
            run.seek(moment(expectation).unwrap_or(run.until()))?;
            Ok(missing_now(run, scenario, expectation, &Tally::of(run, expectation)))
        }
    }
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

fn listed(unmet: &[Unmet]) -> String {
    unmet.iter().map(|unmet| unmet.found.as_str()).collect::<Vec<_>>().join("; ")
}
