//! Regularity (Lamport, "On interprocess communication", 1986): a read returns the value that was current
//! when it started, or one written concurrently. It therefore misses no acknowledged write. However, a read
//! may return a write in flight while a subsequent read does not, which linearizability forbids. This is the
//! guarantee of intersecting quorums. Each read is checked on its own, and later operations never undo a
//! violation.
//!
//! A register holds one value. A register **with siblings** ([`Model::Siblings`]; a multi-value register,
//! Shapiro et al. 2011) holds several: a write replaces the values that its client had seen, and coexists
//! with all others. A read must return every write acknowledged before it started, or one that directly or
//! transitively replaced it. It must not return a write together with one that replaced it.
//!
//! Anything that a client history leaves open is resolved in the store's favour: whether a client had also
//! seen its own writes, and whether a process with no known session continues a client that gave up earlier.
//! An ok verdict therefore means that nothing contradicts regularity.
//!
//! [`Model::Siblings`]: crate::model::Model::Siblings

mod judge;
mod replaced;
mod witness;
mod writes;

use std::sync::Arc;

use crate::history::{History, Request, Row};
use crate::model::Model;
use crate::search::{Budget, Search};
use crate::session::Sessions;
use crate::verdict::{Order, Spent, Stopped, Verdict};
use judge::ReadCheck;
use replaced::OverwriteScan;
use writes::Writes;

/// Checks whether a history is regular. An ok verdict carries no order, because reads need not agree on one.
pub struct Regularity {
    model: Model,
    history: Arc<History>,
    budget: Budget,
    steps: u64,
    stage: Stage,
}

enum Stage {
    /// Determining which write replaced which.
    Replacing(OverwriteScan),
    Judging(ReadCheck),
    Done(Verdict),
}

impl Regularity {
    /// Creates a search without starting it. With [`Sessions::default`], each process is a session.
    pub fn new(model: Model, history: Arc<History>, sessions: &Sessions, budget: Budget) -> Self {
        let writes = Writes::of(&history);
        let stage = match strange(&history) {
            Some(row) => Stage::Done(unknown(0, Stopped::NoRegister { row })),
            None if model == Model::Siblings => {
                Stage::Replacing(OverwriteScan::new(&history, sessions.clone(), writes))
            }
            None => Stage::Judging(ReadCheck::new(model, &history, sessions.clone(), writes)),
        };
        Self { model, history, budget, steps: 0, stage }
    }

    /// Processes the next operation.
    fn step(&mut self) {
        let next = match &mut self.stage {
            Stage::Done(_) => return,
            _ if self.steps >= self.budget.0 => Stage::Done(unknown(self.steps, Stopped::Budget)),
            Stage::Replacing(replacing) => {
                self.steps += replacing.cost();
                if replacing.step(&self.history) {
                    return;
                }
                let (sessions, writes) = replacing.end();
                Stage::Judging(ReadCheck::new(self.model, &self.history, sessions, writes))
            }
            Stage::Judging(judging) => {
                self.steps += judging.cost();
                if judging.step(&self.history) {
                    return;
                }
                Stage::Done(judging.verdict(&self.history))
            }
        };
        self.stage = next;
    }
}

impl Search for Regularity {
    fn run(&mut self, steps: u64) -> Option<Verdict> {
        let until = self.steps.saturating_add(steps.max(1));
        loop {
            if let Stage::Done(verdict) = &self.stage {
                return Some(verdict.clone());
            }
            if self.steps >= until {
                return None;
            }
            self.step();
        }
    }
}

fn unknown(steps: u64, stopped: Stopped) -> Verdict {
    Verdict::Unknown(Spent { steps, best: Order::default(), stopped })
}

/// Finds an operation that registers do not support.
fn strange(history: &History) -> Option<Row> {
    let known =
        |request: &Request| matches!(request, Request::Read | Request::Write(_) | Request::Cas { .. });
    history.operations().iter().position(|operation| !known(&operation.request))
}
