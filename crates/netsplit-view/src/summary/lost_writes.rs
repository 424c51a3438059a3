//! The finding on lost writes. One that has only lost a conflict is no failure.

use std::sync::Arc;

use netsplit_scenarios::assessment::{Doubt, Writes};
use netsplit_scenarios::subject::Subject;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Finding, Status};
use crate::history::{Account, losses};

/// Further lost writes are only counted.
const LISTED: usize = 10;

pub(super) fn finding(run: &dyn Run) -> Option<Finding> {
    let writes = Writes::of(run);
    let lost = Vec::from_iter(writes.lost());
    if lost.is_empty() {
        let why = match writes.doubt()? {
            Doubt::HistoryTooLong => say!("the history is too long to keep"),
            Doubt::Stranded => say!("one is only on the disk of a crashed server"),
        };
        return Some(Finding::new("lost-writes", Status::NotChecked, say!("No write is lost"), why));
    }
    let names = Account::of_run(run, Arc::default());
    let mut sentences =
        lost.iter().take(LISTED).map(|(row, fate)| losses::sentence(run, &names, *row, *fate) + ".");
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
