//! The numbered runs of a search.

use netsplit_explore::find::{FindError, Outcome, Results, Search, Trial};
use netsplit_explore::sweep::Shard;

use crate::workers::loans::Loans;

/// The runs of one search.
pub struct Runs {
    search: Search,
    results: Results,
    /// Those that workers are making.
    pub loans: Loans,
    /// The run under way on this thread.
    trial: Option<Trial>,
}

impl Runs {
    pub(crate) fn new(search: Search, count: u64) -> Self {
        Self {
            results: Results::new(&search, count, Shard::WHOLE),
            search,
            loans: Loans::default(),
            trial: None,
        }
    }

    /// The search that the runs belong to.
    pub fn search(&self) -> &Search {
        &self.search
    }

    /// What the runs have shown so far.
    pub fn results(&self) -> &Results {
        &self.results
    }

    /// Runs per second.
    pub fn rate(&self) -> u64 {
        self.loans.rate(self.results.runs())
    }

    /// Counts a worker's outcome, unless the run has been taken from that worker.
    pub fn receive(&mut self, worker: usize, outcome: Outcome) {
        if self.loans.settle(worker, outcome.run) {
            self.results.add(outcome);
        }
    }

    /// See [`Loans::lend`].
    pub fn lend(&mut self) -> Option<(usize, u64)> {
        self.loans.lend(self.results.runs(), || self.results.next_run())
    }

    /// Takes at most this many steps on this thread. Returns whether there was anything to do here.
    pub(crate) fn advance(&mut self, steps: u32) -> Result<bool, FindError> {
        if self.trial.is_none() {
            let run = self.loans.keep(|| self.results.next_run());
            self.trial = run.map(|run| self.search.trial(run)).transpose()?;
        }
        let Some(trial) = &mut self.trial else { return Ok(false) };
        if let Some(outcome) = trial.advance(steps) {
            self.trial = None;
            self.results.add(outcome);
        }
        Ok(true)
    }

    pub(crate) fn skip_finding(&mut self) {
        self.results.skip_finding();
    }
}
