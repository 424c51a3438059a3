//! Acknowledged writes that were lost before the next write to their key, which hides the loss from the final values.

use std::collections::BTreeMap;

use netsplit_checkers::history::Row;
use netsplit_checkers::lost::WriteFate;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{Moment, OpRow, Outcome, Value};
use netsplit_sim::id::Step;

/// The writes of one key so far, except for those that were refused.
#[derive(Default)]
struct KeyWrites {
    all: Vec<Row>,
    /// Those that no later write has followed yet.
    latest: Vec<Row>,
    /// Those that were missing, by their value, each with the write that found it so.
    missing: BTreeMap<Value, [Row; 2]>,
}

/// The hidden losses as known after `step`, when the servers hold `replicas`. They are ordered by key.
pub(super) fn hidden_losses(rows: &[OpRow], step: Step, replicas: &Replicas) -> Vec<(Row, WriteFate)> {
    if rows.iter().all(|row| row.replaces.is_none()) {
        return Vec::new();
    }
    let mut keys = BTreeMap::<u32, KeyWrites>::new();
    for (position, row) in rows.iter().enumerate() {
        let outcome = row.returned_by(step).map(|(_, outcome)| outcome);
        if row.operation.overwrites() && outcome != Some(Outcome::Fail) {
            keys.entry(row.operation.key).or_default().add(rows, position);
        } else if let (Some(Outcome::Ok(value)), Some(writes)) = (outcome, keys.get_mut(&row.operation.key)) {
            writes.reappears(value);
        }
    }
    let mut losses = Vec::new();
    for (key, mut writes) in keys {
        for number in replicas.get(&key).into_iter().flat_map(BTreeMap::values).flatten() {
            writes.reappears(Value::Number(*number));
        }
        losses.extend(writes.missing.into_values().map(|[row, next]| (row, WriteFate::LostBefore { next })));
    }
    losses
}

impl KeyWrites {
    fn add(&mut self, rows: &[OpRow], next: Row) {
        let OpRow { invoked, replaces, .. } = rows[next];
        if let Some(held) = replaces {
            self.reappears(held);
        }
        let Self { all, latest, missing } = self;
        latest.retain(|row| {
            let Some((_, outcome)) = rows[*row].returned_by(invoked.step) else { return true };
            let is_acknowledged = matches!(outcome, Outcome::Ok(_));
            if is_acknowledged && replaces.is_some_and(|held| is_older(rows, all, held, rows[*row].invoked)) {
                missing.insert(rows[*row].operation.value, [*row, next]);
            }
            false
        });
        all.push(next);
        latest.push(next);
    }

    /// A value that shows up again was only on its way, in a message. An empty key shows no particular write.
    fn reappears(&mut self, value: Value) {
        if value != Value::Absent {
            self.missing.remove(&value);
        }
    }
}

/// Whether a value is the initial one, or its last write had ended before this moment.
fn is_older(rows: &[OpRow], writes: &[Row], value: Value, than: Moment) -> bool {
    match writes.iter().map(|row| &rows[*row]).rfind(|write| write.operation.value == value) {
        Some(write) => matches!(write.returned, Some((end, Outcome::Ok(_))) if end.time < than.time),
        None => value == Value::Absent,
    }
}
