//! The replacements of a run. Servers report them by value, and they are kept by the rows of their writes.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::copies::Replacement;
use crate::history::{Moment, OpRow, Operation, Value};
use crate::id::Step;

/// The replacements so far, shared between clones until one of them is modified.
#[derive(Clone, Debug, Default)]
pub(super) struct Replacements {
    /// In the order of their steps.
    pub(super) all: Rc<Vec<Replacement>>,
    /// The latest write of each value of each key.
    writes: Rc<BTreeMap<Written, Write>>,
}

/// A key with a value, in two thirds of the memory of that pair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Written {
    key: u32,
    is_delete: bool,
    number: i64,
}

impl Written {
    fn new(key: u32, value: Value) -> Self {
        match value {
            Value::Absent => Self { key, is_delete: true, number: 0 },
            Value::Number(number) => Self { key, is_delete: false, number },
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Write {
    row: u32,
    /// The row that has taken its place last, which at first is its own. Every replica reports a replacement, and only
    /// the first report is news.
    successor: u32,
}

impl Replacements {
    /// Records that a write was invoked.
    pub(super) fn add_write(&mut self, moment: Moment, row: u32, operation: Operation) {
        if let Some(earlier) = self.index(row, operation) {
            self.push(Replacement { moment, old: earlier.row, new: row });
        }
    }

    fn index(&mut self, row: u32, Operation { key, value, .. }: Operation) -> Option<Write> {
        Rc::make_mut(&mut self.writes).insert(Written::new(key, value), Write { row, successor: row })
    }

    fn push(&mut self, replacement: Replacement) {
        let all = Rc::make_mut(&mut self.all);
        // Doubling would take megabytes of a long run's budget for nothing.
        if all.len() == all.capacity() {
            all.reserve_exact(all.len() / 8 + 16);
        }
        all.push(replacement);
    }

    /// Records that a server has replaced a value. One that nobody has written, such as the initial one, is no news.
    pub(super) fn add_at_server(&mut self, moment: Moment, key: u32, [old, new]: [Value; 2]) {
        let Some(new) = self.row(key, new) else { return };
        if let Some(write) = Rc::make_mut(&mut self.writes).get_mut(&Written::new(key, old))
            && std::mem::replace(&mut write.successor, new) != new
        {
            let old = write.row;
            self.push(Replacement { moment, old, new });
        }
    }

    /// Records that a value would give way to another. A server may still replace it, which is news then.
    pub(super) fn add_rival(&mut self, moment: Moment, key: u32, [old, new]: [Value; 2]) {
        if let Some((old, new)) = self.row(key, old).zip(self.row(key, new))
            && self.all.last() != Some(&Replacement { moment, old, new })
        {
            self.push(Replacement { moment, old, new });
        }
    }

    fn row(&self, key: u32, value: Value) -> Option<u32> {
        self.writes.get(&Written::new(key, value)).map(|write| write.row)
    }

    /// Discards all that came after a step. `rows` is the history up to there.
    pub(super) fn truncate(&mut self, step: Step, rows: &[OpRow]) {
        Rc::make_mut(&mut self.all).retain(|replacement| replacement.moment.step <= step);
        self.writes = Rc::default();
        for (row, write) in (0..).zip(rows).filter(|(_, row)| row.operation.overwrites()) {
            self.index(row, write.operation);
        }
    }

    pub(super) fn bytes(&self) -> usize {
        // A tree whose keys arrive in ascending order is half empty.
        let index = 2 * self.writes.len() * size_of::<(Written, Write)>();
        self.all.capacity() * size_of::<Replacement>() + index
    }
}
