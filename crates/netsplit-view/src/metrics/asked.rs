//! Client operations up to the cursor, in the form that the metrics need.

use netsplit_sim::history::{Function, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

/// One operation at the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ObservedOperation {
    /// The client that invoked it.
    pub client: NodeId,
    /// When it was invoked.
    pub at: SimTime,
    /// Its outcome so far.
    pub fate: RequestEnd,
    /// Its latency, or its age if it has no response.
    pub took: SimDuration,
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestEnd {
    /// The operation received a response.
    Answered,
    /// The operation was rejected with an error, which does not count as answered.
    Refused,
    /// The client gave up.
    GivenUp,
    /// The client is still waiting.
    Waiting,
}

impl RequestEnd {
    /// Returns whether the operation has no response, not even an error.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::GivenUp | Self::Waiting)
    }
}

/// Every operation invoked up to the cursor, in order.
pub fn asked(run: &dyn Run) -> Vec<ObservedOperation> {
    run.history().iter().map(|row| one(run, row)).collect()
}

fn one(run: &dyn Run, row: &OpRow) -> ObservedOperation {
    let returned = row.returned_by(run.step());
    let fate = match &returned {
        None => RequestEnd::Waiting,
        Some((_, Outcome::Info)) => RequestEnd::GivenUp,
        // A compare-and-set that finds an unexpected value counts as answered.
        Some((_, Outcome::Fail)) if row.operation.function != Function::Cas => RequestEnd::Refused,
        Some(_) => RequestEnd::Answered,
    };
    // A client that gave up never receives a response, so the operation's age keeps growing.
    let end = returned.filter(|_| !fate.is_open()).map_or(run.now(), |(moment, _)| moment.time);
    ObservedOperation { client: row.client, at: row.invoked.time, fate, took: end.since(row.invoked.time) }
}
