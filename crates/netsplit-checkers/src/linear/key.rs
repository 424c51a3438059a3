//! Checks one key: with the zone algorithm where it applies, otherwise by search.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::timeline::{OpId, Stage, Timeline};
use super::wing_gong::{Progress, WingGong};
use super::zones;
use crate::history::{Request, Row, Value};
use crate::model::Model;

/// The linearizability check of one key.
pub(super) struct KeySearch {
    /// The key's operations.
    pub timeline: Arc<Timeline>,
    way: KeyStrategy,
}

enum KeyStrategy {
    Zones {
        order: Vec<Row>,
        stuck: Stage,
        steps: u64,
    },
    /// If `doomed`, the search stops before a response that no order of the earlier operations can explain.
    Search {
        search: Box<WingGong>,
        doomed: bool,
    },
}

impl KeySearch {
    /// Creates the check.
    pub(super) fn new(model: Model, timeline: Arc<Timeline>) -> Self {
        let way = if zones::apply(model, &timeline) {
            KeyStrategy::Zones { order: Vec::new(), stuck: 0, steps: 0 }
        } else {
            let doomed = unheard_of(model, &timeline);
            let part = match doomed {
                None => timeline.clone(),
                Some(0) => Arc::default(),
                Some(stage) => Arc::new(timeline.up_to(stage - 1, |_| true)),
            };
            KeyStrategy::Search { search: Box::new(WingGong::new(model, part)), doomed: doomed.is_some() }
        };
        Self { timeline, way }
    }

    /// Runs for about `steps` steps.
    pub(super) fn run(&mut self, steps: u64) -> Progress {
        let timeline = &self.timeline;
        match &mut self.way {
            KeyStrategy::Search { search, doomed } => match search.run(steps) {
                Progress::Found if *doomed => Progress::Exhausted,
                progress => progress,
            },
            KeyStrategy::Zones { order, stuck, steps } => {
                *steps = timeline.ops.len() as u64;
                let found = zones::order(timeline);
                if let Some(ids) = &found {
                    *order = rows(timeline, ids);
                    return Progress::Found;
                }
                *stuck = first_broken(timeline);
                *order = stuck.checked_sub(1).map(|last| explained(timeline, last)).unwrap_or_default();
                Progress::Exhausted
            }
        }
    }

    /// Steps taken.
    pub(super) fn steps(&self) -> u64 {
        match &self.way {
            KeyStrategy::Zones { steps, .. } => *steps,
            KeyStrategy::Search { search, .. } => search.steps,
        }
    }

    /// The first response that no order explains, once the search is exhausted.
    pub(super) fn stuck(&self) -> Stage {
        match &self.way {
            KeyStrategy::Search { search, .. } => search.stage(),
            KeyStrategy::Zones { stuck, .. } => *stuck,
        }
    }

    /// The order found, or the one that explains the most responses.
    pub(super) fn order(&self) -> Vec<Row> {
        match &self.way {
            KeyStrategy::Search { search, .. } => search.order(),
            KeyStrategy::Zones { order, .. } => order.clone(),
        }
    }
}

/// The first stage at which zones conflict. A conflict persists in all later stages.
fn first_broken(timeline: &Timeline) -> Stage {
    let (mut from, mut to) = (0, timeline.last().saturating_sub(1));
    while from < to {
        let middle = from.midpoint(to);
        if zones::order(&timeline.up_to(middle, |_| true)).is_some() {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    from
}

/// An order of the operations known just after the response at `last`, which must precede the first conflict.
fn explained(timeline: &Timeline, last: Stage) -> Vec<Row> {
    let known = timeline.up_to(last, |_| true);
    zones::order(&known).map(|ids| rows(&known, &ids)).unwrap_or_default()
}

fn rows(timeline: &Timeline, ids: &[OpId]) -> Vec<Row> {
    ids.iter().map(|id| timeline.ops[*id].row).collect()
}

/// For a register, the first response that needs a value that cannot have been written by then.
fn unheard_of(model: Model, timeline: &Timeline) -> Option<Stage> {
    if !matches!(model, Model::Register | Model::CasRegister) {
        return None;
    }
    let mut written = BTreeMap::from([(&Value::Absent, 0)]);
    for op in &timeline.ops {
        if let Request::Write(value) | Request::Cas { new: value, .. } = &op.request {
            let called = written.entry(value).or_insert(op.called);
            *called = op.called.min(*called);
        }
    }
    let early = |(stage, op): (usize, &OpId)| {
        let missing = timeline.ops[*op]
            .needed()
            .is_some_and(|value| written.get(value).is_none_or(|called| *called > stage as Stage));
        missing.then_some(stage as Stage)
    };
    timeline.returns.iter().enumerate().find_map(early)
}
