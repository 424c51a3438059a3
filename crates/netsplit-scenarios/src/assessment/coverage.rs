//! The part of a run's history that can be checked. A long run evicts its older operations but keeps the very
//! first, and a verdict on those must not pass for one on the whole run.

use netsplit_checkers::history::History;
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::run::Run;

use crate::registry::judge;

/// The operations that are checked.
#[derive(Clone, Copy, Debug)]
pub struct Coverage<'a> {
    /// The operations, from the first of the run.
    pub rows: &'a [OpRow],
    /// The moment up to which they are complete.
    pub end: Moment,
    /// Whether that is before the cursor.
    pub is_partial: bool,
}

impl<'a> Coverage<'a> {
    /// The coverage at a run's cursor.
    pub fn of(run: &'a dyn Run) -> Self {
        let cursor = Moment { step: run.step(), time: run.now() };
        match run.early_history() {
            None => Self { rows: run.history(), end: cursor, is_partial: false },
            Some((end, rows)) if end.step < cursor.step => Self { rows, end, is_partial: true },
            Some((_, rows)) => {
                let rows = &rows[..rows.partition_point(|row| row.invoked.step <= cursor.step)];
                Self { rows, end: cursor, is_partial: false }
            }
        }
    }

    /// The same operations for the checkers.
    pub fn history(run: &dyn Run) -> Option<History> {
        judge::early_history(run).map(|(history, _)| history).or_else(|| judge::history(run, run.step()))
    }
}
