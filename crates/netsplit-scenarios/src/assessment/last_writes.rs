//! The few operations of a history that decide whether a write is lost. The checker compares all writes of a key in
//! pairs, which would take too long for a frame; but a write that ended before another began is superseded anyway.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::history::{History, Row};
use netsplit_checkers::lost::{self, Finals, WriteFate};
use netsplit_sim::collections::inserted;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;

use super::hidden_losses::hidden_losses;
use crate::registry::judge;

/// A history of this length is taken whole, so that a cause can also be traced through other keys.
const SHORT: usize = 200;

/// An excerpt of a run's history, for the keys on which the replicas agree and that lack one of their last writes.
pub(super) struct LastWrites {
    history: History,
    /// The position of each of its operations in the whole history.
    rows: Vec<Row>,
    finals: Finals,
    /// The losses that a later write has hidden, by their rows in the whole history.
    hidden: Vec<(Row, WriteFate)>,
}

/// What is known about one key, from its latest operations backwards.
#[derive(Default)]
struct Tail<'a> {
    held: &'a [i64],
    /// The invocation of its latest acknowledged write.
    latest: Option<SimTime>,
    /// The writes that this one does not supersede, and those whose value is held.
    writes: Vec<Row>,
    lacks_a_write: bool,
}

impl Tail<'_> {
    fn add(&mut self, position: Row, write: &OpRow, step: Step) {
        let stands = match write.operation.value {
            Value::Absent => self.held.is_empty(),
            Value::Number(number) => self.held.contains(&number),
        };
        let acknowledged =
            write.returned_by(step).filter(|(_, it)| matches!(it, Outcome::Ok(_))).map(|(at, _)| at.time);
        if stands || Some(acknowledged.unwrap_or(write.invoked.time)) >= self.latest {
            self.writes.push(position);
            self.lacks_a_write |= !stands && acknowledged.is_some();
        }
        self.latest = self.latest.or(acknowledged.and(Some(write.invoked.time)));
    }
}

impl LastWrites {
    pub(super) fn of(rows: &[OpRow], step: Step, replicas: &Replicas) -> Self {
        let mut tails: BTreeMap<_, _> = inserted(replicas.iter().filter_map(|(key, all)| {
            let held = all.values().next().filter(|first| all.values().all(|other| other == *first))?;
            Some((*key, Tail { held, ..Tail::default() }))
        }));
        for (position, row) in rows.iter().enumerate().rev() {
            if matches!(row.operation.function, Function::Write | Function::Cas)
                && let Some(tail) = tails.get_mut(&row.operation.key)
            {
                tail.add(position, row, step);
            }
        }
        tails.retain(|_, tail| tail.lacks_a_write);
        let mut kept = Vec::from_iter(tails.values().flat_map(|tail| &tail.writes).copied());
        if !kept.is_empty() && rows.len() <= SHORT {
            kept = (0..rows.len()).collect();
        } else {
            kept.extend(reads_of(&kept, rows, step));
            tiny_sort::stable::sort(&mut kept);
        }
        let operations = kept.iter().map(|position| judge::operation(&rows[*position], step)).collect();
        Self {
            history: History::new(operations).expect("a part of a history is a history"),
            rows: kept,
            finals: judge::finals(&inserted(tails.keys().map(|key| (*key, replicas[key].clone())))),
            hidden: hidden_losses(rows, step, replicas),
        }
    }

    /// The writes that are lost or have lost a tie, by their rows in the whole history.
    pub(super) fn gone(&self) -> impl Iterator<Item = (Row, WriteFate)> {
        let fates = lost::fates(&self.history, &self.finals, None);
        let mut gone = Vec::from_iter(fates.into_iter().filter_map(|(row, fate)| {
            let fate = match fate {
                WriteFate::LostATie { to } => WriteFate::LostATie { to: self.rows[to] },
                WriteFate::Lost { stands } => {
                    WriteFate::Lost { stands: stands.map(|other| self.rows[other]) }
                }
                WriteFate::Stands | WriteFate::Superseded { .. } | WriteFate::LostBefore { .. } => {
                    return None;
                }
            };
            Some((self.rows[row], fate))
        }));
        // The next write hides nothing while it is pending, so both checks may have found the same loss.
        let hidden =
            Vec::from_iter(self.hidden.iter().filter(|(row, _)| gone.iter().all(|(it, _)| it != row)));
        gone.extend(hidden);
        gone.into_iter()
    }
}

/// For each of these writes, the first read of it by each of their processes, and by any other. They show that a write
/// without an answer took effect, and which writes knew of it.
fn reads_of(writes: &[Row], rows: &[OpRow], step: Step) -> Vec<Row> {
    let writers: BTreeSet<_> = inserted(writes.iter().map(|write| rows[*write].process));
    let written: BTreeSet<_> =
        inserted(writes.iter().map(|it| (rows[*it].operation.key, rows[*it].operation.value)));
    let mut seen = BTreeSet::new();
    let mut is_first = |row: &OpRow| {
        let Some((_, Outcome::Ok(value))) = row.returned_by(step) else { return false };
        let read = (row.operation.key, value);
        written.contains(&read) && seen.insert((read, writers.get(&row.process)))
    };
    let later = writes.iter().copied().min().unwrap_or(rows.len())..rows.len();
    later.filter(|position| rows[*position].operation.is_read() && is_first(&rows[*position])).collect()
}
