//! A history prepared for the search: the sequence of operations of each process.

use std::collections::{BTreeMap, BTreeSet};

use crate::causal::{Events, ForcedEdge, Source};
use crate::history::{History, Key, Operation, Outcome, Request, Row, Value};
use crate::model::{Model, State};

/// The index of a state among those encountered.
pub(super) type StateId = usize;

/// One operation.
#[derive(Clone, Debug)]
pub(super) struct Op {
    pub row: Row,
    pub key: usize,
    pub request: Request,
    pub answer: Option<Value>,
    /// Whether the operation must be explained. If not, it may or may not have taken effect.
    pub required: bool,
    /// The state that it requires, if exactly one state fits.
    pub found: Option<StateId>,
    /// The resulting state, if that is independent of the previous state.
    pub left: Option<StateId>,
    /// Prerequisites: (process, number of its operations that must come first).
    pub needs: Vec<(usize, usize)>,
    /// The position of its response among all responses.
    pub rank: usize,
}

/// The operations of each process.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub model: Model,
    pub processes: Vec<Vec<Op>>,
    pub keys: usize,
    pub states: States,
    /// For each key, whether a state can recur only through an operation that always produces that state.
    pub overwrites: Vec<bool>,
    /// Whether `needs` includes the ordering constraints, so that each read depends on the write that it read from.
    pub kept: bool,
}

/// The states encountered so far, numbered.
#[derive(Clone, Debug, Default)]
pub(super) struct States {
    numbers: BTreeMap<State, StateId>,
    all: Vec<State>,
}

impl States {
    pub(super) fn number(&mut self, state: State) -> StateId {
        let next = self.all.len();
        *self.numbers.entry(state).or_insert_with_key(|state| {
            self.all.push(state.clone());
            next
        })
    }

    pub(super) fn get(&self, number: StateId) -> &State {
        &self.all[number]
    }
}

impl Plan {
    /// Builds the plan of a history, using the responses in `known`, which are in response order.
    pub(super) fn new(model: Model, history: &History, known: &[Row]) -> Self {
        let mut ranks = vec![usize::MAX; history.operations().len()];
        known.iter().enumerate().for_each(|(rank, row)| ranks[*row] = rank);
        let keys: BTreeSet<Key> = history.operations().iter().map(|operation| operation.key).collect();
        let keys: BTreeMap<Key, usize> = keys.into_iter().zip(0..).collect();
        let overwrites =
            vec![matches!(model, Model::Register | Model::CasRegister | Model::KeyValue); keys.len()];
        let mut states = States::default();
        states.number(State::initial(model));
        let mut plan =
            Self { model, processes: Vec::new(), keys: keys.len(), states, overwrites, kept: false };
        let mut of_process = BTreeMap::<_, Vec<Op>>::new();
        for (row, operation) in history.operations().iter().enumerate() {
            let ops = of_process.entry(operation.process).or_default();
            ops.extend(plan.op(row, operation, keys[&operation.key], ranks[row]));
        }
        plan.processes = of_process.into_values().collect();
        plan
    }

    /// Converts an operation, unless it failed or reveals nothing.
    fn op(&mut self, row: Row, operation: &Operation, key: usize, rank: usize) -> Option<Op> {
        let required = rank < usize::MAX;
        let answer = match &operation.returned {
            Some((_, Outcome::Fail)) => return None,
            Some((_, Outcome::Ok(answer))) if required => answer.clone(),
            _ => None,
        };
        let request = operation.request.clone();
        if request == Request::Read && answer.is_none() {
            return None;
        }
        self.overwrites[key] &= !matches!(request, Request::Append(_));
        let (found, left) = self.fixed(&request, answer.as_ref());
        Some(Op { row, key, request, answer, required, found, left, needs: Vec::new(), rank })
    }

    /// The required state and the resulting state of an operation, for models in which writes simply overwrite.
    fn fixed(&mut self, request: &Request, answer: Option<&Value>) -> (Option<StateId>, Option<StateId>) {
        let mut holding = |value: &Value| {
            let write = Request::Write(value.clone());
            let state = State::initial(self.model).after(&write, None)?;
            Some(self.states.number(state))
        };
        match request {
            Request::Read => (answer.and_then(&mut holding), None),
            Request::Write(value) => (None, holding(value)),
            Request::Cas { expected, new } => (holding(expected), holding(new)),
            _ => (None, None),
        }
    }

    /// Adds the constraints that every order must satisfy.
    pub(super) fn keep(&mut self, events: &Events, forced: &[ForcedEdge]) {
        self.kept = true;
        let mut places = BTreeMap::new();
        for (process, ops) in self.processes.iter().enumerate() {
            places.extend(ops.iter().enumerate().map(|(at, op)| (op.row, (process, at))));
        }
        let place = |event: usize| places.get(&events.all[event].row).copied();
        let read_from = events.all.iter().enumerate().flat_map(|(then, event)| {
            let sources = if let Source::Writes(sources) = &event.source { sources.as_slice() } else { &[] };
            sources.iter().map(move |first| (*first, then))
        });
        let edges = read_from.chain(forced.iter().map(|edge| (edge.first, edge.then)));
        for (first, then) in edges {
            if let (Some((before, at)), Some((process, then))) = (place(first), place(then)) {
                self.processes[process][then].needs.push((before, at + 1));
            }
        }
    }
}
