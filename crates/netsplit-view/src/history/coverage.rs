//! The part of a run's history that can be checked. A long run evicts its older operations but keeps the very
//! first, and a verdict on those must not pass for one on the whole run.

use netsplit_checkers::history::History;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_checkers::words;
use netsplit_scenarios::registry::judge;
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::Account;
use super::claims::{self, Standing};
use crate::finding::{Finding, Status};
use crate::format;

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

    /// The verdict, which names the part that it covers unless that is the whole history. A violation in a part is
    /// a violation in the whole.
    pub fn finding(&self, account: &Account, what: Consistency, standing: Standing<'_>) -> Finding {
        let whole = claims::finding(account, what, standing);
        if !self.is_partial || whole.status == Status::Failed {
            return whole;
        }
        let (count, time) = (format::grouped(self.rows.len() as u64), self.end.time);
        let title = match standing {
            Standing::Known(Verdict::Ok(_)) => say!(
                "No {noun} violation in the first {count} operations, up to {time}",
                noun = words::noun(what),
                count,
                time
            ),
            _ => say!(
                "{verdict} (the first {count} operations, up to {time})",
                verdict = whole.title,
                count,
                time
            ),
        };
        Finding { status: Status::NotChecked, title, ..whole }
    }
}
