//! Acknowledged writes that are gone. One that a concurrent write has replaced is an ordinary overwrite.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checkers::history::{History, Operation, Row};
use netsplit_checkers::lost::{self, Fate};
use netsplit_scenarios::registry::judge;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::Value;
use netsplit_sim::run::{Run, Status as ServerStatus};
use netsplit_words::say;

use super::{Finding, Status};
use crate::history::Account;
use crate::history::coverage::Coverage;
use crate::history::last_writes::LastWrites;
use crate::history::losses::stored;

/// Further lost writes are only counted.
const LISTED: usize = 10;

pub(super) fn finding(run: &dyn Run, replicas: &Replicas) -> Option<Finding> {
    if replicas.is_empty() {
        return None;
    }
    let unchecked =
        |why| Some(Finding::new("lost-writes", Status::NotChecked, say!("No write is lost"), why));
    let Coverage { rows, is_partial, .. } = Coverage::of(run);
    if is_partial {
        return unchecked(say!("the history is too long to keep"));
    }
    let last = LastWrites::of(rows, run.step(), replicas);
    let mut lost = Vec::from_iter(last.gone().filter(|(_, fate)| fate.is_loss()));
    if lost.is_empty() {
        return None;
    }
    let Some(returning) = returning(run) else {
        return unchecked(say!("a crashed server cannot be restarted"));
    };
    lost.retain(|(row, fate)| {
        let write = rows[*row].operation;
        let mut held = returning.get(&write.key).into_iter().flat_map(BTreeMap::values).flatten();
        matches!(fate, Fate::LostBefore { .. }) || !held.any(|number| Value::Number(*number) == write.value)
    });
    if lost.is_empty() {
        return unchecked(say!("one is only on the disk of a crashed server"));
    }
    let names = Account::of_run(run, Arc::default());
    let operation = |row: Row| judge::operation(&rows[row], run.step());
    let mut sentences = lost.iter().take(LISTED).map(|(row, fate)| sentence(&names, &operation, *row, *fate));
    let title = say!(
        "{count, plural, one {# acknowledged write is} other {# acknowledged writes are}} lost",
        count = lost.len()
    );
    let finding = Finding::new("lost-writes", Status::Failed, &title, &sentences.next()?);
    Some(Finding { explanation: sentences.collect(), is_in_history: true, ..finding })
}

/// The values that may return with the crashed servers. After a failover none do, since the new leader's values prevail.
fn returning(run: &dyn Run) -> Option<Replicas> {
    let is_crashed = |id| run.status(id) == ServerStatus::Crashed;
    let has_taken_over = |id| {
        let role = run.roles(id).last().filter(|_| !is_crashed(id));
        role.is_some_and(|(_, role)| run.facts().is_leader(*role))
    };
    let servers = || run.topology().servers();
    if servers().any(is_crashed) && !servers().any(has_taken_over) {
        stored(run).ok()
    } else {
        Some(Replicas::new())
    }
}

/// Describes a loss from the one or two operations that it names, since converting the whole history takes too long.
fn sentence(names: &Account, operation: &dyn Fn(Row) -> Operation, row: Row, mut fate: Fate) -> String {
    let (mut operations, mut own) = (vec![operation(row)], 0);
    if let Fate::Lost { stands: Some(other) } | Fate::LostBefore { next: other } = &mut fate {
        // A history is in the order of its calls.
        own = usize::from(*other < row);
        operations.insert(1 - own, operation(*other));
        *other = 1 - own;
    }
    let history = History::new(operations).expect("a part of a history is a history");
    lost::sentence(names, &history, own, fate) + "."
}
