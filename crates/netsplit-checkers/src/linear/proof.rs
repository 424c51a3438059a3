//! Turns a violation into a proof: truncates at the first unexplained response, then drops unneeded operations.
//!
//! Only operations that do not affect the rest may be dropped, or the remainder could be a violation when the
//! whole is not. These are reads and, for a plain register with distinct writes, a write together with all
//! reads of its value: any order that explains the whole still explains the remainder once such a value is
//! removed.

use std::sync::Arc;

use super::dropping::Minimiser;
use super::key::KeySearch;
use super::reasons;
use super::timeline::{OpId, Stage, Timeline};
use super::wing_gong::{Progress, WingGong};
use super::zones;
use crate::history::{Request, Row};
use crate::model::Model;
use crate::search::Budget;
use crate::verdict::{Order, Witness};

/// Step limits for minimizing a proof: in total, and per attempt.
const SHORTENING: u64 = 100_000;
const PATIENCE: u64 = 10_000;

/// The step limit for collecting the dead ends of a proof.
const EXPLANATION: u64 = 20_000;

/// Minimizes a proof, in slices.
pub(super) struct Proof {
    model: Model,
    /// All operations of the key, which no order explains.
    whole: Arc<Timeline>,
    /// The first response that cannot be explained, as far as is known.
    stuck: Stage,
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
    /// Dropping values.
    Values(Minimiser),
    /// Dropping reads.
    Reads(Minimiser),
    Done,
}

impl Proof {
    /// Starts from a timeline whose search got stuck at stage `stuck`.
    pub fn new(model: Model, whole: Arc<Timeline>, stuck: Stage, budget: Budget) -> Self {
        let cut = Arc::new(whole.up_to(stuck, |_| true));
        let attempt = KeySearch::new(model, cut.clone());
        let steps = budget.0.min(SHORTENING);
        let mut proof = Self { model, left: whole.clone(), whole, stuck, phase: Phase::Cut, attempt, steps };
        // No order got further, and later responses reveal nothing about earlier operations. The only
        // exceptions are dequeues and back-to-back operations of one process. Without these, the truncated
        // timeline is a violation and needs no second check.
        if model != Model::Queue && proof.whole.ops.iter().all(|op| op.after.is_none()) {
            proof.left = cut;
            proof.drop_values();
        }
        proof
    }

    /// Runs for about `steps` steps. Returns whether the proof is finished.
    pub fn run(&mut self, steps: u64) -> bool {
        let mut slice = steps;
        while !matches!(self.phase, Phase::Done) && slice > 0 {
            let before = self.attempt.steps();
            let progress = self.attempt.run(slice.min(PATIENCE));
            let took = (self.attempt.steps() - before).max(1);
            slice = slice.saturating_sub(took);
            self.steps = self.steps.saturating_sub(took);
            match progress {
                Progress::Exhausted => self.accept(),
                Progress::Found => self.refuse(),
                Progress::Underway if self.attempt.steps() >= PATIENCE => self.refuse(),
                Progress::Underway => {}
            }
            if self.steps == 0 {
                self.phase = Phase::Done;
            }
        }
        matches!(self.phase, Phase::Done)
    }

    /// The attempt is a violation, so it becomes the current proof.
    fn accept(&mut self) {
        match &mut self.phase {
            Phase::Cut => {
                self.left = self.attempt.timeline.clone();
                return self.drop_values();
            }
            Phase::Values(dropping) | Phase::Reads(dropping) => dropping.accept(),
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
            Phase::Cut => return self.drop_values(),
            Phase::Values(dropping) | Phase::Reads(dropping) => dropping.refuse(),
            Phase::Done => {}
        }
        self.next();
    }

    fn drop_values(&mut self) {
        let stuck = self.stuck_op();
        let mut units =
            if zones::apply(self.model, &self.left) { zones::clusters(&self.left) } else { Vec::new() };
        units.retain(|unit| !unit.contains(&stuck));
        self.phase = Phase::Values(Minimiser::new(units));
        self.next();
    }

    fn drop_reads(&mut self) {
        let stuck = self.stuck_op();
        let reads = |(id, op): (OpId, &super::timeline::Op)| {
            (op.request == Request::Read && id != stuck).then(|| vec![id])
        };
        self.phase =
            Phase::Reads(Minimiser::new(self.left.ops.iter().enumerate().filter_map(reads).collect()));
        self.next();
    }

    /// Starts the next attempt or the next phase.
    fn next(&mut self) {
        let (Phase::Values(dropping) | Phase::Reads(dropping)) = &self.phase else { return };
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
            _ => self.phase = Phase::Done,
        }
    }

    fn stuck_row(&self) -> Row {
        self.whole.ops[self.whole.returns[self.stuck as usize]].row
    }

    /// The index of the stuck operation among the remaining ones.
    fn stuck_op(&self) -> OpId {
        let row = self.stuck_row();
        self.left.ops.iter().position(|op| op.row == row).unwrap_or_default()
    }

    /// The proof, together with the order that explains the longest prefix.
    pub fn witness(&mut self, best: Order) -> Witness {
        if let Phase::Values(dropping) | Phase::Reads(dropping) = &self.phase {
            self.left = Arc::new(self.left.up_to(self.left.last(), |op| !dropping.gone.contains(&op)));
        }
        let mut search = WingGong::new(self.model, self.left.clone());
        search.run(EXPLANATION);
        let stuck = self.stuck_op();
        Witness {
            rows: self.left.ops.iter().map(|op| op.row).collect(),
            stuck: self.stuck_row(),
            reasons: reasons::reasons(self.model, &self.left, stuck, search.dead_ends()),
            best,
        }
    }
}
