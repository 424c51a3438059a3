//! Runs a sweep in slices, on the calling thread.

use netsplit_scenarios::document::error::OpenError;

use super::Seeds;
use super::plan::Plan;
use super::row::Row;
use super::underway::Underway;

/// A sweep in progress. Dropping it cancels it.
pub struct Sweep {
    plan: Plan,
    seeds: Seeds,
    underway: Option<Underway>,
    rows: Vec<Row>,
}

/// The progress of a sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of finished seeds.
    pub done: u64,
    /// The total number of seeds.
    pub of: u64,
}

impl Sweep {
    /// Starts at the first seed.
    pub fn new(plan: Plan, seeds: Seeds) -> Self {
        Self { plan, seeds, underway: None, rows: Vec::new() }
    }

    /// Runs for about `effort` events or checker steps.
    pub fn go_on(&mut self, effort: u32) -> Result<Progress, OpenError> {
        let next = self.seeds.nth(self.rows.len() as u64);
        match (&mut self.underway, next) {
            (Some(underway), _) => {
                if let Some(row) = underway.go_on(effort) {
                    self.rows.push(row);
                    self.underway = None;
                }
            }
            (None, Some(seed)) => self.underway = Some(Underway::begin(&self.plan, seed)?),
            (None, None) => {}
        }
        Ok(Progress { done: self.rows.len() as u64, of: self.seeds.count() })
    }

    /// The plan of the sweep.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The rows so far, in seed order.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }
}

impl Progress {
    /// Whether the sweep is finished.
    pub const fn is_over(self) -> bool {
        self.done >= self.of
    }
}
