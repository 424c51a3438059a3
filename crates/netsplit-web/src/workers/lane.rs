//! The runs that one worker owes, and what its replies mean for them. A lane outlives a worker that is replaced.

use std::collections::VecDeque;

use super::Report;
use super::message::{self, Abort, Reply};

pub(super) struct Lane {
    worker: usize,
    has_reported_ready: bool,
    /// The unfinished runs, oldest first, each with its abort if it has caused one.
    runs: VecDeque<(u64, Option<Abort>)>,
}

/// What becomes of a worker after a reply.
#[derive(Debug, PartialEq)]
pub(super) enum Fate {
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
    pub(super) fn give(&mut self, run: u64) -> String {
        self.runs.push_back((run, None));
        message::run(run, None)
    }

    /// The messages that request all unfinished runs from a fresh worker.
    pub(super) fn requests(&self) -> impl Iterator<Item = String> {
        self.runs.iter().map(|(run, abort)| message::run(*run, abort.as_ref()))
    }

    pub(super) fn receive(&mut self, reply: Reply) -> (Vec<Report>, Fate) {
        match reply {
            Reply::Ready => {
                let is_first = !std::mem::replace(&mut self.has_reported_ready, true);
                (Vec::from_iter(is_first.then_some(Report::Ready(self.worker))), Fate::Stays)
            }
            Reply::Done(outcome) => match serde_json::from_str(&outcome) {
                Ok(outcome) => {
                    self.runs.pop_front();
                    (vec![Report::Done(self.worker, outcome)], Fate::Stays)
                }
                // A finding can exceed the limits of a document. The page's own run needs no document.
                Err(_) => (Vec::new(), Fate::Gone),
            },
            Reply::Aborted(abort) => {
                if let Some((_, known)) = self.runs.front_mut() {
                    *known = Some(abort);
                }
                (Vec::new(), Fate::Replaced)
            }
            Reply::Spent => (Vec::new(), Fate::Replaced),
            Reply::Failed => (Vec::new(), Fate::Gone),
        }
    }

    /// Returns the unfinished runs to the caller of the pool.
    pub(super) fn abandon(&mut self) -> Vec<Report> {
        let worker = self.worker;
        if self.runs.is_empty() {
            return vec![Report::Gone(worker, None)];
        }
        self.runs.drain(..).map(|(run, _)| Report::Gone(worker, Some(run))).collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn lane_with(runs: &[u64]) -> Lane {
        let mut lane = Lane::new(2);
        assert_eq!(lane.receive(Reply::Ready), (vec![Report::Ready(2)], Fate::Stays));
        for run in runs {
            lane.give(*run);
        }
        lane
    }

    fn done(run: u64) -> Reply {
        Reply::Done(json!({ "run": run, "finding": null, "is_undecided": false, "lines": [] }).to_string())
    }

    #[test]
    fn a_worker_that_fails_returns_each_unfinished_run() {
        let mut lane = lane_with(&[4, 5, 6]);
        assert!(matches!(&lane.receive(done(4)).0[..], [Report::Done(2, outcome)] if outcome.run == 4));
        assert_eq!(lane.receive(Reply::Failed).1, Fate::Gone);
        assert_eq!(lane.abandon(), [Report::Gone(2, Some(5)), Report::Gone(2, Some(6))]);
        assert_eq!(lane_with(&[]).abandon(), [Report::Gone(2, None)]);
    }

    #[test]
    fn after_a_panic_a_fresh_worker_repeats_the_run_and_the_caller_does_not_notice() {
        let abort = || Abort { steps: 3, reason: "overflow".into() };
        let mut lane = lane_with(&[4, 5]);
        assert_eq!(lane.receive(Reply::Aborted(abort())), (Vec::new(), Fate::Replaced));
        assert_eq!(Vec::from_iter(lane.requests()), [message::run(4, Some(&abort())), message::run(5, None)]);
        assert_eq!(lane.receive(Reply::Ready), (Vec::new(), Fate::Stays));
    }

    #[test]
    fn a_run_whose_outcome_is_unreadable_is_returned() {
        let mut lane = lane_with(&[4]);
        assert_eq!(lane.receive(Reply::Done("{}".into())).1, Fate::Gone);
        assert_eq!(lane.abandon(), [Report::Gone(2, Some(4))]);
    }
}
