//! Linearizability of a history that grows, in time and memory that do not grow with it.
//!
//! The beginning of the order that was found last is taken as *settled*, and only what the keys hold after it is kept.
//! If the other operations can be explained from there, the settled order followed by theirs explains everything: none
//! of them ended before a settled one was called. If they cannot, nothing is known, since another beginning might have
//! done; then the whole history has to be judged.

use std::collections::{BTreeMap, BTreeSet};

use super::Linearizability;
use crate::history::{History, Key, Operation, Outcome, Process, Request, Row, Time, Value};
use crate::model::{Model, State};
use crate::search::{Budget, Search};
use crate::verdict::{Order, Verdict};

/// What ended after the call of the operation so far from the end stays open: a read may yet show that two concurrent
/// writes happened the other way round.
const RECENT: usize = 128;
/// More open operations than this, and more steps, take longer than a frame may.
const MOST_OPEN: usize = 2_048;
const BUDGET: Budget = Budget(20_000);

/// A history that is known to be linearizable.
#[derive(Clone, Debug)]
pub struct Incremental {
    model: Model,
    /// What the keys hold after the settled operations.
    states: BTreeMap<Key, State>,
    /// The others, by ascending rows.
    open: Vec<(Row, Operation)>,
    /// How many operations the history has,
    len: usize,
    /// and how many of the settled ones were answered.
    answered: usize,
}

impl Incremental {
    /// Begins with a history and the order of its [`Verdict::Ok`]; `None` if that order does not fit it, and for
    /// objects other than registers and counters: what sets, queues and texts hold grows with the history.
    pub fn after(model: Model, history: &History, order: &Order) -> Option<Self> {
        if !matches!(State::initial(model), State::Register(_) | State::Counter(_)) {
            return None;
        }
        let operations = history.operations();
        let mut known =
            Self { model, states: BTreeMap::new(), open: Vec::new(), len: operations.len(), answered: 0 };
        let open = known.settle(operations, order.0.iter().copied())?;
        known.open = open.into_iter().map(|row| (row, operations[row].clone())).collect();
        Some(known)
    }

    /// The same history later: it has `len` operations now, and those that were pending may have ended. `None` is no
    /// violation: it says that the history has to be judged as a whole.
    pub fn extend(mut self, len: usize, operation: impl Fn(Row) -> Operation) -> Option<Self> {
        if self.open.len() + len.checked_sub(self.len)? > MOST_OPEN {
            return None;
        }
        let is_pending_still =
            |(row, known): &(Row, Operation)| known.returned.is_some() || operation(*row).returned.is_none();
        if len == self.len && self.open.iter().all(is_pending_still) {
            return Some(self);
        }
        let rows: Vec<Row> = self.open.iter().map(|(row, _)| *row).chain(self.len..len).collect();
        let operations: Vec<Operation> = rows.iter().copied().map(operation).collect();
        let order = self.explain(&operations)?;
        let open = self.settle(&operations, order.into_iter())?;
        self.open = open.into_iter().map(|place| (rows[place], operations[place].clone())).collect();
        self.len = len;
        Some(self)
    }

    /// How many operations were answered and how many were not, as [`counts`](crate::words::counts) tells it.
    pub fn counts(&self) -> (usize, usize) {
        let answered = self.answered + self.open.iter().filter(|(_, open)| open.is_answered()).count();
        (answered, self.len - answered)
    }

    /// An order of these operations, by their places, that begins with what the keys hold. The search begins with
    /// empty objects, so a process of its own fills them at time zero, and everything else is a moment later.
    fn explain(&self, operations: &[Operation]) -> Option<Vec<usize>> {
        let mut keys = BTreeSet::new();
        let mut all = Vec::new();
        for key in operations.iter().map(|operation| operation.key).filter(|key| keys.insert(*key)) {
            all.extend(self.states.get(&key).and_then(request_for).map(|request| {
                let returned = Some((Time(0), Outcome::Ok(None)));
                Operation { process: Process(u32::MAX), key, request, called: Time(0), returned }
            }));
        }
        let filling = all.len();
        for operation in operations {
            let mut later = operation.clone();
            later.called.0 = later.called.0.checked_add(1)?;
            if let Some((end, _)) = &mut later.returned {
                end.0 = end.0.checked_add(1)?;
            }
            all.push(later);
        }
        match Linearizability::new(self.model, &History::new(all).ok()?, BUDGET).run(BUDGET.0)? {
            Verdict::Ok(order) => Some(order.0.iter().filter_map(|row| row.checked_sub(filling)).collect()),
            Verdict::Violation(_) | Verdict::Unknown(_) => None,
        }
    }

    /// Settles the order of each key up to its first operation that is recent or pending, and returns the places of
    /// those that stay open. An old one of unknown outcome that the order leaves out is taken never to happen.
    fn settle(&mut self, operations: &[Operation], order: impl Iterator<Item = usize>) -> Option<Vec<usize>> {
        let recent = operations.len().checked_sub(RECENT).map_or(Time(0), |place| operations[place].called);
        let is_old =
            |operation: &Operation| operation.returned.as_ref().is_some_and(|(end, _)| *end < recent);
        let is_ok = |operation: &Operation| matches!(operation.returned, Some((_, Outcome::Ok(_))));
        let mut stays: Vec<bool> = operations.iter().map(|each| is_ok(each) || !is_old(each)).collect();
        let mut open_keys = BTreeSet::new();
        for place in order {
            let operation = operations.get(place)?;
            stays[place] = open_keys.contains(&operation.key) || !is_old(operation);
            if stays[place] {
                open_keys.insert(operation.key);
            } else {
                self.apply(operation)?;
            }
        }
        self.answered +=
            operations.iter().zip(&stays).filter(|(each, stays)| !**stays && each.is_answered()).count();
        Some((0..operations.len()).filter(|place| stays[*place]).collect())
    }

    fn apply(&mut self, operation: &Operation) -> Option<()> {
        let answer = match &operation.returned {
            Some((_, Outcome::Ok(answer))) => answer.as_ref(),
            _ => None,
        };
        let state = self.states.entry(operation.key).or_insert_with(|| State::initial(self.model));
        *state = state.after(&operation.request, answer)?;
        Some(())
    }
}

/// What brings an empty object into this state, if it is not there.
fn request_for(state: &State) -> Option<Request> {
    match state {
        State::Register(value) if *value != Value::Absent => Some(Request::Write(value.clone())),
        State::Counter(sum) => Some(Request::Add(*sum)),
        _ => None,
    }
}
