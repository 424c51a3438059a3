//! The runs that one worker owes, and what its replies mean for them. A lane outlives a worker that is replaced.

use std::collections::VecDeque;

use super::Report;
use super::message::{Reply, RunRequest};

pub(super) struct Lane {
    worker: usize,
    has_reported_ready: bool,
    /// The unfinished runs, oldest first, each with its abort if it has caused one.
    runs: VecDeque<RunRequest>,
}

/// What becomes of a worker after a reply.
#[derive(Debug, PartialEq)]
pub(super) enum WorkerState {
    Stays,
    /// A fresh worker takes over the lane.
    Replaced,
    /// The lane is abandoned.
    Gone,
}

impl Lane {
    pub(super) fn new(worker: usize) -> Self {
        Self { worker, has_reported_ready: false, runs: VecDeque::new() }
    }

    pub(super) fn worker(&self) -> usize {
        self.worker
    }

    /// Adds a run, and returns the message that requests it.
    pub(super) fn give(&mut self, run: RunRequest) -> String {
        let message = run.message();
        self.runs.push_back(run);
        message
    }

    /// The messages that request all unfinished runs from a fresh worker.
    pub(super) fn requests(&self) -> impl Iterator<Item = String> {
        self.runs.iter().map(RunRequest::message)
    }

    pub(super) fn receive(&mut self, reply: Reply) -> (Vec<Report>, WorkerState) {
        match reply {
            Reply::Ready => {
                let is_first = !std::mem::replace(&mut self.has_reported_ready, true);
                (Vec::from_iter(is_first.then_some(Report::Ready(self.worker))), WorkerState::Stays)
            }
            Reply::Done(outcome) => {
                let done =
                    |request: RunRequest| Report::Done { worker: self.worker, run: request.run, outcome };
                (Vec::from_iter(self.runs.pop_front().map(done)), WorkerState::Stays)
            }
            Reply::Aborted(abort) => {
                if let Some(request) = self.runs.front_mut() {
                    request.abort = Some(abort);
                }
                (Vec::new(), WorkerState::Replaced)
            }
            Reply::Spent => (Vec::new(), WorkerState::Replaced),
            Reply::Failed => (Vec::new(), WorkerState::Gone),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::message::Abort;
    use super::*;

    fn lane_with(runs: &[u64]) -> Lane {
        let mut lane = Lane::new(2);
        assert_eq!(lane.receive(Reply::Ready), (vec![Report::Ready(2)], WorkerState::Stays));
        for run in runs {
            lane.give(RunRequest::new(*run, None));
        }
        lane
    }

    #[test]
    fn an_outcome_belongs_to_the_oldest_run_and_a_worker_that_fails_is_gone() {
        let mut lane = lane_with(&[4, 5, 6]);
        assert_eq!(
            lane.receive(Reply::Done("{}".into())).0,
            [Report::Done { worker: 2, run: 4, outcome: "{}".into() }]
        );
        assert_eq!(lane.receive(Reply::Failed).1, WorkerState::Gone);
    }

    #[test]
    fn after_a_panic_a_fresh_worker_repeats_the_run_and_the_caller_does_not_notice() {
        let abort = || Abort { steps: 3, reason: "overflow".into() };
        let mut lane = lane_with(&[4, 5]);
        assert_eq!(lane.receive(Reply::Aborted(abort())), (Vec::new(), WorkerState::Replaced));
        let repeated = RunRequest { abort: Some(abort()), ..RunRequest::new(4, None) };
        assert_eq!(Vec::from_iter(lane.requests()), [repeated.message(), RunRequest::new(5, None).message()]);
        assert_eq!(lane.receive(Reply::Ready), (Vec::new(), WorkerState::Stays));
    }
}
