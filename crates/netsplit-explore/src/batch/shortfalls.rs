//! What did not happen or was not checked, over many seeds.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_words::say;

use super::Sample;

/// For each clause, the number of runs that have it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shortfalls {
    counts: BTreeMap<String, u64>,
    runs: u64,
}

impl Shortfalls {
    /// Adds one run.
    pub fn add(&mut self, sample: &Sample) {
        self.runs += 1;
        for clause in BTreeSet::from_iter(&sample.shortfalls) {
            *self.counts.entry(clause.clone()).or_default() += 1;
        }
    }

    /// Each clause once, with the number of its runs unless all have it.
    pub fn clauses(&self) -> Vec<String> {
        let told = |(clause, &some): (&String, &u64)| match self.runs {
            all if all == some => clause.clone(),
            all => format!("{clause} ({})", say!("in {some} of {all} seeds", some, all)),
        };
        self.counts.iter().map(told).collect()
    }
}
