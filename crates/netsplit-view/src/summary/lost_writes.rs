//! Acknowledged writes that are gone. One that a concurrent write has replaced is an ordinary overwrite.

use std::sync::Arc;

use netsplit_checkers::lost::{self, Fate};
use netsplit_sim::describe::Replicas;
use netsplit_sim::run::Run;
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
    let lost = Vec::from_iter(last.fates().into_iter().filter(|(_, fate)| matches!(fate, Fate::Lost { .. })));
    let names = (!lost.is_empty()).then(|| Account::of_run(run, Arc::default()))?;
    let mut sentences =
        lost.iter().take(LISTED).map(|(row, fate)| lost::sentence(&names, &last.history, *row, *fate) + ".");
    let title = say!(
        "{count, plural, one {# acknowledged write is} other {# acknowledged writes are}} lost",
        count = lost.len()
    );
    let finding = Finding::new("lost-writes", Status::Failed, &title, &sentences.next()?);
    Some(Finding { explanation: sentences.collect(), is_in_history: true, ..finding })
}
