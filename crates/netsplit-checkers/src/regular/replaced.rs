//! Determines which write replaced which in a register with siblings: a write replaces those that its client had seen.

use std::collections::{BTreeMap, BTreeSet};

use super::writes::{OfKey, WriteSet, Writes, returned, side_by_side};
use crate::history::{History, Key, Operation, Outcome, Request, Row, Time};
use crate::session::{Session, Sessions};

/// Processes all operations in call order.
pub(super) struct OverwriteScan {
    writes: Writes,
    sessions: Sessions,
    /// The remaining rows, in reverse call order.
    rows: Vec<Row>,
    memories: BTreeMap<(Session, Key), Memory>,
    /// The writes seen by clients that gave up and whose successor process is unknown.
    given_up: BTreeMap<Key, WriteSet>,
    /// Processes that may be the successor of such a client.
    heirs: BTreeSet<Session>,
    known: BTreeSet<Session>,
}

/// The writes to a key that a client has seen.
#[derive(Clone, Debug, Default)]
struct Memory {
    /// The writes that the client may have seen.
    may: WriteSet,
    /// The writes that it has definitely read.
    sure: WriteSet,
    /// Its last operation, which is not in the sets yet.
    last: Option<Row>,
}

impl OverwriteScan {
    pub(super) fn new(history: &History, sessions: Sessions, writes: Writes) -> Self {
        let mut rows: Vec<Row> = (0..history.operations().len()).collect();
        tiny_sort::stable::sort_by_key(&mut rows, |row| {
            std::cmp::Reverse((history.operations()[*row].called, *row))
        });
        Self {
            writes,
            sessions,
            rows,
            memories: BTreeMap::new(),
            given_up: BTreeMap::new(),
            heirs: BTreeSet::new(),
            known: BTreeSet::new(),
        }
    }

    /// The approximate cost of processing the next operation.
    pub(super) fn cost(&self) -> u64 {
        1 + self.rows.last().map_or(0, |row| *row as u64 / 256)
    }

    /// Processes the next operation. Returns whether there was one.
    pub(super) fn step(&mut self, history: &History) -> bool {
        let Some(row) = self.rows.pop() else { return false };
        let operation = &history.operations()[row];
        let session = self.sessions.of(operation.process);
        let named = self.sessions.0.contains_key(&operation.process);
        if self.known.insert(session) && !named && !self.given_up.is_empty() {
            self.heirs.insert(session);
        }
        self.recall(history, session, operation.key);
        let memory = self.memories.entry((session, operation.key)).or_default();
        let of_key = self.writes.key(operation.key);
        if let Some(write) = of_key.of_row(row) {
            of_key.all[write].may_replace.clone_from(&memory.may);
            of_key.all[write].replaces.clone_from(&memory.sure);
        }
        memory.last = Some(row);
        if !named && matches!(operation.returned, Some((_, Outcome::Info))) {
            self.give_up(history, session);
        }
        true
    }

    /// Returns the sessions and the writes, each with the writes that it replaced.
    pub(super) fn end(&mut self) -> (Sessions, Writes) {
        (std::mem::take(&mut self.sessions), std::mem::take(&mut self.writes))
    }

    /// Updates the set of writes to a key that a client has seen.
    fn recall(&mut self, history: &History, session: Session, key: Key) {
        let heir = self.heirs.contains(&session);
        let inherited = || self.given_up.get(&key).filter(|_| heir).cloned().unwrap_or_default();
        let memory = self
            .memories
            .entry((session, key))
            .or_insert_with(|| Memory { may: inherited(), ..Memory::default() });
        if let Some(last) = memory.last.take() {
            memory.take_in(history, self.writes.key(key), last);
        }
    }

    /// A client that gives up continues as a new process, and remembers what it has seen.
    fn give_up(&mut self, history: &History, session: Session) {
        let keys = self.memories.range((session, Key(0))..=(session, Key(u32::MAX)));
        let keys: Vec<Key> = keys.map(|((_, key), _)| *key).collect();
        for key in keys {
            self.recall(history, session, key);
            let memory = &self.memories[&(session, key)];
            self.given_up.entry(key).or_default().unite(&memory.may);
        }
    }
}

impl Memory {
    fn take_in(&mut self, history: &History, of_key: &OfKey, row: Row) {
        let operation = &history.operations()[row];
        if let Some(own) = of_key.of_row(row) {
            self.may.insert(own);
        }
        if operation.request == Request::Read {
            match returned(operation) {
                Some((end, value)) => {
                    for value in side_by_side(value) {
                        self.read(of_key, of_key.writers(history, &value, end));
                    }
                }
                None => self.read_anything(history, of_key, operation),
            }
        }
    }

    /// A client that reads a value has also seen the writes that this value replaced.
    fn read(&mut self, of_key: &OfKey, writers: &[usize]) {
        for writer in writers {
            let write = &of_key.all[*writer];
            self.may.insert(*writer);
            self.may.unite(&write.may_replace);
            if writers.len() == 1 {
                self.sure.insert(*writer);
                self.sure.unite(&write.replaces);
            }
        }
    }

    /// A read whose response was not recorded may have returned any write called before it ended.
    fn read_anything(&mut self, history: &History, of_key: &OfKey, read: &Operation) {
        let Some((end, Outcome::Ok(None))) = &read.returned else { return };
        let called = |write: &usize| -> Time { history.operations()[of_key.all[*write].row].called };
        (0..of_key.all.len()).filter(|write| called(write) <= *end).for_each(|write| self.may.insert(write));
    }
}
