//! What is wrong with a single read, by the checkers' definition. It looks only at recent operations, because it runs while
//! the stage is drawn.

use netsplit_checkers::history::Time;
use netsplit_checkers::measures::read_version::{ReadVersion, Write};
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

/// A read of a value that was written more operations ago than this is not marked.
const LOOKED_BACK: usize = 2_000;
/// A read is compared with so many earlier operations on its key.
const COMPARED: usize = 32;

/// The operations on the key of a read that were invoked by this time, the latest first.
fn recent<'run>(
    run: &'run dyn Run,
    read: &OpRow,
    by: SimTime,
) -> impl Iterator<Item = &'run OpRow> + Clone + use<'run> {
    let (key, earlier) =
        (read.operation.key, &run.history()[..run.history().partition_point(|row| row.invoked.time <= by)]);
    earlier.iter().rev().take(LOOKED_BACK).filter(move |row| row.operation.key == key)
}

/// The latest write that had replaced the version that a read has returned.
pub fn missed_write<'run>(run: &'run dyn Run, read: &OpRow) -> Option<&'run OpRow> {
    let (end, outcome) = read.returned_by(run.step()).filter(|_| read.operation.is_read())?;
    let is_empty = match &outcome {
        Outcome::Ok(value) => *value == Value::Absent,
        Outcome::Many(siblings) => siblings.is_empty(),
        Outcome::Fail | Outcome::Info => return None,
    };
    let of_key = recent(run, read, end.time);
    let is_returned = |row: &&OpRow| match (&outcome, row.operation.value) {
        (Outcome::Many(all), Value::Number(number)) => all.contains(&number),
        (seen, written) => *seen == Outcome::Ok(written),
    };
    let sources = of_key.clone().filter(is_returned).filter_map(|row| write(run, row));
    let version = ReadVersion::of(sources, is_empty, Time(end.time.0))?;
    let replaces = |write| version.is_replaced_by(write, Time(read.invoked.time.0));
    of_key.into_iter().find(|row| write(run, row).is_some_and(replaces))
}

/// Whether a read has returned an older value than one that had ended before it. The newer write need not have been
/// acknowledged, so such a read need not be stale.
pub fn goes_back(run: &dyn Run, read: &OpRow) -> bool {
    let of_key = recent(run, read, read.returned_by(run.step()).map_or(run.now(), |(end, _)| end.time));
    let is_earlier = |row: &&OpRow| row.returned_by(read.invoked.step).is_some();
    // The only write of the value that a read has returned, or else no write if it has found nothing.
    let source = |row: &OpRow| {
        let (_, Outcome::Ok(value)) = row.returned_by(run.step()).filter(|_| row.operation.is_read())? else {
            return None;
        };
        let mut writes = of_key.clone().filter(|it| !it.operation.is_read() && it.operation.value == value);
        match (writes.next(), writes.next()) {
            (write, None) if write.is_some() != (value == Value::Absent) => Some(write),
            _ => None,
        }
    };
    let Some(own) = source(read) else { return false };
    let is_newer = |newer: &OpRow| {
        own.is_none_or(|own| matches!(own.returned_by(newer.invoked.step), Some((_, Outcome::Ok(_)))))
    };
    of_key.clone().filter(is_earlier).take(COMPARED).filter_map(source).flatten().any(is_newer)
}

/// `None` for any other operation, and for a write that has been refused.
fn write(run: &dyn Run, row: &OpRow) -> Option<Write> {
    matches!(row.operation.function, Function::Write | Function::Cas).then_some(())?;
    let acknowledged = match row.returned_by(run.step()) {
        Some((_, Outcome::Fail)) => return None,
        Some((at, Outcome::Ok(_) | Outcome::Many(_))) => Some(Time(at.time.0)),
        Some((_, Outcome::Info)) | None => None,
    };
    Some(Write { called: Time(row.invoked.time.0), acknowledged })
}
