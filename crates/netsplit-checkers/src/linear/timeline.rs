//! The operations of one key in real-time order: which had ended before which started.

use std::collections::BTreeMap;

use crate::history::{Operation, Outcome, Process, Request, Row, Time, Value};

/// The index of an operation among those of its key, in row order.
pub(crate) type OpId = usize;

/// The number of responses explained so far, which is the search's position in real time. At stage k,
/// operations called before the k-th response may take effect, and the k-th to return must.
pub(crate) type Stage = u32;

/// One operation of the key.
#[derive(Clone, Debug)]
pub(crate) struct Op {
    /// Its row in the history.
    pub row: Row,
    /// The request.
    pub request: Request,
    /// The response, if known.
    pub answer: Option<Value>,
    /// The first stage at which it may take effect.
    pub called: Stage,
    /// The last such stage, or `None` if it may take effect at any later time, or never.
    pub ended: Option<Stage>,
    /// When it ended, if it did.
    pub time: Time,
    /// The calling process.
    pub process: Process,
    /// The previous operation of the same process, if it ended at the exact time of this call and the stages
    /// do not already order the two.
    pub after: Option<OpId>,
}

impl Op {
    /// The value that it writes, if the operation alone determines it.
    pub(super) fn written(&self) -> Option<&Value> {
        match &self.request {
            Request::Write(value) | Request::Cas { new: value, .. } | Request::Enqueue(value) => Some(value),
            _ => None,
        }
    }

    /// The value that a register must hold for it to take effect.
    pub(super) fn needed(&self) -> Option<&Value> {
        match &self.request {
            Request::Read => self.answer.as_ref(),
            Request::Cas { expected, .. } => Some(expected),
            _ => None,
        }
    }

    /// Whether its response came before the call of `other`.
    pub(crate) fn ends_before(&self, other: &Self) -> bool {
        self.ended.is_some_and(|end| end < other.called)
    }
}

/// The operations of one key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timeline {
    /// The operations, in row order.
    pub ops: Vec<Op>,
    /// The answered operations, in response order.
    pub returns: Vec<OpId>,
}

/// Back-to-back operations of one process: the first ends at the exact time at which the second is called.
struct Touch {
    first: OpId,
    second: OpId,
    /// Whether the stages encode this order. They can do so for one process per instant, by placing its calls
    /// and returns between the calls and the returns of all other processes.
    told: bool,
}

impl Timeline {
    /// Builds the timeline from one key's operations, in ascending row order. Omits failed operations, which
    /// had no effect, and reads without a response, which reveal nothing.
    pub(super) fn new<'a>(operations: impl Iterator<Item = (Row, &'a Operation)>) -> Self {
        let operations: Vec<(Row, &Operation)> =
            operations.filter(|(_, operation)| tells(operation)).collect();
        let touches = touches(&operations);
        let mut timeline =
            Self { ops: operations.iter().map(|(row, each)| op(*row, each)).collect(), returns: Vec::new() };
        for (_, _, half) in events(&operations, &touches) {
            timeline.pass(half);
        }
        for touch in touches.iter().filter(|touch| !touch.told) {
            timeline.ops[touch.second].after = Some(touch.first);
        }
        timeline
    }

    /// Processes a call (`half` is twice the operation's index) or a return (twice the index plus one).
    fn pass(&mut self, half: usize) {
        let stage = self.returns.len() as Stage;
        let op = &mut self.ops[half / 2];
        if half.is_multiple_of(2) {
            op.called = stage;
        } else {
            op.ended = Some(stage);
            self.returns.push(half / 2);
        }
    }

    /// The stage at which all responses are explained.
    pub(super) fn last(&self) -> Stage {
        self.returns.len() as Stage
    }

    /// The operation in a row of the history.
    pub(super) fn find(&self, row: Row) -> Option<OpId> {
        self.ops.binary_search_by_key(&row, |op| op.row).ok()
    }

    /// The timeline as known just after the response at stage `last`, restricted to the operations that
    /// `keep` selects. Later responses are unknown, and later calls are omitted.
    pub(super) fn up_to(&self, last: Stage, keep: impl Fn(OpId) -> bool) -> Self {
        let known = |op: &Op| op.ended.is_some_and(|end| end <= last);
        let there = |id: OpId| {
            let op = &self.ops[id];
            keep(id) && op.called <= last && (known(op) || op.request != Request::Read)
        };
        let mut names = vec![None; self.ops.len()];
        let ids: Vec<OpId> = (0..self.ops.len()).filter(|id| there(*id)).collect();
        ids.iter().enumerate().for_each(|(new, id)| names[*id] = Some(new));
        let mut passed = vec![0];
        let mut returns = Vec::new();
        for id in self.returns.iter().take(last as usize + 1) {
            returns.extend(names[*id]);
            passed.push(returns.len() as Stage);
        }
        let renamed = |id: &OpId| {
            let mut op = self.ops[*id].clone();
            op.called = passed[op.called as usize];
            op.after = self.just_before(*id).find_map(|before| names[before]);
            op.ended = op.ended.filter(|end| *end <= last).map(|end| passed[end as usize]);
            op.answer = op.answer.filter(|_| op.ended.is_some());
            op
        };
        Self { ops: ids.iter().map(renamed).collect(), returns }
    }

    /// The operations of the same process that ended at the exact time of this call, latest first.
    fn just_before(&self, id: OpId) -> impl Iterator<Item = OpId> + '_ {
        std::iter::successors(self.ops[id].after, |before| self.ops[*before].after)
    }

    /// Whether `first` must take effect before `second`.
    pub(super) fn precedes(&self, first: OpId, second: OpId) -> bool {
        self.ops[first].ends_before(&self.ops[second]) || self.ops[second].after == Some(first)
    }
}

fn tells(operation: &Operation) -> bool {
    match operation.returned {
        Some((_, Outcome::Fail)) => false,
        Some((_, Outcome::Ok(_))) => true,
        Some((_, Outcome::Info)) | None => operation.request != Request::Read,
    }
}

/// The time of an operation's response, or `None` if its outcome is unknown.
fn end(operation: &Operation) -> Option<Time> {
    match operation.returned {
        Some((end, Outcome::Ok(_))) => Some(end),
        _ => None,
    }
}

fn op(row: Row, operation: &Operation) -> Op {
    let answer = match &operation.returned {
        Some((_, Outcome::Ok(answer))) => answer.clone(),
        _ => None,
    };
    let time = end(operation).unwrap_or_default();
    let request = operation.request.clone();
    Op { row, request, answer, called: 0, ended: None, time, process: operation.process, after: None }
}

fn touches(operations: &[(Row, &Operation)]) -> Vec<Touch> {
    let mut last = BTreeMap::<Process, OpId>::new();
    let mut tellers = BTreeMap::<Time, Process>::new();
    let mut touches = Vec::new();
    for (second, (_, operation)) in operations.iter().enumerate() {
        let Some(first) = last.insert(operation.process, second) else { continue };
        if end(operations[first].1) == Some(operation.called) {
            let teller = *tellers.entry(operation.called).or_insert(operation.process);
            touches.push(Touch { first, second, told: teller == operation.process });
        }
    }
    touches
}

/// Calls and returns in time order. At equal times calls come first, since intervals are closed.
fn events(operations: &[(Row, &Operation)], touches: &[Touch]) -> Vec<(Time, u8, usize)> {
    const CALL: u8 = 0;
    const BETWEEN: u8 = 1;
    const RETURN: u8 = 2;
    let mut events = Vec::with_capacity(2 * operations.len());
    let (mut calls, mut returns) = (vec![CALL; operations.len()], vec![RETURN; operations.len()]);
    for touch in touches.iter().filter(|touch| touch.told) {
        returns[touch.first] = BETWEEN;
        calls[touch.second] = BETWEEN;
    }
    for (id, (_, operation)) in operations.iter().enumerate() {
        events.push((operation.called, calls[id], 2 * id));
        events.extend(end(operation).map(|end| (end, returns[id], 2 * id + 1)));
    }
    tiny_sort::stable::sort(&mut events);
    events
}
