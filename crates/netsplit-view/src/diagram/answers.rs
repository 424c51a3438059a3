//! The clients' requests with their answers, one on each line.

use netsplit_sim::describe::{shown_key, shown_value};
use netsplit_sim::history::{Function, OpRow, Operation, Outcome, Value};
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::format;
use crate::stage::results;

/// The requests that have begun or ended after a time, each with the time of that.
pub(crate) fn since(run: &dyn Run, time: SimTime) -> Vec<(SimTime, String)> {
    let changed = |row: &OpRow| row.returned_by(run.step()).map_or(row.invoked, |(at, _)| at).time;
    let line = |row| (changed(row), format!("{} → {}", named_request(run, row), answer(run, row)));
    results::reported(run).filter(|row| changed(row) > time).map(line).collect()
}

/// An operation in a few letters. A write has its key unless a word alone says enough.
pub(crate) fn label(run: &dyn Run, operation: &Operation) -> String {
    let has_one_key = has_one_key(run);
    let value = shown_value(operation.value);
    match operation {
        read if read.is_read() && has_one_key => say!("read").to_owned(),
        other if !is_plain_write(other) => format::operation(other),
        _ if has_one_key && value.starts_with(char::is_alphabetic) => value,
        write => format!("{}={value}", shown_key(write.key)),
    }
}

pub(crate) fn has_one_key(run: &dyn Run) -> bool {
    match run.names() {
        Some(names) => names.keys.len() <= 1,
        None => run.history().iter().all(|row| row.operation.key == 0),
    }
}

/// An operation with its verb: `write A`.
pub(crate) fn request(run: &dyn Run, operation: &Operation) -> String {
    let what = label(run, operation);
    if is_plain_write(operation) { say!("write {content}", content = what) } else { what }
}

fn is_plain_write(operation: &Operation) -> bool {
    operation.function == Function::Write && !operation.is_delete()
}

fn named_request(run: &dyn Run, row: &OpRow) -> String {
    let what = request(run, &row.operation);
    match run.names().and_then(|names| names.clients.get(usize::from(row.client.index()))) {
        Some(client) => format!("{client}: {what}"),
        None => what,
    }
}

pub(crate) fn answer(run: &dyn Run, row: &OpRow) -> String {
    answer_by(run, row, run.step())
}

pub(crate) fn answer_by(run: &dyn Run, row: &OpRow, step: Step) -> String {
    match row.returned_by(step).map(|(_, outcome)| outcome) {
        Some(read)
            if run.names().is_none()
                && format::counts(run.history())
                && let Some(count) = format::returned(&row.operation, read.clone(), true) =>
        {
            count
        }
        None | Some(Outcome::Info) => say!("no answer").to_owned(),
        Some(Outcome::Fail) => say!("refused").to_owned(),
        Some(_) if !row.operation.is_read() => "OK".to_owned(),
        Some(Outcome::Ok(Value::Absent)) => say!("nothing").to_owned(),
        Some(Outcome::Ok(value)) => shown_value(value),
        Some(Outcome::Many(all)) => values(&all).unwrap_or_else(|| say!("nothing").to_owned()),
    }
}

/// Siblings side by side, or `None` without a value.
pub(crate) fn values(all: &[i64]) -> Option<String> {
    let shown = Vec::from_iter(all.iter().map(|value| shown_value(Value::Number(*value))));
    (!shown.is_empty()).then(|| shown.join(" | "))
}
