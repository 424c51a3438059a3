//! Searches for one order that explains a subset of a history's operations and responses.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::depth_first::{self, DepthFirstSearch};
use super::plan::Plan;
use crate::causal::{Events, Proof, Saturation};
use crate::history::{History, Row};
use crate::model::Model;
use crate::session::Sessions;
use crate::verdict::Reason;

/// A search for an order, in slices.
pub(super) struct Attempt {
    /// The rows included in the search.
    rows: Vec<Row>,
    stage: Stage,
    pub steps: u64,
}

enum Stage {
    /// Computing the constraints that every order must satisfy.
    Keeping {
        events: Arc<Events>,
        saturation: Saturation,
        plan: Plan,
        patience: u64,
    },
    Searching(DepthFirstSearch),
    Contradicted(Vec<Row>, Vec<Reason>),
}

/// The status of a search.
pub(super) enum Progress {
    Underway,
    Found(Vec<Row>),
    Exhausted,
}

/// After this many steps, the search starts with the constraints found so far. Histories of real systems need
/// only a few rounds.
const PATIENCE: u64 = 1_000_000;

impl Attempt {
    /// Creates a search that omits the rows in `gone` and uses only the responses in `known`.
    pub(super) fn new(model: Model, history: &History, known: &[Row], gone: &BTreeSet<Row>) -> Self {
        let rows: Vec<Row> = (0..history.operations().len()).filter(|row| !gone.contains(row)).collect();
        let operations = rows.iter().map(|row| history.operations()[*row].clone()).collect();
        let fewer = History::new(operations).expect("a subset of a history is a valid history");
        let known: Vec<Row> = known.iter().filter_map(|row| rows.binary_search(row).ok()).collect();
        let plan = Plan::new(model, &fewer, &known);
        let replaces = matches!(model, Model::Register | Model::CasRegister);
        let events = Events::new(&fewer, &Sessions::default(), &known);
        let stage = match events {
            Ok(events) if replaces => {
                let events = Arc::new(events);
                let all = vec![true; events.all.len()];
                let saturation = Saturation::new(events.clone(), all, (0..events.all.len()).collect(), true);
                Stage::Keeping { events, saturation, plan, patience: PATIENCE }
            }
            _ => Stage::Searching(DepthFirstSearch::new(plan)),
        };
        Self { rows, stage, steps: 0 }
    }

    /// Runs for about `steps` steps.
    pub(super) fn run(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        while self.steps < until {
            match &mut self.stage {
                Stage::Keeping { saturation, .. } => {
                    self.steps += saturation.cost();
                    self.keep();
                }
                Stage::Searching(search) => {
                    let before = search.steps;
                    let progress = search.run(until - self.steps);
                    self.steps += search.steps - before;
                    match progress {
                        depth_first::Progress::Underway => {}
                        depth_first::Progress::Found(order) => return Progress::Found(self.named(&order)),
                        depth_first::Progress::Exhausted => return Progress::Exhausted,
                    }
                }
                Stage::Contradicted(..) => return Progress::Exhausted,
            }
        }
        Progress::Underway
    }

    /// Runs one step of the constraint computation.
    fn keep(&mut self) {
        let Stage::Keeping { events, saturation, plan, patience } = &mut self.stage else { return };
        *patience = patience.saturating_sub(saturation.cost());
        let enough = *patience == 0;
        self.stage = match saturation.step() {
            Ok(false) if !enough => return,
            Err(contradiction) => {
                let (rows, reasons) = Proof::of(events, &saturation.forced, &contradiction, None);
                Stage::Contradicted(rows, reasons)
            }
            Ok(_) => {
                plan.keep(events, &saturation.forced);
                Stage::Searching(DepthFirstSearch::new(plan.clone()))
            }
        };
    }

    fn named(&self, rows: &[Row]) -> Vec<Row> {
        rows.iter().map(|row| self.rows[*row]).collect()
    }

    /// The order that has explained the most so far.
    pub(super) fn best(&self) -> Vec<Row> {
        match &self.stage {
            Stage::Searching(search) => self.named(search.best()),
            _ => Vec::new(),
        }
    }

    /// If the constraints were contradictory, the rows involved and the reasons.
    pub(crate) fn contradiction(&self) -> Option<(Vec<Row>, Vec<Reason>)> {
        let Stage::Contradicted(rows, reasons) = &self.stage else { return None };
        let reasons = reasons.iter().map(|reason| reason.renamed(&|row| self.rows[row])).collect();
        Some((self.named(rows), reasons))
    }

    /// The dead ends of the best order.
    pub(crate) fn dead_ends(&self) -> Vec<Reason> {
        match &self.stage {
            Stage::Searching(search) => {
                search.dead_ends().iter().map(|reason| reason.renamed(&|row| self.rows[row])).collect()
            }
            _ => Vec::new(),
        }
    }
}
