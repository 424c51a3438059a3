//! Makes the runs of a batch, a search or a grade on all cores.

use std::sync::{Mutex, mpsc};
use std::thread;

use netsplit_explore::batch::{Batch, Results, Runner};
use netsplit_explore::grade::{Grade, Grader};
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::pausing::finish;

use crate::progress::Progress;

/// How many runs each core may be ahead of the oldest unfinished one. This bounds the memory.
const AHEAD: usize = 64;

/// Makes `runs` on all cores and lets `take` read their outcomes in order, so that no result depends on the number
/// of cores. Once `take` returns, no more runs are started.
pub(crate) fn drive<T: Send, R>(
    runs: impl Iterator<Item = u64> + Send,
    make: impl Fn(u64) -> T + Sync,
    take: impl FnOnce(&mut dyn Iterator<Item = T>) -> R,
) -> R {
    let (runs, make, cores) = (&Mutex::new(runs), &make, rayon::current_num_threads());
    let (queue, pending) = mpsc::sync_channel(AHEAD * cores);
    thread::scope(|scope| {
        for queue in vec![queue; cores] {
            // The lock is held until the run has its place in the queue.
            let claim = move || {
                let mut runs = runs.lock().ok()?;
                let (run, (sender, outcome)) = (runs.next()?, mpsc::sync_channel(1));
                queue.send(outcome).ok().map(|()| (run, sender))
            };
            scope
                .spawn(move || std::iter::from_fn(claim).all(|(run, sender)| sender.send(make(run)).is_ok()));
        }
        // A run that panics ends the outcomes, and the scope passes the panic on.
        take(&mut pending.into_iter().map_while(|outcome| outcome.recv().ok()))
    })
}

/// Makes all runs of a batch.
pub(crate) fn results(batch: &Batch) -> Results {
    let (mut results, mut progress) = (Results::new(batch), Progress::begin());
    let make = |run| batch.outcome(run);
    drive(0..batch.runs(), make, |outcomes| {
        for (run, outcome) in (0..).zip(outcomes) {
            results.add(run, outcome);
            progress.counted(results.runs(), batch.runs(), "runs");
        }
    });
    results
}

/// Grades a solution on this many cores.
pub(crate) fn grade(exercise: &Exercise, text: &str, seed: u64, cores: usize) -> Grade {
    let grader = match Grader::new(exercise, text, seed) {
        Ok(grader) => grader,
        Err(refused) => return *refused,
    };
    let runs = grader.runs();
    thread::scope(|scope| {
        for _ in 1..cores {
            scope.spawn(|| std::iter::from_fn(|| runs.lend()).for_each(|loan| finish(runs.make(loan))));
        }
        finish(grader.grade())
    })
}

/// Makes each batch that it is given.
pub(crate) fn runner() -> impl Runner {
    async |_purpose: &str, batch: Batch| results(&batch)
}

#[cfg(test)]
mod tests {
    use super::drive;

    #[test]
    fn outcomes_come_in_order_and_endless_runs_stop_with_their_reader() {
        let taken = drive(0.., |run| run, |outcomes| Vec::from_iter(outcomes.take(5_000)));
        assert_eq!(taken, Vec::from_iter(0..5_000));
    }

    #[test]
    #[should_panic = "a scoped thread panicked"]
    fn a_run_that_panics_is_not_skipped() {
        drive(0.., |run| assert_ne!(run, 7), |outcomes| outcomes.count());
    }
}
