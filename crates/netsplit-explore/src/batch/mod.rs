//! The one path from runs to numbers: some points, each run with some seeds.
//!
//! A [`Batch`] numbers its runs. Each is a [`Task`], which a [`Trial`] turns into a [`Sample`] on any thread or web
//! worker. [`Results`] collects the samples in any order. The terminal and the page have one driver each, which also
//! makes the runs of a search.

mod results;
pub(crate) mod seeds;
mod shortfalls;
mod trial;

use std::sync::Arc;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::expectation::Claim;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::query::Query;
use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};
use thiserror::Error;

pub use results::{PointResults, Results};
pub use shortfalls::Shortfalls;
pub use trial::{Findings, Sample, Staleness, Trial};

use seeds::Seeds;

/// What to find out about a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Probe {
    /// How far to run.
    pub until: SimTime,
    /// What to measure there.
    pub queries: Vec<Query>,
    /// Without checks, the run keeps no history.
    pub checks: Option<Checks>,
}

/// How a run's history is checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checks {
    /// The consistency models; `None` for the one that the run itself claims, if any. With a model, the run is also
    /// checked for lost writes.
    pub claims: Option<Vec<Claim>>,
    /// The step budget for each of them.
    pub steps: u64,
    /// Whether to count the operations and the stale reads.
    pub counts: bool,
    /// Whether to look for an acknowledged write that only crashed servers have.
    pub only_on_crashed: bool,
}

/// A run to make.
#[derive(Clone, Debug)]
pub struct Task {
    /// The run.
    pub record: RunRecord,
    /// What to find out about it.
    pub probe: Probe,
}

impl Task {
    /// The same run with another seed.
    pub(crate) fn with_seed(&self, seed: u64) -> Self {
        let mut task = self.clone();
        task.record.set_seed(seed);
        task
    }
}

/// Why a run has no sample, as a clause in the user's language.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
#[error("{0}")]
pub struct BadRun(pub String);

impl From<OpenError> for BadRun {
    fn from(error: OpenError) -> Self {
        Self(error.to_string())
    }
}

/// The result of one run.
pub type Outcome = Result<Sample, BadRun>;

/// Makes all runs of a batch, and may show the words that say what they are for. It serves work whose batches each
/// depend on the results of those before.
pub trait Runner: AsyncFn(&'static str, Batch) -> Results {}

impl<F: AsyncFn(&'static str, Batch) -> Results> Runner for F {}

/// Makes the record of a point. Hundreds of them at once would stall the page.
type RecordOf = dyn Fn(usize) -> Result<RunRecord, BadRun> + Send + Sync;

/// Points × seeds.
#[derive(Clone)]
pub struct Batch {
    /// One for each point.
    probes: Vec<Probe>,
    record_of: Arc<RecordOf>,
    /// `None` if each point is one run, with the seed of its record.
    seeds: Option<Seeds>,
}

impl Batch {
    /// Each of these tasks with each seed.
    pub fn new(points: Vec<Task>, seeds: Seeds) -> Self {
        Self { seeds: Some(seeds), ..Self::once(points) }
    }

    /// Each of these tasks once, with its own seed.
    pub(crate) fn once(points: Vec<Task>) -> Self {
        let (records, probes): (Vec<_>, _) = points.into_iter().map(|task| (task.record, task.probe)).unzip();
        Self::computed_once(probes, Arc::new(move |point| Ok(records[point].clone())))
    }

    pub(crate) fn computed(probes: Vec<Probe>, record_of: Arc<RecordOf>, seeds: Seeds) -> Self {
        Self { probes, record_of, seeds: Some(seeds) }
    }

    pub(crate) fn computed_once(probes: Vec<Probe>, record_of: Arc<RecordOf>) -> Self {
        Self { probes, record_of, seeds: None }
    }

    /// The number of runs.
    pub fn runs(&self) -> u64 {
        self.probes.len() as u64 * self.seeds.as_ref().map_or(1, Seeds::count)
    }

    /// The run with this number, which is below [`runs`](Self::runs). All points get their first seed before any gets
    /// its second, so that the whole picture appears early.
    pub fn task(&self, run: u64) -> Result<Task, BadRun> {
        let points = self.probes.len() as u64;
        let point = (run % points) as usize;
        let mut record = (self.record_of)(point)?;
        if let Some(seeds) = &self.seeds {
            record.set_seed(seeds.nth(run / points).expect("the batch has this run"));
        }
        Ok(Task { record, probe: self.probes[point].clone() })
    }

    /// Starts that run.
    pub fn trial(&self, run: u64) -> Result<Trial, BadRun> {
        Ok(Trial::begin(self.task(run)?)?)
    }

    /// Makes that run on this thread.
    pub fn outcome(&self, run: u64) -> Outcome {
        Ok(self.trial(run)?.finish())
    }
}
