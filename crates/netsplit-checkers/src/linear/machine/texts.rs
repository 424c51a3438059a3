//! Keys of a key-value store: a state is either a prefix of a string that will be read, or forgotten.

use std::collections::BTreeMap;

use super::{FORGOTTEN, Machine, StateId};
use crate::history::Request;
use crate::linear::timeline::{Op, OpId, Stage, Timeline};
use crate::model::text_of;

/// What an operation does.
enum Action {
    /// A read with an unknown response.
    Look,
    /// A read, with the state that it requires.
    Read(StateId),
    /// A put, with the resulting state.
    Put(StateId),
    Append(Box<str>),
    /// An operation or value that a key-value store does not support.
    Impossible,
}

/// A prefix of one or more strings that are read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Prefix {
    /// The index of the first string with this prefix, in sorted order.
    first: usize,
    /// The length of the prefix.
    length: usize,
}

/// A string that is not a prefix of any string read later matches no response, whatever is appended to it,
/// until it is overwritten. Few states therefore matter, and the search cannot stray far from the responses.
pub(crate) struct Texts {
    actions: Vec<Action>,
    beginnings: Prefixes,
    initial: StateId,
    /// Cached transitions, by (state, append).
    known: BTreeMap<(StateId, OpId), StateId>,
}

/// The prefixes encountered so far, numbered.
struct Prefixes {
    /// The strings that are read, in ascending order.
    texts: Vec<String>,
    /// For each string, the first stage from which it is no longer read.
    unread_from: Vec<Stage>,
    met: Vec<(Prefix, Stage)>,
    numbers: BTreeMap<Prefix, StateId>,
}

impl Texts {
    /// Collects the strings that are read.
    pub(super) fn new(timeline: &Timeline) -> Self {
        let mut beginnings = Prefixes::new(timeline);
        let initial = beginnings.longer(None, "");
        let actions = timeline.ops.iter().map(|op| action(op, &mut beginnings)).collect();
        Self { actions, beginnings, initial, known: BTreeMap::new() }
    }
}

impl Machine for Texts {
    fn initial(&self) -> StateId {
        self.seen_from(self.initial, 0)
    }

    fn after(&mut self, state: StateId, op: OpId) -> Option<StateId> {
        match &self.actions[op] {
            Action::Look => Some(state),
            Action::Read(fits) => (*fits == state).then_some(state),
            Action::Put(left) => Some(*left),
            Action::Append(_) if state == FORGOTTEN => Some(FORGOTTEN),
            Action::Append(more) => {
                let beginnings = &mut self.beginnings;
                Some(*self.known.entry((state, op)).or_insert_with(|| beginnings.longer(Some(state), more)))
            }
            Action::Impossible => None,
        }
    }

    fn seen_from(&self, state: StateId, stage: Stage) -> StateId {
        if state == FORGOTTEN || self.beginnings.met[state as usize].1 <= stage { FORGOTTEN } else { state }
    }

    fn is_blind(&self, op: OpId) -> bool {
        matches!(self.actions[op], Action::Put(_) | Action::Append(_))
    }

    fn erases(&self, op: OpId) -> bool {
        matches!(self.actions[op], Action::Put(_))
    }

    fn notices(&mut self, op: OpId, state: StateId, stage: Stage) -> bool {
        match self.actions[op] {
            Action::Read(fits) => fits == state,
            Action::Append(_) => {
                self.after(state, op).is_some_and(|longer| self.seen_from(longer, stage) != FORGOTTEN)
            }
            _ => false,
        }
    }
}

impl Prefixes {
    fn new(timeline: &Timeline) -> Self {
        let mut last = BTreeMap::<String, Stage>::new();
        for op in timeline.ops.iter().filter(|op| op.request == Request::Read) {
            if let (Some(text), Some(end)) = (op.answer.as_ref().and_then(text_of), op.ended) {
                let unread = last.entry(text).or_default();
                *unread = (*unread).max(end + 1);
            }
        }
        let (texts, unread_from) = last.into_iter().unzip();
        Self { texts, unread_from, met: Vec::new(), numbers: BTreeMap::new() }
    }

    /// The state that results from appending `more` to a prefix.
    fn longer(&mut self, state: Option<StateId>, more: &str) -> StateId {
        let start = state.map_or(Prefix { first: 0, length: 0 }, |state| self.met[state as usize].0);
        let head = self.texts.get(start.first).map_or("", |text| &text[..start.length]).to_owned() + more;
        let first = self.texts.partition_point(|text| text.as_str() < head.as_str());
        let alike = self.texts[first..].partition_point(|text| text.starts_with(&head));
        let unread = self.unread_from[first..first + alike].iter().copied().max();
        let Some(unread) = unread else { return FORGOTTEN };
        let beginning = Prefix { first, length: head.len() };
        let next = self.met.len() as StateId;
        let number = *self.numbers.entry(beginning).or_insert(next);
        if number == next {
            self.met.push((beginning, unread));
        }
        number
    }
}

fn action(op: &Op, beginnings: &mut Prefixes) -> Action {
    match &op.request {
        Request::Read => match &op.answer {
            None => Action::Look,
            // A string that was read is a prefix of itself, so this lookup succeeds.
            Some(value) => {
                text_of(value).map_or(Action::Impossible, |text| Action::Read(beginnings.longer(None, &text)))
            }
        },
        Request::Write(new) => {
            text_of(new).map_or(Action::Impossible, |text| Action::Put(beginnings.longer(None, &text)))
        }
        Request::Append(more) => Action::Append((**more).into()),
        _ => Action::Impossible,
    }
}
