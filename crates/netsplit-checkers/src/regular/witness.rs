//! The proof of a violation: the read, the write that it missed, and the writes that it read from.

use super::judge::Fault;
use super::writes::{OfKey, WriteId, returned, side_by_side};
use crate::history::{History, Request, Row};
use crate::session::Sessions;
use crate::verdict::{Order, Reason, Why, Witness};

/// The inputs for building a proof.
pub(super) struct ProofBuilder<'a> {
    pub history: &'a History,
    pub sessions: &'a Sessions,
    pub of_key: &'a OfKey,
}

impl ProofBuilder<'_> {
    pub(super) fn witness(&self, read: Row, fault: Fault) -> Witness {
        let (mut rows, reason) = match fault {
            Fault::NobodyWrote => (Vec::new(), Reason::NobodyWrote { read }),
            Fault::Missed(write) => {
                let missed = self.row(write);
                let same =
                    self.history.operations()[missed].process == self.history.operations()[read].process;
                let why = if same { Why::SameProcess } else { Why::Ended };
                (vec![missed], Reason::Missed { read, missed, why })
            }
            Fault::Replaced { old, by } => {
                let reason = Reason::Replaced { read, old: self.row(old), by: self.row(by) };
                (self.learned(by, old), reason)
            }
        };
        if !matches!(fault, Fault::NobodyWrote) {
            // The latest write of a value stands for the others.
            rows.extend(self.written(read).into_iter().filter_map(<[_]>::last).map(|write| self.row(*write)));
        }
        rows.push(read);
        tiny_sort::stable::sort(&mut rows);
        rows.dedup();
        Witness { rows, stuck: read, reasons: vec![reason], best: Order::default() }
    }

    fn row(&self, write: WriteId) -> Row {
        self.of_key.all[write].row
    }

    /// The possible writers of each value that a read returned.
    fn written(&self, read: Row) -> Vec<&[WriteId]> {
        let Some((end, value)) = returned(&self.history.operations()[read]) else { return Vec::new() };
        let values = side_by_side(value).into_iter();
        values.map(|value| self.of_key.writers(self.history, &value, end)).collect()
    }

    /// The chain of reads and writes through which the client of `by` learned of `old`.
    fn learned(&self, by: WriteId, old: WriteId) -> Vec<Row> {
        let (mut rows, mut knows) = (Vec::new(), by);
        // The number of writes bounds the chain, even if simultaneous operations read from each other in a cycle.
        for _ in 0..self.of_key.all.len() {
            let source = self.source(self.row(knows), old).filter(|_| knows != old);
            let Some((read, writer)) = source else { break };
            rows.extend([read, self.row(writer)]);
            knows = writer;
        }
        rows
    }

    /// Finds an earlier read by the client of `write` that returned `old` or a write that replaced it.
    /// Returns the read and the write that it read from.
    fn source(&self, write: Row, old: WriteId) -> Option<(Row, WriteId)> {
        let operations = self.history.operations();
        let session = |row: Row| self.sessions.of(operations[row].process);
        let mut earlier = (0..operations.len()).filter(|row| {
            let (read, written) = (&operations[*row], &operations[write]);
            read.request == Request::Read
                && read.key == written.key
                && session(*row) == session(write)
                && (read.called, *row) < (written.called, write)
        });
        let told = |read: Row| {
            let mut writers =
                self.written(read).into_iter().filter(|writers| writers.len() == 1).flatten().copied();
            let knows = |writer: &WriteId| *writer == old || self.of_key.all[*writer].replaces.has(old);
            writers.find(knows).map(|writer| (read, writer))
        };
        earlier.find_map(told)
    }
}
