//! Runs the same trials through the real protocol: each leg is a message, and each response is an event.

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::open::open;
use netsplit_sim::history::{OpRow, Outcome, Value};
use netsplit_sim::run::{Progress as Moved, Run, Stopped};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::Workload;
use thiserror::Error;

use super::setting::{BadSetting, Setting};
use crate::tally::Tally;

/// The number of trials per world. Each trial has its own key.
pub const WORLD: u64 = 1_000;

/// Trials of a setting at one t, run one world at a time. The k-th world is a function of (seed, k).
pub struct Trials {
    setting: Setting,
    t: SimDuration,
    seed: u64,
    /// The index of the first world.
    world: u64,
    /// The number of trials requested.
    wanted: u64,
    run: Option<Box<dyn Run>>,
    witnessed: Witnessed,
}

/// What the clients of all worlds have observed so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Witnessed {
    /// Latencies of reads.
    pub reads: Tally,
    /// Latencies of writes.
    pub writes: Tally,
    /// The number of reads that saw their write.
    pub consistent: u64,
    /// Trials aborted because a leg took longer than an hour. They count only towards the total.
    pub given_up: u64,
    /// The total number of trials.
    pub trials: u64,
}

/// Why trials could not be run.
#[derive(Debug, Error)]
pub enum NoTrials {
    /// The setting is invalid.
    #[error(transparent)]
    Setting(#[from] BadSetting),
    /// The store's scenario could not be opened.
    #[error(transparent)]
    Store(#[from] OpenError),
    /// A run stopped early.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

impl Trials {
    /// Prepares `wanted` trials in which the read starts t after the write returns.
    pub fn new(setting: &Setting, t: SimDuration, seed: u64, wanted: u64) -> Result<Self, BadSetting> {
        setting.check()?;
        let witnessed = Witnessed::default();
        Ok(Self { setting: setting.clone(), t, seed, world: 0, wanted, run: None, witnessed })
    }

    /// Starts at the given world of the seed, so that several cores can share an experiment.
    pub fn beginning_at(self, world: u64) -> Self {
        Self { world, ..self }
    }

    /// Runs for about `events` events. Returns whether work remains.
    pub fn go_on(&mut self, events: u32) -> Result<bool, NoTrials> {
        let asked = self.world_size();
        match &mut self.run {
            None if self.witnessed.trials >= self.wanted => return Ok(false),
            None => self.run = Some(self.boot()?),
            Some(run) => {
                if run.run_until(run.until(), events)? != Moved::Underway {
                    self.witnessed.count(run.history(), asked);
                    self.run = None;
                }
            }
        }
        Ok(true)
    }

    /// The results of the finished worlds.
    pub fn witnessed(&self) -> &Witnessed {
        &self.witnessed
    }

    /// The number of trials in the current world.
    fn world_size(&self) -> u64 {
        WORLD.min(self.wanted - self.witnessed.trials)
    }

    fn boot(&self) -> Result<Box<dyn Run>, OpenError> {
        let count = self.world_size() as u32;
        let (start, lag, gap) = (SimTime::ZERO, self.t, SimDuration::ZERO);
        let mut record = self.setting.record(Workload::Pairs { start, lag, gap, count })?;
        // Neighbouring seeds must have no world in common.
        let world = self.world + self.witnessed.trials / WORLD;
        record.set_seed(self.seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).wrapping_add(world));
        open(&record)
    }
}

impl Witnessed {
    /// The share of reads that saw their write.
    pub fn consistent_share(&self) -> f64 {
        self.consistent as f64 / (self.trials - self.given_up).max(1) as f64
    }

    /// Merges the results of other worlds.
    pub fn merge(&mut self, other: &Self) {
        self.reads.merge(&other.reads);
        self.writes.merge(&other.writes);
        self.consistent += other.consistent;
        self.given_up += other.given_up;
        self.trials += other.trials;
    }

    /// Counts the write-read pairs in a world's history.
    fn count(&mut self, history: &[OpRow], asked: u64) {
        let mut whole = 0;
        for [write, read] in history.as_chunks().0 {
            let (Some(write_took), Some(read_took)) = (took(write), took(read)) else { continue };
            self.writes.add(write_took);
            self.reads.add(read_took);
            let saw = matches!(&read.returned, Some((_, Outcome::Ok(Value::Number(_)))));
            self.consistent += u64::from(saw);
            whole += 1;
        }
        self.trials += asked;
        self.given_up += asked - whole;
    }
}

/// The latency of a successful operation, in nanoseconds.
fn took(row: &OpRow) -> Option<f64> {
    let (returned, Outcome::Ok(_)) = row.returned.as_ref()? else { return None };
    Some(returned.time.since(row.invoked.time).0 as f64)
}
