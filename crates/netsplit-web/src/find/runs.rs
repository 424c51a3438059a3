//! The numbered runs of a search: lent to workers while any is ready, and otherwise made on this thread.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_explore::find::{FindError, Outcome, Results, Search, Trial};
use netsplit_explore::sweep::Shard;

/// A worker's queue lasts about this long, so that it has work while the page draws a frame.
const QUEUE_MS: u64 = 20;
const SHORTEST_QUEUE: u64 = 2;
const LONGEST_QUEUE: u64 = 64;

/// The runs of one search.
pub struct Runs {
    search: Search,
    results: Results,
    /// The workers that are ready, each with the runs that it has not finished.
    lent: BTreeMap<usize, BTreeSet<u64>>,
    /// Runs whose worker is gone. Later runs do not count until these are made.
    returned: BTreeSet<u64>,
    /// The run under way on this thread.
    trial: Option<Trial>,
    elapsed_ms: f64,
}

impl Runs {
    pub(super) fn new(search: Search, count: u64) -> Self {
        Self {
            results: Results::new(&search, count, Shard::WHOLE),
            search,
            lent: BTreeMap::new(),
            returned: BTreeSet::new(),
            trial: None,
            elapsed_ms: 0.0,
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
        (self.results.runs() as f64 * 1_000.0 / self.elapsed_ms.max(1.0)) as u64
    }

    /// Adds real time that the runs have taken.
    pub fn spend(&mut self, millis: f64) {
        self.elapsed_ms += millis;
    }

    /// Called when a worker can take runs.
    pub fn add_worker(&mut self, worker: usize) {
        self.lent.entry(worker).or_default();
    }

    /// Called when a worker is gone. Its unfinished runs are made elsewhere.
    pub fn remove_worker(&mut self, worker: usize) {
        self.returned.extend(self.lent.remove(&worker).unwrap_or_default());
    }

    /// Called when all workers are stopped.
    pub fn remove_workers(&mut self) {
        self.returned.extend(std::mem::take(&mut self.lent).into_values().flatten());
    }

    /// Counts a worker's outcome, unless the run has been taken from that worker.
    pub fn receive(&mut self, worker: usize, outcome: Outcome) {
        if self.lent.get_mut(&worker).is_some_and(|queue| queue.remove(&outcome.run)) {
            self.results.add(outcome);
        }
    }

    /// Lends the next run to the worker with the shortest queue. Returns both, or `None` if all queues are full
    /// or no run is left.
    pub fn lend(&mut self) -> Option<(usize, u64)> {
        let full = (self.rate() * QUEUE_MS / 1_000).clamp(SHORTEST_QUEUE, LONGEST_QUEUE) as usize;
        let with_room = self.lent.iter_mut().filter(|(_, queue)| queue.len() < full);
        let (worker, queue) = with_room.min_by_key(|(_, queue)| queue.len())?;
        let run = self.returned.pop_first().or_else(|| self.results.next_run())?;
        queue.insert(run);
        Some((*worker, run))
    }

    /// Takes at most this many steps on this thread. Returns whether there was anything to do here.
    pub(super) fn advance(&mut self, steps: u32) -> Result<bool, FindError> {
        if self.trial.is_none() && self.lent.is_empty() {
            let run = self.returned.pop_first().or_else(|| self.results.next_run());
            self.trial = run.map(|run| self.search.trial(run)).transpose()?;
        }
        let Some(trial) = &mut self.trial else { return Ok(false) };
        if let Some(outcome) = trial.advance(steps) {
            self.trial = None;
            self.results.add(outcome);
        }
        Ok(true)
    }

    pub(super) fn skip_finding(&mut self) {
        self.results.skip_finding();
    }
}
