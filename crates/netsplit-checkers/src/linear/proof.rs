//! Turns a violation into a proof: truncates at the first unexplained response, then drops unneeded operations.
//!
//! Only operations that do not affect the rest may be dropped, or the remainder could be a violation when the
//! whole is not. These are:
//!
//! - the operations before a write (see [`restart`]);
//! - for a plain register with distinct writes, a write together with all reads of its value;
//! - reads;
//! - for any register, a write of a value that no remaining operation needs.

use std::sync::Arc;

use super::dropping::Minimiser;
use super::key::KeySearch;
use super::reasons;
use super::restart;
use super::timeline::{Op, OpId, Stage, Timeline};
use super::wing_gong::{Progress, WingGong};
use super::zones;
use crate::history::{Request, Row};
use crate::model::Model;
use crate::search::Budget;
use crate::verdict::{Order, Witness};

/// Step limits for minimizing a proof: in total, and per attempt.
const SHORTENING: u64 = 100_000;
const PATIENCE: u64 = 10_000;

/// The step limit for collecting the dead ends of a proof: a base, and an allowance for each operation.
const EXPLANATION: u64 = 20_000;
const EXPLANATION_PER_OPERATION: u64 = 8;

/// Up to this many operations, dropping them chunk by chunk ends within the step limit.
const FEW: usize = 2_000;

/// Minimizes a proof, in slices.
pub(super) struct Proof {
    model: Model,
    /// All operations of the key, which no order explains.
    whole: Arc<Timeline>,
    /// The first response that cannot be explained, as far as is known.
    stuck: Stage,
    /// The operations up to that response.
    known: Arc<Timeline>,
    /// The write at which the proof starts, if earlier operations were dropped. It has to stay.
    start: Option<Row>,
    /// The remaining operations, which are a violation on their own.
    left: Arc<Timeline>,
    phase: Phase,
    /// Checks whether the current candidate is also a violation.
    attempt: KeySearch,
    /// The remaining step budget.
    steps: u64,
}

enum Phase {
    /// Truncating at a response, with later responses treated as unknown.
    Cut,
    /// Starting at the last of these writes.
    Restart(Vec<OpId>),
    /// Dropping values.
    Values(Minimiser),
    /// Dropping reads.
    Reads(Minimiser),
    /// Dropping writes.
    Writes(Minimiser),
    Done,
}

impl Proof {
    /// Starts from a timeline whose search got stuck at stage `stuck`.
    pub(super) fn new(model: Model, whole: Arc<Timeline>, stuck: Stage, budget: Budget) -> Self {
        let cut = Arc::new(whole.up_to(stuck, |_| true));
        let attempt = KeySearch::new(model, cut.clone());
        let steps = budget.0.min(SHORTENING);
        let mut proof = Self {
            model,
            known: whole.clone(),
            start: None,
            left: whole.clone(),
            whole,
            stuck,
            phase: Phase::Cut,
            attempt,
            steps,
        };
        // No order got further, and later responses reveal nothing about earlier operations. The only
        // exceptions are dequeues and back-to-back operations of one process. Without these, the truncated
        // timeline is a violation and needs no second check.
        if model != Model::Queue && proof.whole.ops.iter().all(|op| op.after.is_none()) {
            proof.left = cut;
            proof.shorten();
        }
        proof
    }

    /// Runs for about `steps` steps. Returns whether the proof is finished.
    pub(super) fn run(&mut self, steps: u64) -> bool {
        let mut slice = steps;
        while !self.is_finished() && slice > 0 {
            let before = self.attempt.steps();
            let progress = self.attempt.run(slice.min(PATIENCE));
            let took = (self.attempt.steps() - before).max(1);
            slice = slice.saturating_sub(took);
            self.steps = self.steps.saturating_sub(took);
            match progress {
                Progress::Exhausted => self.accept(),
                Progress::Found => self.refuse(),
                // A long check that is given up is no reason to blame a later response.
                Progress::Underway
                    if self.attempt.steps() >= PATIENCE && matches!(self.phase, Phase::Cut) =>
                {
                    self.shorten();
                }
                Progress::Underway if self.attempt.steps() >= PATIENCE => self.refuse(),
                Progress::Underway => {}
            }
        }
        self.is_finished()
    }

    fn is_finished(&self) -> bool {
        self.steps == 0 || matches!(self.phase, Phase::Done)
    }

    /// The attempt is a violation, so it becomes the current proof.
    fn accept(&mut self) {
        match &mut self.phase {
            Phase::Cut => {
                self.left = self.attempt.timeline.clone();
                return self.shorten();
            }
            Phase::Restart(writes) => {
                self.start = writes.last().map(|write| self.left.ops[*write].row);
                self.left = self.attempt.timeline.clone();
                return self.drop_values();
            }
            Phase::Values(dropping) | Phase::Reads(dropping) | Phase::Writes(dropping) => dropping.accept(),
            Phase::Done => {}
        }
        self.next();
    }

    /// The attempt can be explained, or takes too long to decide.
    fn refuse(&mut self) {
        match &mut self.phase {
            Phase::Cut if self.stuck + 1 < self.whole.last() => {
                // A later response revealed something about earlier operations.
                self.stuck += 1;
                let longer = self.whole.up_to(self.stuck, |_| true);
                self.attempt = KeySearch::new(self.model, Arc::new(longer));
                return;
            }
            Phase::Cut => return self.shorten(),
            Phase::Restart(writes) => {
                writes.pop();
                return self.restart();
            }
            Phase::Values(dropping) | Phase::Reads(dropping) | Phase::Writes(dropping) => dropping.refuse(),
            Phase::Done => {}
        }
        self.next();
    }

    /// Starts to drop operations, now that the end of the proof is settled.
    fn shorten(&mut self) {
        self.known = self.left.clone();
        let stuck = self.stuck_op();
        if self.is_register() && reasons::nobody_wrote(&self.left, stuck).is_some() {
            self.left = Arc::new(self.left.up_to(self.left.last(), |op| op == stuck));
            self.phase = Phase::Done;
        } else if self.left.ops.len() <= FEW && zones::apply(self.model, &self.left) {
            self.drop_values();
        } else {
            self.phase = Phase::Restart(restart::candidates(&self.left, &self.left.ops[stuck]));
            self.restart();
        }
    }

    fn restart(&mut self) {
        let Phase::Restart(writes) = &self.phase else { return };
        let Some(&write) = writes.last() else { return self.drop_values() };
        let remainder =
            restart::remainder(&self.left, &self.left.ops[write], &self.left.ops[self.stuck_op()]);
        self.attempt = KeySearch::new(self.model, Arc::new(remainder));
    }

    fn drop_values(&mut self) {
        let mut units =
            if zones::apply(self.model, &self.left) { zones::clusters(&self.left) } else { Vec::new() };
        units.retain(|unit| unit.iter().all(|op| self.may_drop(&self.left.ops[*op])));
        self.phase = Phase::Values(Minimiser::new(units));
        self.next();
    }

    fn drop_reads(&mut self) {
        self.phase = Phase::Reads(self.minimiser(&|op| op.request == Request::Read));
        self.next();
    }

    fn drop_writes(&mut self) {
        let mut needed: Vec<_> = self.left.ops.iter().filter_map(Op::needed).collect();
        tiny_sort::stable::sort(&mut needed);
        let is_unobserved = |op: &Op| op.written().is_some_and(|value| needed.binary_search(&value).is_err());
        self.phase = Phase::Writes(self.minimiser(&is_unobserved));
        self.next();
    }

    /// Tries to drop each of the selected operations.
    fn minimiser(&self, selects: &dyn Fn(&Op) -> bool) -> Minimiser {
        let ops = self.left.ops.iter().enumerate().filter(|(_, op)| self.may_drop(op) && selects(op));
        Minimiser::new(ops.map(|(id, _)| vec![id]).collect())
    }

    fn may_drop(&self, op: &Op) -> bool {
        op.row != self.stuck_row() && Some(op.row) != self.start
    }

    fn is_register(&self) -> bool {
        matches!(self.model, Model::Register | Model::CasRegister)
    }

    /// Starts the next attempt or the next phase.
    fn next(&mut self) {
        let (Phase::Values(dropping) | Phase::Reads(dropping) | Phase::Writes(dropping)) = &self.phase else {
            return;
        };
        let more = dropping.attempt().is_some();
        let gone = dropping.attempt().unwrap_or_else(|| dropping.gone.clone());
        let fewer = Arc::new(self.left.up_to(self.left.last(), |op| !gone.contains(&op)));
        if more {
            self.attempt = KeySearch::new(self.model, fewer);
            return;
        }
        self.left = fewer;
        match self.phase {
            Phase::Values(_) => self.drop_reads(),
            Phase::Reads(_) if self.is_register() => self.drop_writes(),
            _ => self.phase = Phase::Done,
        }
    }

    fn stuck_row(&self) -> Row {
        self.whole.ops[self.whole.returns[self.stuck as usize]].row
    }

    /// The index of the stuck operation among the remaining ones.
    fn stuck_op(&self) -> OpId {
        self.left.find(self.stuck_row()).unwrap_or_default()
    }

    /// The proof, together with the order that explains the longest prefix.
    pub(super) fn witness(&mut self, best: Order) -> Witness {
        if let Phase::Values(dropping) | Phase::Reads(dropping) | Phase::Writes(dropping) = &self.phase {
            self.left = Arc::new(self.left.up_to(self.left.last(), |op| !dropping.gone.contains(&op)));
        }
        let mut search = WingGong::new(self.model, self.left.clone());
        let stuck = self.stuck_op();
        search.record_dead_ends(self.left.ops[stuck].called);
        search.run(EXPLANATION + EXPLANATION_PER_OPERATION * self.left.ops.len() as u64);
        Witness {
            rows: self.left.ops.iter().map(|op| op.row).collect(),
            stuck: self.stuck_row(),
            reasons: reasons::reasons(self.model, &self.known, &self.left, stuck, search.dead_ends()),
            best,
        }
    }
}
