//! Makes the runs of a search on all cores.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use netsplit_explore::find::{FindError, Outcome, Results, Search, Trial};

/// Makes the runs that `results` hands out, until one is a finding or none is left. After `time_limit` no more runs
/// are started. `on_progress` is called after every run.
///
/// Without a time limit, the result does not depend on the number of threads.
pub(crate) fn parallel_search(
    search: &Search,
    results: Results,
    time_limit: Option<Duration>,
    on_progress: impl FnMut(&Results) + Send,
) -> Result<Results, FindError> {
    let begun = Instant::now();
    let shared = Mutex::new(Shared { results, errors: BTreeMap::new(), is_late: false, on_progress });
    // If a thread panics, `broadcast` passes the panic on, so a poisoned lock needs no report of its own.
    let lock = || shared.lock().unwrap_or_else(PoisonError::into_inner);
    // The guard must not be a temporary of the `while let`, or the lock would be held during the run.
    let next_run = || lock().next_run();
    rayon::broadcast(|_| {
        while let Some(number) = next_run() {
            let outcome = search.trial(number).map(Trial::finish);
            lock().add(number, outcome, time_limit.is_some_and(|limit| begun.elapsed() >= limit));
        }
    });
    shared.into_inner().unwrap_or_else(PoisonError::into_inner).finish()
}

/// The state that the threads share.
struct Shared<F> {
    results: Results,
    /// The runs that could not start, by number.
    errors: BTreeMap<u64, FindError>,
    is_late: bool,
    on_progress: F,
}

impl<F: FnMut(&Results)> Shared<F> {
    fn next_run(&mut self) -> Option<u64> {
        if self.is_late || !self.errors.is_empty() { None } else { self.results.next_run() }
    }

    fn add(&mut self, number: u64, outcome: Result<Outcome, FindError>, is_late: bool) {
        self.is_late |= is_late;
        match outcome {
            Ok(outcome) => self.results.add(outcome),
            Err(error) => {
                self.errors.insert(number, error);
            }
        }
        (self.on_progress)(&self.results);
    }

    /// A finding precedes every error, since no run after a missing one counts. One thread would have stopped there.
    fn finish(self) -> Result<Results, FindError> {
        match self.errors.into_values().next() {
            Some(error) if self.results.finding().is_none() => Err(error),
            _ => Ok(self.results),
        }
    }
}
