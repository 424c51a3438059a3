//! Registers, with or without compare-and-set. A mutex is a register that alternates between free and held.

use std::collections::BTreeMap;

use super::{FORGOTTEN, Machine, StateId};
use crate::history::{Request, Value};
use crate::linear::timeline::{Op, OpId, Stage, Timeline};
use crate::model::Model;

/// What an operation does to a register whose values are numbered.
#[derive(Clone, Copy)]
enum Action {
    /// A read with an unknown response.
    Look,
    Read(StateId),
    Write(StateId),
    Change(StateId, StateId),
    /// An operation or value that a register does not support.
    Impossible,
}

/// A register over the values that occur in the timeline.
pub(crate) struct Registers {
    actions: Vec<Action>,
    initial: StateId,
    /// For each value, the first stage from which no response depends on it.
    forgotten_from: Vec<Stage>,
}

impl Registers {
    /// Numbers the values.
    pub(super) fn new(model: Model, timeline: &Timeline) -> Self {
        let mut numbers = BTreeMap::new();
        let initial = number(&mut numbers, &if model == Model::Mutex { FREE } else { Value::Absent });
        let actions: Vec<Action> = timeline.ops.iter().map(|op| action(model, op, &mut numbers)).collect();
        let forgotten_from = forgotten_from(&actions, timeline, numbers.len());
        Self { actions, initial, forgotten_from }
    }
}

impl Machine for Registers {
    fn initial(&self) -> StateId {
        self.seen_from(self.initial, 0)
    }

    fn after(&mut self, state: StateId, op: OpId) -> Option<StateId> {
        match self.actions[op] {
            Action::Look => Some(state),
            Action::Read(value) => (value == state).then_some(state),
            Action::Write(value) => Some(value),
            Action::Change(expected, new) => (expected == state).then_some(new),
            Action::Impossible => None,
        }
    }

    fn seen_from(&self, state: StateId, stage: Stage) -> StateId {
        if state == FORGOTTEN || self.forgotten_from[state as usize] <= stage { FORGOTTEN } else { state }
    }

    fn is_blind(&self, op: OpId) -> bool {
        matches!(self.actions[op], Action::Write(_))
    }

    fn erases(&self, op: OpId) -> bool {
        self.is_blind(op)
    }

    fn notices(&mut self, op: OpId, state: StateId, _: Stage) -> bool {
        matches!(self.actions[op], Action::Read(value) | Action::Change(value, _) if value == state)
    }
}

const FREE: Value = Value::Number(0);
const HELD: Value = Value::Number(1);

fn number(numbers: &mut BTreeMap<Value, StateId>, value: &Value) -> StateId {
    let next = numbers.len() as StateId;
    *numbers.entry(value.clone()).or_insert(next)
}

fn action(model: Model, op: &Op, numbers: &mut BTreeMap<Value, StateId>) -> Action {
    let mut id = |value: &Value| number(numbers, value);
    match &op.request {
        request if !model.has(request) => Action::Impossible,
        Request::Read => match &op.answer {
            None => Action::Look,
            Some(Value::Many(_)) => Action::Impossible,
            Some(value) => Action::Read(id(value)),
        },
        Request::Write(new) => Action::Write(id(new)),
        Request::Cas { expected, new } => Action::Change(id(expected), id(new)),
        Request::Acquire => Action::Change(id(&FREE), id(&HELD)),
        Request::Release => Action::Change(id(&HELD), id(&FREE)),
        _ => Action::Impossible,
    }
}

/// A value is forgotten after the last response that depends on it: a read of it, or a change from it. An
/// unanswered change depends on its expected value only while something depends on its new value, because
/// otherwise the change can be assumed not to have happened.
fn forgotten_from(actions: &[Action], timeline: &Timeline, values: usize) -> Vec<Stage> {
    let mut from = vec![0; values];
    let mut unanswered = Vec::new();
    for (action, op) in actions.iter().zip(&timeline.ops) {
        match (*action, op.ended) {
            (Action::Read(value) | Action::Change(value, _), Some(end)) => {
                from[value as usize] = from[value as usize].max(end + 1);
            }
            (Action::Change(expected, new), None) => unanswered.push((expected as usize, new as usize)),
            _ => {}
        }
    }
    loop {
        let before = from.clone();
        for &(expected, new) in &unanswered {
            from[expected] = from[expected].max(from[new]);
        }
        if from == before {
            return from;
        }
    }
}
