//! Acknowledged writes that are gone. One that a concurrent write has replaced is an ordinary overwrite.

use std::sync::Arc;

use netsplit_checkers::history::{History, Operation, Row};
use netsplit_checkers::lost::{self, Fate};
use netsplit_scenarios::registry::judge;
use netsplit_sim::describe::Replicas;
use netsplit_sim::run::{Run, Status as ServerStatus};
use netsplit_words::say;

use super::{Finding, Status};
use crate::history::Account;
use crate::history::coverage::Coverage;
use crate::history::last_writes::LastWrites;

/// Further lost writes are only counted.
const LISTED: usize = 10;

pub(super) fn finding(run: &dyn Run, replicas: &Replicas) -> Option<Finding> {
    if replicas.is_empty() {
        return None;
    }
    let Coverage { rows, is_partial, .. } = Coverage::of(run);
    if is_partial {
        let why = say!("the history is too long to keep");
        return Some(Finding::new("lost-writes", Status::NotChecked, say!("No write is lost"), why));
    }
    let last = LastWrites::of(rows, run.step(), replicas);
    let lost = Vec::from_iter(last.gone().filter(|(_, fate)| fate.is_loss()));
    let crashed = run.topology().servers().filter(|id| run.status(*id) == ServerStatus::Crashed).count();
    // Only running servers are compared, and a minority need not have had the write.
    if !lost.is_empty() && 2 * crashed > usize::from(run.topology().servers) {
        let why = say!("most servers are down, and their disks may have it");
        return Some(Finding::new("lost-writes", Status::NotChecked, say!("No write is lost"), why));
    }
    let names = (!lost.is_empty()).then(|| Account::of_run(run, Arc::default()))?;
    let operation = |row: Row| judge::operation(&rows[row], run.step());
    let mut sentences = lost.iter().take(LISTED).map(|(row, fate)| sentence(&names, &operation, *row, *fate));
    let title = say!(
        "{count, plural, one {# acknowledged write is} other {# acknowledged writes are}} lost",
        count = lost.len()
    );
    let finding = Finding::new("lost-writes", Status::Failed, &title, &sentences.next()?);
    Some(Finding { explanation: sentences.collect(), is_in_history: true, ..finding })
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
