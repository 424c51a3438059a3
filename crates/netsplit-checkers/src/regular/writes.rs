//! The writes of each key, and sets of them.

use std::collections::BTreeMap;

use crate::causal::left;
use crate::history::{History, Key, Operation, Outcome, Row, Time, Value};

/// The index of a write among those of its key, in row order.
pub(super) type WriteId = usize;

/// A bit set of writes to one key.
#[derive(Clone, Debug, Default)]
pub(super) struct WriteSet(Vec<u64>);

impl WriteSet {
    pub(super) fn insert(&mut self, write: WriteId) {
        let word = write / 64;
        if self.0.len() <= word {
            self.0.resize(word + 1, 0);
        }
        self.0[word] |= 1 << (write % 64);
    }

    pub(super) fn has(&self, write: WriteId) -> bool {
        self.0.get(write / 64).is_some_and(|word| word >> (write % 64) & 1 == 1)
    }

    pub(crate) fn unite(&mut self, other: &Self) {
        if self.0.len() < other.0.len() {
            self.0.resize(other.0.len(), 0);
        }
        self.0.iter_mut().zip(&other.0).for_each(|(word, other)| *word |= other);
    }

    /// The writes that are in `self` but not in `other`.
    pub(super) fn without<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = WriteId> + 'a {
        let words = self.0.iter().enumerate();
        let left = words.map(|(at, word)| (at, word & !other.0.get(at).copied().unwrap_or_default()));
        left.filter(|(_, word)| *word != 0).flat_map(|(at, word)| {
            (0..64).filter(move |bit| word >> bit & 1 == 1).map(move |bit| at * 64 + bit)
        })
    }
}

/// One write.
#[derive(Clone, Debug)]
pub(super) struct Write {
    pub row: Row,
    /// Of this write and those of the same value that were called before it, the row of the last to end.
    last_to_end: Row,
    /// The writes that it may have replaced, if its client reported everything it could have seen to the store.
    pub may_replace: WriteSet,
    /// The writes that it definitely replaced: its client had read them, or a write that replaced them.
    pub replaces: WriteSet,
}

/// The writes of a key, except for failed ones.
#[derive(Clone, Debug, Default)]
pub(super) struct OfKey {
    pub all: Vec<Write>,
    /// The writes of each value, in the order of their calls. A value may have been written more than once.
    by_value: BTreeMap<Value, Vec<WriteId>>,
}

/// The writes of all keys.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes(pub BTreeMap<Key, OfKey>);

impl Writes {
    pub(super) fn of(history: &History) -> Self {
        let mut keys = BTreeMap::<Key, OfKey>::new();
        for (row, operation) in history.operations().iter().enumerate() {
            let of_key = keys.entry(operation.key).or_default();
            let Some(value) = left(operation) else { continue };
            of_key.by_value.entry(value.clone()).or_default().push(of_key.all.len());
            of_key.all.push(Write {
                row,
                last_to_end: row,
                may_replace: WriteSet::default(),
                replaces: WriteSet::default(),
            });
        }
        keys.values_mut().for_each(|of_key| of_key.index(history));
        Self(keys)
    }

    /// The writes of a key that occurs in the history.
    pub(super) fn key(&mut self, key: Key) -> &mut OfKey {
        self.0.entry(key).or_default()
    }
}

impl OfKey {
    /// Prepares the lookup of a value's writers, so that its cost does not grow with their number.
    fn index(&mut self, history: &History) {
        for writers in self.by_value.values_mut() {
            tiny_sort::stable::sort_by_key(writers, |id| history.operations()[self.all[*id].row].called);
            let mut last = (Time(0), 0);
            for &id in &*writers {
                let write = &mut self.all[id];
                let end = match history.operations()[write.row].returned {
                    Some((end, Outcome::Ok(_))) => end,
                    _ => Time(u64::MAX),
                };
                last = last.max((end, write.row));
                write.last_to_end = last.1;
            }
        }
    }

    /// The possible writers of a value that was read by time `by`.
    pub(super) fn writers(&self, history: &History, value: &Value, by: Time) -> &[WriteId] {
        let writers = self.by_value.get(value).map_or(&[][..], Vec::as_slice);
        &writers[..writers.partition_point(|id| history.operations()[self.all[*id].row].called <= by)]
    }

    /// Whether all of a value's [writers](Self::writers) precede a write. The last to end usually decides.
    pub(crate) fn all_precede(&self, history: &History, writers: &[WriteId], then: WriteId) -> bool {
        let last = writers.last().map(|id| self.all[*id].last_to_end);
        let mut rows = last.into_iter().chain(writers.iter().map(|id| self.all[*id].row));
        rows.all(|row| precedes(history, row, self.all[then].row))
    }

    /// The write of this row.
    pub(super) fn of_row(&self, row: Row) -> Option<WriteId> {
        self.all.binary_search_by_key(&row, |write| write.row).ok()
    }
}

/// The time and value of a read's response, if known.
pub(super) fn returned(operation: &Operation) -> Option<(Time, &Value)> {
    match &operation.returned {
        Some((end, Outcome::Ok(Some(value)))) => Some((*end, value)),
        _ => None,
    }
}

/// Expands a returned value into its siblings.
pub(super) fn side_by_side(value: &Value) -> Vec<Value> {
    match value {
        Value::Absent => Vec::new(),
        Value::Many(numbers) => numbers.iter().copied().map(Value::Number).collect(),
        one => vec![one.clone()],
    }
}

/// Whether `first` ended before `then` was called. Within a process, row order breaks ties.
pub(super) fn precedes(history: &History, first: Row, then: Row) -> bool {
    let (one, other) = (&history.operations()[first], &history.operations()[then]);
    let same = one.process == other.process && first < then;
    let ended = |(end, outcome): &(Time, Outcome)| {
        matches!(outcome, Outcome::Ok(_)) && (*end < other.called || same && *end == other.called)
    };
    one.returned.as_ref().is_some_and(ended)
}
