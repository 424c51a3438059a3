//! Which runs are lent to which worker. Runs are made on the page's thread only while no worker is ready.

use std::collections::{BTreeMap, BTreeSet};

/// A worker's queue lasts about this long, so that it has work while the page draws a frame.
const QUEUE_MS: u64 = 20;
const SHORTEST_QUEUE: u64 = 2;
const LONGEST_QUEUE: u64 = 64;

/// The unfinished runs of a job.
#[derive(Default)]
pub struct Loans {
    /// The workers that are ready, each with the runs that it has not finished.
    lent: BTreeMap<usize, BTreeSet<u64>>,
    /// Runs whose worker is gone. They are made before any new one.
    returned: BTreeSet<u64>,
    elapsed_ms: f64,
}

impl Loans {
    /// Runs per second, if so many are done.
    pub fn rate(&self, done: u64) -> u64 {
        (done as f64 * 1_000.0 / self.elapsed_ms.max(1.0)) as u64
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
    pub(crate) fn remove_workers(&mut self) {
        self.returned.extend(std::mem::take(&mut self.lent).into_values().flatten());
    }

    /// Ends a loan. Returns `false` if the run has been taken from that worker, whose outcome then must not count.
    pub fn settle(&mut self, worker: usize, run: u64) -> bool {
        self.lent.get_mut(&worker).is_some_and(|queue| queue.remove(&run))
    }

    /// Lends a run to the worker with the shortest queue. Returns both, or `None` if all queues are full or no run
    /// is left.
    pub fn lend(&mut self, done: u64, new_run: impl FnOnce() -> Option<u64>) -> Option<(usize, u64)> {
        let full = (self.rate(done) * QUEUE_MS / 1_000).clamp(SHORTEST_QUEUE, LONGEST_QUEUE) as usize;
        let with_room = self.lent.iter_mut().filter(|(_, queue)| queue.len() < full);
        let (worker, queue) = with_room.min_by_key(|(_, queue)| queue.len())?;
        let run = self.returned.pop_first().or_else(new_run)?;
        queue.insert(run);
        Some((*worker, run))
    }

    /// The next run for this thread.
    pub fn keep(&mut self, new_run: impl FnOnce() -> Option<u64>) -> Option<u64> {
        if self.lent.is_empty() { self.returned.pop_first().or_else(new_run) } else { None }
    }
}
