//! Checks linearizability of a growing history, in time and memory independent of its length.
//!
//! A prefix of the most recently found order is treated as *settled*, and only the resulting state of each
//! key is retained. If the remaining operations can be linearized from that state, the settled order followed
//! by theirs is valid, because none of them ended before a settled one was called. If they cannot, the result
//! is inconclusive, since a different prefix might have worked, and the whole history must be checked.

use std::collections::{BTreeMap, BTreeSet};

use super::Linearizability;
use crate::history::{History, Key, Operation, Outcome, Process, Request, Row, Time, Value};
use crate::model::{Model, State};
use crate::search::{Budget, Search};
use crate::verdict::{Order, Verdict};

/// Operations stay open if they ended after the call of the operation this far from the end: a later read may
/// still show that two concurrent writes took effect in the opposite order.
const RECENT: usize = 128;
/// Limits on open operations and steps that keep a check within one frame.
const MOST_OPEN: usize = 2_048;
const BUDGET: Budget = Budget(20_000);

/// A history that is known to be linearizable.
#[derive(Clone, Debug)]
pub struct Incremental {
    model: Model,
    /// The state of each key after the settled operations.
    states: BTreeMap<Key, State>,
    /// The unsettled operations, in ascending row order.
    open: Vec<(Row, Operation)>,
    /// The number of operations in the history.
    len: usize,
    /// The number of settled operations that were answered.
    answered: usize,
}

impl Incremental {
    /// Starts from a history and the order in its [`Verdict::Ok`]. Returns `None` if the order does not fit
    /// the history, or for objects other than registers and counters: the state of sets, queues and strings
    /// grows with the history.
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

    /// Catches up with the history, which now has `len` operations, and whose pending operations may have
    /// completed. `None` does not mean a violation, only that the whole history must be checked.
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

    /// The numbers of answered and unanswered operations, as reported by [`counts`](crate::words::counts).
    pub fn counts(&self) -> (usize, usize) {
        let answered = self.answered + self.open.iter().filter(|(_, open)| open.is_answered()).count();
        (answered, self.len - answered)
    }

    /// Linearizes these operations from the settled state, and returns their indices in order. The search
    /// starts with empty objects, so a dummy process initializes them at time zero and all other times are
    /// shifted by one.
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

    /// Settles each key's order up to its first recent or pending operation, and returns the indices of the
    /// operations that stay open. An old operation of unknown outcome that the order omits is assumed never
    /// to take effect.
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

/// The request that brings an empty object into this state, if one is needed.
fn request_for(state: &State) -> Option<Request> {
    match state {
        State::Register(value) if *value != Value::Absent => Some(Request::Write(value.clone())),
        State::Counter(sum) => Some(Request::Add(*sum)),
        _ => None,
    }
}
