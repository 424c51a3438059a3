//! Processes one seed in slices: first its run, then each check of its history.

use std::sync::Arc;

use netsplit_checkers::history::History;
use netsplit_checkers::search::{self, Budget, Search};
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::error::OpenError;
use netsplit_scenarios::expectation::Answer;
use netsplit_scenarios::measure::{Measure, Measurements, Period, Selection};
use netsplit_scenarios::open::open;
use netsplit_sim::run::{Progress, Run};

use super::plan::Plan;
use super::row::{Ended, Row};

/// The work in progress for one seed, which produces a row.
pub struct Underway {
    seed: u64,
    /// The claims that remain to be checked, in reverse order.
    left: Vec<Consistency>,
    budget: Budget,
    stage: Stage,
    /// What to measure when the run ends, and the results.
    measures: Vec<Measure>,
    values: Vec<Option<f64>>,
}

enum Stage {
    Running(Box<dyn Run>),
    Judging(Box<PendingCheck>),
}

/// A finished run whose history is being checked. If the history was not retained, all verdicts are unknown.
struct PendingCheck {
    row: Row,
    history: Option<Arc<History>>,
    search: Option<Box<dyn Search>>,
}

impl Underway {
    /// Boots the run.
    pub fn begin(plan: &Plan, seed: u64) -> Result<Self, OpenError> {
        let stage = Stage::Running(open(&plan.record(seed))?);
        let left = plan.judged().iter().rev().copied().collect();
        Ok(Self { seed, left, budget: plan.budget(), stage, measures: Vec::new(), values: Vec::new() })
    }

    /// Processes one seed to completion.
    pub fn whole(plan: &Plan, seed: u64) -> Result<Row, OpenError> {
        Self::measured(plan, seed, &[]).map(|(row, _)| row)
    }

    /// Like `whole`, and also returns the values of these measures.
    #[doc(hidden)]
    pub fn measured(
        plan: &Plan,
        seed: u64,
        measures: &[Measure],
    ) -> Result<(Row, Vec<Option<f64>>), OpenError> {
        let mut underway = Self { measures: measures.to_vec(), ..Self::begin(plan, seed)? };
        loop {
            if let Some(row) = underway.go_on(u32::MAX) {
                return Ok((row, underway.values));
            }
        }
    }

    /// Runs for about `effort` events or checker steps. Returns the row once it is finished.
    pub fn go_on(&mut self, effort: u32) -> Option<Row> {
        match &mut self.stage {
            Stage::Running(run) => {
                let ended = go_on_running(&mut **run, effort)?;
                self.values = values(&**run, &self.measures);
                let (row, history) = Row::of(&**run, self.seed, ended);
                let history = history.map(Arc::new);
                self.stage = Stage::Judging(Box::new(PendingCheck { row, history, search: None }));
                None
            }
            Stage::Judging(judging) => judging.go_on(&mut self.left, self.budget, effort),
        }
    }
}

fn values(run: &dyn Run, measures: &[Measure]) -> Vec<Option<f64>> {
    if measures.is_empty() {
        return Vec::new();
    }
    let measured = Measurements::of(run);
    measures.iter().map(|measure| measured.value(*measure, &Selection::default(), Period::Whole)).collect()
}

/// Advances the run. Returns how it ended, if it has.
fn go_on_running(run: &mut dyn Run, events: u32) -> Option<Ended> {
    match run.run_until(run.until(), events) {
        Ok(Progress::Underway) => None,
        Ok(Progress::Arrived | Progress::Ended) => Some(Ended::Complete),
        Err(_) => Some(Ended::Livelock),
    }
}

impl PendingCheck {
    fn go_on(&mut self, left: &mut Vec<Consistency>, budget: Budget, steps: u32) -> Option<Row> {
        if let Some(search) = &mut self.search {
            let verdict = search.run(u64::from(steps))?;
            self.row.verdicts.push(Answer::of(&verdict));
            self.search = None;
        }
        match (left.pop(), &self.history) {
            (None, _) => return Some(self.row.clone()),
            (Some(_), None) => self.row.verdicts.push(Answer::Unknown),
            (Some(next), Some(history)) => self.search = Some(search::begin(next, history.clone(), budget)),
        }
        None
    }
}
