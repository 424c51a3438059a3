//! Following the cursor of a run.

use std::sync::Arc;

use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::judge;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::history::Account;
use netsplit_view::history::claims::Standing;

use super::fingerprint::HistoryFingerprint;
use super::judge::{Here, Judge, Searched};

/// What is known of a run's history up to its cursor.
#[derive(Default)]
pub struct Live {
    judge: Judge,
    here: Option<(Seen, Here)>,
    /// So many frames ago the history was taken in.
    waited: usize,
}

/// A history is taken in as a whole, which takes time in proportion to its length, and an hour of play has tens of
/// thousands of operations. So while a run plays, a frame goes by in between for each so many of them.
const PER_FRAME: usize = 400;

/// What the history up to the cursor was made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Seen {
    print: HistoryFingerprint,
    asked: usize,
    ended: usize,
}

impl Live {
    /// Asks about these claims, the headline first.
    pub fn ask(&mut self, asked: Vec<Consistency>) {
        self.judge.ask(asked);
    }

    /// What is asked about.
    pub fn asked(&self) -> &[Consistency] {
        self.judge.asked()
    }

    /// The history up to the cursor, once it was followed there.
    pub fn here(&self) -> Option<&Here> {
        self.here.as_ref().map(|(_, here)| here)
    }

    /// What its picture is made of.
    pub fn account(&self, run: &dyn Run) -> Option<Account> {
        self.here().map(|here| Account::of_run(run, Arc::clone(&here.history)))
    }

    /// What can be said of a claim at the cursor.
    pub fn standing(&self, run: &dyn Run, what: Consistency) -> Standing<'_> {
        match self.here() {
            Some(here) => self.judge.standing(what, here, &is_past(run.history(), run.step())),
            None => Standing::Nothing,
        }
    }

    /// Follows the cursor, and searches for as long as `goes_on`. Behind a run that `plays` on it may stay a little.
    pub fn follow(&mut self, run: &dyn Run, plays: bool, goes_on: &dyn Fn() -> bool) -> Searched {
        let known = self.here.as_ref().map_or(0, |(seen, _)| seen.asked);
        self.waited += 1;
        let moved = (!plays || self.waited > known / PER_FRAME) && self.come(run);
        let Some((_, here)) = &self.here else { return Searched::default() };
        let searched = self.judge.search(here, &is_past(run.history(), run.step()), goes_on);
        Searched { found: moved || searched.found, ..searched }
    }

    /// Takes in the history up to the cursor; says whether it is another.
    fn come(&mut self, run: &dyn Run) -> bool {
        self.waited = 0;
        let (rows, step) = (run.history(), run.step());
        let print = HistoryFingerprint::of(rows, step);
        let ended = rows.iter().filter(|row| row.returned_by(step).is_some()).count();
        let seen = Seen { print, asked: rows.len(), ended };
        if self.here.as_ref().is_some_and(|(before, _)| *before == seen) {
            return false;
        }
        // The old history goes first, so that the new one can use its memory.
        self.here = None;
        let history = judge::history(run, step).map(Arc::new);
        self.here =
            history.map(|history| (seen, Here { print, step, history, sessions: judge::sessions(run) }));
        true
    }
}

/// Whether a history as it was after some step is a past of these rows.
fn is_past(rows: &[OpRow], cursor: Step) -> impl Fn(Step, HistoryFingerprint) -> bool {
    move |step, print| step <= cursor && HistoryFingerprint::of(rows, step) == print
}
