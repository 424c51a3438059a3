//! The other runs to which an expectation still applies.

use netsplit_sim::time::SimTime;

use super::moment;
use crate::document::expectation::{Answer, Expectation};

/// Whether it applies with any seed and any settings, because it says what the system must do. One that names a node,
/// counts events or announces a failure tells the story of one run.
pub fn is_general(expectation: &Expectation) -> bool {
    match expectation {
        Expectation::All(parts) | Expectation::Any(parts) => parts.iter().all(is_general),
        Expectation::Property { holds: is_good, .. } | Expectation::Replicas { equal: is_good, .. } => {
            *is_good
        }
        Expectation::Verdict { is, .. } => *is == Answer::Ok,
        Expectation::Together { .. } => true,
        _ => false,
    }
}

/// Whether it is about moments up to this time, and so does not depend on when the run ends.
pub fn is_settled_by(expectation: &Expectation, time: SimTime) -> bool {
    match expectation {
        Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) => {
            parts.iter().all(|part| is_settled_by(part, time))
        }
        Expectation::Mark { by, .. }
        | Expectation::Ops { by, .. }
        | Expectation::ServedBehindWall { by, .. } => by.is_some_and(|by| by <= time),
        _ => moment(expectation).is_some_and(|at| at <= time),
    }
}
