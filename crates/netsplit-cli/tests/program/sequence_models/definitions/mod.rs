//! Checks four systems against the definitions of what they guarantee, on random sequences.
//!
//! Each generator keeps just enough state to write only lines that must hold.

mod broadcast;
mod leader_follower;
mod lease_lock;
mod snapshot;

use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::Value;

use super::elements;
use super::random::Random;
use crate::shell::netsplit_reading;

/// A sequence whose lines have all held, and what the program has reported about it.
struct Run {
    text: String,
    report: Value,
}

impl Run {
    /// Plays a sequence, which must violate no property.
    fn new(lines: &[String]) -> Self {
        Self::with_exit_code(lines, 0)
    }

    fn with_exit_code(lines: &[String], expected: i32) -> Self {
        let (run, code) = Self::and_exit_code(lines);
        assert_eq!(code, expected, "the exit code of:\n{}", run.text);
        run
    }

    fn and_exit_code(lines: &[String]) -> (Self, i32) {
        let text = lines.join("\n");
        let called = netsplit_reading(&["run", "-", "--json"], &text);
        let report: Value = serde_json::from_str(&called.out)
            .unwrap_or_else(|error| panic!("{error}\n{text}\n{}", called.err));
        if let Some(line) = elements(&report["lines"]).find(|line| line["result"] != "holds") {
            panic!("a line does not hold: {line}\n{text}");
        }
        (Self { text, report }, called.code)
    }

    /// The sentences of all lines, in order.
    fn sentences(&self) -> impl Iterator<Item = &str> {
        elements(&self.report["lines"])
            .flat_map(|line| elements(&line["sentences"]))
            .filter_map(Value::as_str)
    }
}

/// The results of a check on each seed, given the number of seeds in the long tier.
fn on_seeds<T: Send>(full: u64, check: impl Fn(&mut Random) -> T + Sync) -> Vec<T> {
    (0..netsplit_seeds::few(full)).into_par_iter().map(|seed| check(&mut Random::new(seed))).collect()
}

/// Checks that enough sequences have a trait without which they would show little.
fn assert_share<T>(results: &[T], percent: usize, description: &str, has_trait: impl Fn(&T) -> bool) {
    let count = results.iter().filter(|it| has_trait(it)).count();
    println!("{count} of {} {description}", results.len());
    assert!(count * 100 >= results.len() * percent, "fewer than {percent}% of the {description}");
}
