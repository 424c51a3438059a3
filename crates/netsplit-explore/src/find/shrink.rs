//! Shrinks a finding by delta debugging (Zeller and Hildebrandt 2002): tries simpler runs, and keeps each one
//! that fails in the same way. In the result, no single fault can be removed.
//!
//! Removing an early fault moves the events that later ones were aimed at, so a fault may be needed only for
//! its timing. If many remain, the tactics that found the run are tried again with fewer.
//!
//! A schedule of steps first loses the steps that it does not need, and then becomes a timed run with faults.

use netsplit_scenarios::causes::{Reduction, chunks};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::tolerance::FaultType;
use netsplit_sim::time::SimTime;

use std::ops::Range;

use super::finding::Finding;
use super::plan::Plan;
use super::scheduler::{Method, Scheduler};
use super::search::Search;
use super::simpler::Edit;
use super::steps::pace::Pace;
use super::trial::Trial;

/// A run with at most this many faults is easy to follow.
const FEW: usize = 3;
/// The steps that all variations of a plan may take together, and the fewest that one is charged.
const VARIATION_STEPS: u64 = 40_000;
const SHORTEST_RUN: u64 = 50;

/// A finding that is being shrunk.
pub struct Shrink {
    search: Search,
    best: Finding,
    /// The simplifications of `best`.
    edits: Reduction<Simplification>,
    /// The steps that variations have taken so far.
    varied: u64,
    candidate: Option<Trial>,
}

impl Search {
    /// Starts shrinking a finding.
    pub fn shrink(&self, finding: Finding) -> Shrink {
        Shrink::new(self.clone(), finding)
    }
}

impl Shrink {
    fn new(search: Search, best: Finding) -> Self {
        let edits = Reduction::new(Simplification::all(&best, &search));
        Self { search, best, edits, varied: 0, candidate: None }
    }

    /// The simplest failing run so far.
    pub fn best(&self) -> &Finding {
        &self.best
    }

    /// Takes at most this many steps of one candidate. Returns whether shrinking is complete.
    pub fn advance(&mut self, steps: u32) -> bool {
        let Some(mut trial) = self.candidate.take() else { return !self.start_candidate() };
        let Some(outcome) = trial.advance(steps) else {
            self.candidate = Some(trial);
            return false;
        };
        let is_variation = self.edits.is_done();
        let is_better =
            |it: &Finding| it.goal == self.best.goal && (!is_variation || it.faults() < self.best.faults());
        match outcome.finding.filter(is_better) {
            Some(finding) => {
                let has_got_times = finding.schedule.is_empty() && !self.best.schedule.is_empty();
                if is_variation || has_got_times {
                    self.edits.rewind();
                }
                self.edits.accept(Simplification::all(&finding, &self.search));
                self.best = finding;
            }
            None if is_variation => {}
            None => self.edits.reject(),
        }
        self.varied += if is_variation { trial.steps() } else { 0 };
        false
    }

    /// Shrinks to the end.
    pub fn finish(mut self) -> Finding {
        while !self.advance(u32::MAX) {}
        self.best
    }

    /// Returns whether there was anything left to try.
    fn start_candidate(&mut self) -> bool {
        let Finding { run, goal, .. } = &self.best;
        if let Some(edit) = self.edits.candidate(|edit| matches!(edit, Simplification::Pace(_))) {
            let judge = self.search.judge(goal, true);
            // An edit may make the scenario invalid, as when a quorum exceeds the remaining servers.
            let (record, scheduler) = edit.applied_to(&self.best, &self.search);
            self.candidate = Trial::new(*run, record, judge, scheduler, false).ok();
            if self.candidate.is_none() {
                self.edits.reject();
            }
            return true;
        }
        // The first run of a search has no tactics.
        let is_aimed = *run > 0 && Method::of(&self.search, *run) == Method::Aimed;
        if is_aimed && self.best.faults() > FEW && self.varied < VARIATION_STEPS {
            self.varied += SHORTEST_RUN;
            let plan = Plan::of(&self.search, *run).frugal(self.varied);
            self.candidate = self.search.start(*run, plan, goal, false).ok();
        }
        self.candidate.is_some()
    }
}

enum Simplification {
    /// Removes the steps at these positions after the boot.
    RemoveSteps(Range<usize>),
    Pace(Pace),
    Edit(Edit),
}

impl Simplification {
    fn all(finding: &Finding, search: &Search) -> Vec<Self> {
        match finding.schedule.len().checked_sub(1) {
            Some(steps) => chunks(steps).map(Self::RemoveSteps).chain(Pace::all().map(Self::Pace)).collect(),
            None => Edit::all(finding, search).into_iter().map(Self::Edit).collect(),
        }
    }

    fn applied_to(&self, finding: &Finding, search: &Search) -> (RunRecord, Scheduler) {
        match self {
            Self::RemoveSteps(range) => {
                let mut steps = Vec::from_iter(finding.schedule.iter().map(|step| (step.label, step.choice)));
                steps.drain(range.start + 1..=range.end);
                let mut record = RunRecord { script: Vec::new(), ..finding.record.clone() };
                record.scenario.opens = SimTime::ZERO;
                (record, Scheduler::steps(steps))
            }
            Self::Pace(pace) => {
                let may_lose = search.faults.contains(&FaultType::Loss);
                (pace.record(&finding.record, &finding.schedule, may_lose, search.timeout), Scheduler::Timed)
            }
            Self::Edit(edit) => (edit.applied_to(&finding.record), Scheduler::Timed),
        }
    }
}
