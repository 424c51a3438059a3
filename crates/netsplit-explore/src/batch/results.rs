//! The results of a batch, by point.

use std::collections::BTreeMap;

use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_sim::describe::graph::Usage;
use netsplit_words::say;

use super::{BadRun, Batch, Findings, Outcome, Probe, Shortfalls};

/// The results of the runs that have ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    /// One for each point of the batch.
    pub points: Vec<PointResults>,
    runs: u64,
}

/// The results of one point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PointResults {
    /// One for each query.
    pub aggregates: Vec<Aggregate>,
    /// By seed.
    pub verdicts: BTreeMap<u64, Findings>,
    /// That of the run with the lowest seed.
    pub usage: Vec<Usage>,
    /// What did not happen or was not checked.
    pub shortfalls: Shortfalls,
    /// Why the point cannot be run.
    pub invalid: Option<BadRun>,
}

impl Results {
    /// No results yet.
    pub fn new(batch: &Batch) -> Self {
        Self { points: batch.probes.iter().map(PointResults::new).collect(), runs: 0 }
    }

    /// Adds the run with this number.
    pub fn add(&mut self, run: u64, outcome: Outcome) {
        let point = run % self.points.len() as u64;
        self.points[point as usize].add(outcome);
        self.runs += 1;
    }

    /// The number of runs that were added.
    pub fn runs(&self) -> u64 {
        self.runs
    }
}

impl PointResults {
    /// No results yet.
    pub fn new(probe: &Probe) -> Self {
        Self {
            aggregates: probe.queries.iter().map(Aggregate::new).collect(),
            verdicts: BTreeMap::new(),
            shortfalls: Shortfalls::default(),
            invalid: None,
            usage: Vec::new(),
        }
    }

    /// Adds one run.
    pub fn add(&mut self, outcome: Outcome) {
        match outcome {
            Ok(sample) => {
                self.shortfalls.add(&sample);
                for (aggregate, reading) in self.aggregates.iter_mut().zip(sample.readings) {
                    aggregate.add(sample.seed, reading);
                }
                self.verdicts.insert(sample.seed, sample.verdict);
                if self.verdicts.keys().next() == Some(&sample.seed) {
                    self.usage = sample.usage;
                }
            }
            Err(error) => self.invalid = Some(error),
        }
    }

    /// Whether a run has violated a property of the protocol.
    pub fn has_violation(&self) -> bool {
        self.verdicts.values().any(|verdict| !verdict.violated.is_empty())
    }

    /// Why its results are incomplete, as a clause.
    pub(crate) fn problem(&self) -> Option<String> {
        self.invalid.as_ref().map(ToString::to_string).or_else(|| self.stopped())
    }

    /// Which run was the first to stop early and why, as a clause.
    pub fn stopped(&self) -> Option<String> {
        let (seed, reason) =
            self.verdicts.iter().find_map(|(seed, verdict)| Some((seed, verdict.stopped.as_ref()?)))?;
        Some(say!("the run with seed {seed} stopped: {reason}", seed, reason))
    }
}
