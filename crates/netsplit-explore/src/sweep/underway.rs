//! Makes the row of one seed.

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::measure::Measure;

use super::plan::Plan;
use super::row::Row;
use crate::batch::{Sample, Trial};

/// The work in progress for one seed, which produces a row.
pub struct Underway(Trial);

impl Underway {
    /// Boots the run.
    pub fn begin(plan: &Plan, seed: u64) -> Result<Self, OpenError> {
        Trial::begin(plan.task(seed, &[])).map(Self)
    }

    /// Processes one seed to completion.
    pub fn whole(plan: &Plan, seed: u64) -> Result<Row, OpenError> {
        Self::measured(plan, seed, &[]).map(|(row, _)| row)
    }

    /// Like `whole`, and also returns the sample, whose one reading has these measures.
    #[doc(hidden)]
    pub fn measured(plan: &Plan, seed: u64, measures: &[Measure]) -> Result<(Row, Sample), OpenError> {
        let mut trial = Trial::begin(plan.task(seed, measures))?;
        let sample = trial.finish();
        Ok((Row::of(&trial, &sample), sample))
    }

    /// Runs for about `effort` events or checker steps. Returns the row once it is finished.
    pub fn go_on(&mut self, effort: u32) -> Option<Row> {
        self.0.advance(effort).map(|sample| Row::of(&self.0, &sample))
    }
}
