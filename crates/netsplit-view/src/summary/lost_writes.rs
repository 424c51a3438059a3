//! Acknowledged writes that are gone. One that a concurrent write has replaced is an ordinary overwrite.

use std::sync::Arc;

use netsplit_checkers::history::{History, Operation, Row};
use netsplit_checkers::lost::{self, WriteFate};
use netsplit_scenarios::assessment::{Coverage, Doubt, Writes};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::Replicas;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Finding, Status};
use crate::history::Account;

/// Further lost writes are only counted.
const LISTED: usize = 10;

pub(super) fn finding(run: &dyn Run, replicas: &Replicas) -> Option<Finding> {
    let writes = Writes::among(run, usize::MAX, replicas);
    let lost = Vec::from_iter(writes.lost());
    if lost.is_empty() {
        let why = match writes.doubt? {
            Doubt::HistoryTooLong => say!("the history is too long to keep"),
            Doubt::CannotRestart => say!("a crashed server cannot be restarted"),
            Doubt::Stranded => say!("one is only on the disk of a crashed server"),
        };
        return Some(Finding::new("lost-writes", Status::NotChecked, say!("No write is lost"), why));
    }
    let rows = Coverage::of(run).rows;
    let names = Account::of_run(run, Arc::default());
    let operation = |row: Row| judge::operation(&rows[row], run.step());
    let mut sentences = lost.iter().take(LISTED).map(|(row, fate)| sentence(&names, &operation, *row, *fate));
    let title = say!(
        "{count, plural, one {# acknowledged write is} other {# acknowledged writes are}} lost",
        count = lost.len()
    );
    let finding = Finding::new("lost-writes", Status::Failed, &title, &sentences.next()?);
    Some(Finding {
        explanation: sentences.collect(),
        is_in_history: true,
        subject: Some(Subject::LostWrite),
        ..finding
    })
}

/// Describes a loss from the one or two operations that it names, since converting the whole history takes too long.
fn sentence(names: &Account, operation: &dyn Fn(Row) -> Operation, row: Row, mut fate: WriteFate) -> String {
    let (mut operations, mut own) = (vec![operation(row)], 0);
    if let WriteFate::Lost { stands: Some(other) } | WriteFate::LostBefore { next: other } = &mut fate {
        // A history is in the order of its calls.
        own = usize::from(*other < row);
        operations.insert(1 - own, operation(*other));
        *other = 1 - own;
    }
    let history = History::new(operations).expect("a part of a history is a history");
    lost::sentence(names, &history, own, fate) + "."
}
