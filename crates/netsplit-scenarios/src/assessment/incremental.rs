//! Updates the verdict on a long history incrementally during playback, in time and memory that do not grow
//! with the history.

use netsplit_checkers::linear::Incremental;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;

use super::ClientHistory;
use crate::registry::judge;

/// The incremental result for the operations that follow a fully checked history.
pub struct IncrementalCheck {
    /// `None` after a violation, which remains valid whatever follows.
    linearizable: Option<Incremental>,
    /// The row and invocation of the latest operation seen. A run without that operation has diverged.
    latest: (usize, Moment),
}

impl IncrementalCheck {
    /// Continues from this verdict on a prefix of the run; `None` if the verdict says nothing about what follows.
    pub fn after(what: Consistency, here: &ClientHistory, verdict: &Verdict, run: &dyn Run) -> Option<Self> {
        let linearizable = match (what, verdict) {
            (Consistency::Linearizable(model), Verdict::Ok(order)) => {
                Some(Incremental::after(model, &here.history, order)?)
            }
            _ if is_lasting(what, verdict) => None,
            _ => return None,
        };
        Self { linearizable, latest: latest(run)? }.follow(run)
    }

    /// Extends the check to the cursor; `None` if the whole history has to be rechecked.
    pub fn follow(self, run: &dyn Run) -> Option<Self> {
        let (rows, (row, invoked)) = (run.history(), self.latest);
        rows.get(row).filter(|row| row.invoked == invoked)?;
        let linearizable = match self.linearizable {
            Some(known) => Some(known.extend(rows.len(), |row| judge::operation(&rows[row], run.step()))?),
            None => None,
        };
        Some(Self { linearizable, latest: latest(run)? })
    }

    /// The numbers of operations with and without a response, if there is no violation among them.
    pub fn counts(&self) -> Option<(usize, usize)> {
        self.linearizable.as_ref().map(Incremental::counts)
    }
}

fn latest(run: &dyn Run) -> Option<(usize, Moment)> {
    run.history().iter().enumerate().next_back().map(|(place, row)| (place, row.invoked))
}

/// Returns whether this is a violation that no later operation can undo. Only these two claims are prefix-closed.
pub fn is_lasting(what: Consistency, verdict: &Verdict) -> bool {
    matches!(what, Consistency::Linearizable(_) | Consistency::Regular(_)) && verdict.witness().is_some()
}
