//! Operations without a response: each may have taken effect at any time since its call, or never.

use std::collections::BTreeMap;

use super::sets::Sets;
use super::timeline::{OpId, Timeline};
use crate::history::Request;

/// The unanswered operations of a timeline, grouped into kinds with identical requests. Operations of one
/// kind are interchangeable, and the earliest can stand in for any other, so they are used up in call order.
#[derive(Default)]
pub(super) struct Unanswered {
    /// Grouped by kind, and in call order within a kind.
    pub ops: Vec<OpId>,
    /// The range of each kind in `ops`.
    pub kinds: Vec<(usize, usize)>,
    /// The index of each operation in `ops`.
    places: BTreeMap<OpId, usize>,
}

impl Unanswered {
    /// Groups the unanswered operations into kinds.
    pub(super) fn new(timeline: &Timeline) -> Self {
        let mut kinds = BTreeMap::<(&Request, Option<OpId>), Vec<OpId>>::new();
        for (id, op) in timeline.ops.iter().enumerate().filter(|(_, op)| op.ended.is_none()) {
            kinds.entry((&op.request, op.after)).or_default().push(id);
        }
        let mut unanswered = Self::default();
        for mut ops in kinds.into_values() {
            tiny_sort::stable::sort_by_key(&mut ops, |op| timeline.ops[*op].called);
            let from = unanswered.ops.len();
            unanswered.places.extend(ops.iter().enumerate().map(|(at, op)| (*op, from + at)));
            unanswered.ops.append(&mut ops);
            unanswered.kinds.push((from, unanswered.ops.len()));
        }
        unanswered
    }

    /// For each kind, the first operation other than `but` that has not taken effect.
    pub(super) fn firsts<'a>(&'a self, sets: &'a Sets, but: Option<OpId>) -> impl Iterator<Item = OpId> + 'a {
        let unused = move |(from, to): &(usize, usize)| {
            let ops = (*from..*to).filter(|at| !sets.used(*at)).map(|at| self.ops[at]);
            ops.into_iter().find(|op| Some(*op) != but)
        };
        self.kinds.iter().filter_map(unused)
    }

    /// The index of an unanswered operation in `ops`.
    pub(super) fn place(&self, op: OpId) -> usize {
        self.places[&op]
    }
}
