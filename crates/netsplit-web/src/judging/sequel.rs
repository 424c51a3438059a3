//! The verdict on a long history, carried on while its run plays, in time and memory that do not grow with it.

use netsplit_checkers::linear::Incremental;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::judge;
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;

use super::found::lasts;
use super::judge::Here;

/// What is known of the operations after a history that was judged as a whole.
pub struct Sequel {
    /// `None` after a violation, which stays one whatever follows.
    linearizable: Option<Incremental>,
    /// The latest operation that was seen, by its row and its call: a run that lacks it has another past.
    latest: (usize, Moment),
}

impl Sequel {
    /// After this verdict on a past of the run; `None` if it says nothing about what follows.
    pub fn after(what: Consistency, here: &Here, verdict: &Verdict, run: &dyn Run) -> Option<Self> {
        let linearizable = match (what, verdict) {
            (Consistency::Linearizable(model), Verdict::Ok(order)) => {
                Some(Incremental::after(model, &here.history, order)?)
            }
            _ if lasts(what, verdict) => None,
            _ => return None,
        };
        Self { linearizable, latest: latest(run)? }.follow(run)
    }

    /// The same up to the cursor; `None` if the history has to be judged as a whole.
    pub fn follow(self, run: &dyn Run) -> Option<Self> {
        let (rows, (row, invoked)) = (run.history(), self.latest);
        rows.get(row).filter(|row| row.invoked == invoked)?;
        let linearizable = match self.linearizable {
            Some(known) => Some(known.extend(rows.len(), |row| judge::operation(&rows[row], run.step()))?),
            None => None,
        };
        Some(Self { linearizable, latest: latest(run)? })
    }

    /// How many operations were answered and how many were not, if there is no violation among them.
    pub fn counts(&self) -> Option<(usize, usize)> {
        self.linearizable.as_ref().map(Incremental::counts)
    }
}

fn latest(run: &dyn Run) -> Option<(usize, Moment)> {
    run.history().iter().enumerate().next_back().map(|(place, row)| (place, row.invoked))
}
