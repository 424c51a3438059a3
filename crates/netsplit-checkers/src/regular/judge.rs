//! Checks each read for writes that it missed and for replaced values that it returned.

use std::collections::BTreeMap;

use super::witness::ProofBuilder;
use super::writes::{OfKey, Write, WriteId, WriteSet, Writes, precedes, returned, side_by_side};
use crate::causal::happened;
use crate::history::{History, Key, Request, Row, Time, Value};
use crate::model::Model;
use crate::session::Sessions;
use crate::verdict::{Order, Verdict};

/// Checks the reads in call order.
pub(super) struct ReadCheck {
    model: Model,
    sessions: Sessions,
    writes: Writes,
    /// The remaining reads, in reverse call order.
    reads: Vec<Row>,
    ended: BTreeMap<Key, Ended>,
    /// The earliest unexplained response found so far.
    found: Option<(Time, Row, Fault)>,
}

/// The acknowledged writes of a key, and the subset that ended before the current read.
struct Ended {
    /// The writes, sorted by end time.
    by_end: Vec<(Time, WriteId)>,
    /// The number of these writes that are in `before`.
    count: usize,
    before: WriteSet,
    /// The writes in `before` with the latest call time.
    latest: Vec<WriteId>,
}

/// What is wrong with a response.
#[derive(Clone, Copy, Debug)]
pub(super) enum Fault {
    /// The value was never written.
    NobodyWrote,
    /// The response contains neither this write nor any that replaced it.
    Missed(WriteId),
    /// The response contains both a value and one that replaced it.
    Replaced { old: WriteId, by: WriteId },
}

impl ReadCheck {
    pub(super) fn new(model: Model, history: &History, sessions: Sessions, writes: Writes) -> Self {
        let operations = history.operations();
        let is_read = |row: &Row| operations[*row].request == Request::Read && happened(&operations[*row]);
        let mut reads: Vec<Row> = (0..operations.len()).filter(is_read).collect();
        tiny_sort::stable::sort_by_key(&mut reads, |row| std::cmp::Reverse((operations[*row].called, *row)));
        // Collecting would add a sort to the page.
        let mut ended = BTreeMap::new();
        ended.extend(writes.0.iter().map(|(key, of_key)| (*key, Ended::of(history, of_key))));
        Self { model, sessions, writes, reads, ended, found: None }
    }

    /// The approximate cost of checking the next read. Only siblings need sets of all earlier writes.
    pub(super) fn cost(&self) -> u64 {
        1 + self.reads.last().filter(|_| self.model == Model::Siblings).map_or(0, |row| *row as u64 / 256)
    }

    /// Checks the next read. Returns whether there was one.
    pub(super) fn step(&mut self, history: &History) -> bool {
        let Some(row) = self.reads.pop() else { return false };
        if let Some((end, fault)) = self.fault(history, row)
            && self.found.is_none_or(|(at, first, _)| (end, row) < (at, first))
        {
            self.found = Some((end, row, fault));
        }
        true
    }

    /// The verdict, once all reads have been checked.
    pub(super) fn verdict(&self, history: &History) -> Verdict {
        let Some((_, read, fault)) = self.found else { return Verdict::Ok(Order::default()) };
        let of_key = &self.writes.0[&history.operations()[read].key];
        Verdict::Violation(ProofBuilder { history, sessions: &self.sessions, of_key }.witness(read, fault))
    }

    /// The fault in a read's response, if any, with the time of the response.
    fn fault(&mut self, history: &History, read: Row) -> Option<(Time, Fault)> {
        let operation = &history.operations()[read];
        let (end, value) = returned(operation)?;
        let of_key = &self.writes.0[&operation.key];
        let ended = self.ended.get_mut(&operation.key)?;
        ended.go_on(history, of_key, operation.called);
        let own = ended.touching(history, of_key, read);
        let fault = if self.model == Model::Siblings {
            ended.fault_beside(history, of_key, &own, (end, value))
        } else {
            ended.fault_alone(history, of_key, &own, (end, value))
        };
        fault.map(|fault| (end, fault))
    }
}

impl Ended {
    fn of(history: &History, of_key: &OfKey) -> Self {
        let end = |(id, write): (WriteId, &Write)| {
            let operation = &history.operations()[write.row];
            operation.returned.as_ref().filter(|_| happened(operation)).map(|(end, _)| (*end, id))
        };
        let mut by_end: Vec<(Time, WriteId)> = of_key.all.iter().enumerate().filter_map(end).collect();
        tiny_sort::stable::sort(&mut by_end);
        Self { by_end, count: 0, before: WriteSet::default(), latest: Vec::new() }
    }

    /// Adds the writes that ended before time `called`.
    fn go_on(&mut self, history: &History, of_key: &OfKey, called: Time) {
        while let Some((_, write)) = self.by_end.get(self.count).filter(|(end, _)| *end < called).copied() {
            self.take_in(history, of_key, write);
            self.count += 1;
        }
    }

    /// Earlier writes by the read's own process that ended at the exact time of its call.
    fn touching(&self, history: &History, of_key: &OfKey, read: Row) -> Vec<WriteId> {
        let called = history.operations()[read].called;
        let touching = self.by_end[self.count..].iter().take_while(|(end, _)| *end == called);
        let own = touching.filter(|(_, write)| precedes(history, of_key.all[*write].row, read));
        own.map(|(_, write)| *write).collect()
    }

    fn take_in(&mut self, history: &History, of_key: &OfKey, write: WriteId) {
        let called = |write: WriteId| history.operations()[of_key.all[write].row].called;
        self.before.insert(write);
        let last = self.latest.first().map(|latest| called(*latest));
        if last.is_none_or(|last| last < called(write)) {
            self.latest.clear();
        }
        if last.is_none_or(|last| last <= called(write)) {
            self.latest.push(write);
        }
    }

    /// In a single-value register, a read misses a write that follows every possible writer of the returned value.
    fn fault_alone(
        &self,
        history: &History,
        of_key: &OfKey,
        own: &[WriteId],
        (end, value): (Time, &Value),
    ) -> Option<Fault> {
        let writers = of_key.writers(history, value, end);
        if writers.is_empty() && *value != Value::Absent {
            return Some(Fault::NobodyWrote);
        }
        let replaced = |by: &WriteId| of_key.all_precede(history, writers, *by);
        self.latest.iter().chain(own).copied().find(replaced).map(Fault::Missed)
    }

    /// With siblings, a read misses a write that is neither among the returned values nor replaced by them.
    fn fault_beside(
        &self,
        history: &History,
        of_key: &OfKey,
        own: &[WriteId],
        (end, value): (Time, &Value),
    ) -> Option<Fault> {
        let mut explained = WriteSet::default();
        let mut read = Vec::new();
        for value in side_by_side(value) {
            let writers = of_key.writers(history, &value, end);
            if writers.is_empty() {
                return Some(Fault::NobodyWrote);
            }
            for writer in writers {
                explained.insert(*writer);
                explained.unite(&of_key.all[*writer].may_replace);
            }
            // If a value was written more than once, its writer is unknown.
            read.extend(writers.first().filter(|_| writers.len() == 1).copied());
        }
        let ended = |write: &WriteId| {
            let write = &history.operations()[of_key.all[*write].row];
            write.returned.as_ref().map(|(end, _)| *end)
        };
        let own = own.iter().copied().filter(|write| !explained.has(*write));
        let missed = self.before.without(&explained).chain(own).max_by_key(ended);
        missed.map(Fault::Missed).or_else(|| replaced(of_key, &read))
    }
}

/// Among the writes that a read returned as siblings, finds one that another had replaced.
fn replaced(of_key: &OfKey, read: &[WriteId]) -> Option<Fault> {
    read.iter().find_map(|by| {
        let old = read.iter().find(|old| of_key.all[*by].replaces.has(**old))?;
        Some(Fault::Replaced { old: *old, by: *by })
    })
}
