//! Requests from the caller's point of view: all attempts count as one request.

use std::collections::BTreeSet;

use netsplit_sim::history::{Function, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

#[derive(Clone, Copy, Debug)]
pub(super) struct Request {
    pub(super) client: NodeId,
    pub(super) is_read: bool,
    pub(super) wanted: SimTime,
    /// The time until its last attempt ended, or until now.
    pub(super) took: SimDuration,
    pub(super) state: State,
}

/// The state of the latest attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Answered,
    Refused,
    GivenUp,
    Waiting,
}

/// All requests made up to the cursor.
pub(super) fn requests(run: &dyn Run) -> Vec<Request> {
    let retried = BTreeSet::from_iter(run.deferred().iter().filter_map(|late| late.retry_of));
    let last_attempts = run.history().iter().filter(|row| !retried.contains(&row.invoked.step));
    let mut requests: Vec<Request> = last_attempts.map(|row| request(run, row)).collect();
    for client in run.topology().clients() {
        requests.extend(run.backlog(client).into_iter().map(|(wanted, operation)| Request {
            client,
            is_read: operation.function == Function::Read,
            wanted,
            took: run.now().since(wanted),
            state: State::Waiting,
        }));
    }
    requests
}

fn request(run: &dyn Run, row: &OpRow) -> Request {
    let (deferred, function) = (run.deferred(), row.operation.function);
    let late = deferred.binary_search_by_key(&row.invoked.step, |late| late.invoked);
    let wanted = late.map_or(row.invoked.time, |position| deferred[position].wanted);
    let (end, state) = match row.returned_by(run.step()) {
        None => (run.now(), State::Waiting),
        Some((at, Outcome::Info)) => (at.time, State::GivenUp),
        Some((at, outcome)) if outcome.is_failure(function) => (at.time, State::Refused),
        Some((at, _)) => (at.time, State::Answered),
    };
    Request {
        client: row.client,
        is_read: function == Function::Read,
        wanted,
        took: end.since(wanted),
        state,
    }
}
