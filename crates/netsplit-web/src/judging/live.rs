//! Following the cursor of a run.

use std::sync::Arc;

use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::judge;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::history::Account;
use netsplit_view::history::claims::{self, Standing};
use netsplit_view::verdict::Chip;

use super::fingerprint::HistoryFingerprint;
use super::judge::{Here, Judge, Searched};
use super::sequel::Sequel;

/// What is known of a run's history up to its cursor.
#[derive(Default)]
pub struct Live {
    judge: Judge,
    here: Option<(Seen, Here)>,
    /// So many frames ago the history was taken in.
    waited: usize,
    /// What is known beyond that history, while the run plays on.
    sequel: Option<Sequel>,
    /// Whether a sequel was tried after that history: to try again would end the same way.
    has_tried: bool,
}

/// From so many operations on, a history is not judged anew with every answer while its run plays.
const LONG: usize = 400;

/// Where there is no sequel, a history is taken in as a whole, which takes time in proportion to its length. So while
/// a run plays, a frame goes by in between for each so many operations.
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
        self.sequel.take_if(|_| asked != self.judge.asked());
        self.judge.ask(asked);
    }

    /// What is asked about.
    pub fn asked(&self) -> &[Consistency] {
        self.judge.asked()
    }

    /// The history that was last taken in: up to the cursor, unless the run plays.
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

    /// What the stage claims: the first of what is asked about.
    pub fn claims(&self, run: &dyn Run) -> Vec<Chip> {
        let Some(&what) = self.asked().first() else { return Vec::new() };
        if let Some(counts) = self.sequel.as_ref().and_then(Sequel::counts) {
            return claims::claims_without_violation(run, what, counts);
        }
        let claims = |account| claims::claims(run, &account, what, self.standing(run, what));
        self.account(run).map(claims).unwrap_or_default()
    }

    /// Follows the cursor, and searches for as long as `goes_on`. Behind a run that `plays` on it may stay a little.
    pub fn follow(&mut self, run: &dyn Run, plays: bool, goes_on: &dyn Fn() -> bool) -> Searched {
        self.waited += 1;
        let before = self.sequel.as_ref().map(Sequel::counts);
        self.sequel = self.sequel.take().filter(|_| plays).and_then(|sequel| sequel.follow(run));
        if let Some(sequel) = &self.sequel {
            return Searched { pending: false, found: before != Some(sequel.counts()) };
        }
        let known = self.here.as_ref().map_or(0, |(seen, _)| seen.asked);
        let moved = (!plays || self.waited > known / PER_FRAME) && self.come(run);
        let Some((_, here)) = &self.here else { return Searched::default() };
        let searched = self.judge.search(here, &is_past(run.history(), run.step()), goes_on);
        if plays && !searched.pending && !self.has_tried && here.history.operations().len() >= LONG {
            self.has_tried = true;
            self.sequel = self.begin_sequel(run, here);
        }
        Searched { found: moved || searched.found || before.is_some(), ..searched }
    }

    /// Whoever looks at the history asks about more than one claim, and needs all of it.
    fn begin_sequel(&self, run: &dyn Run, here: &Here) -> Option<Sequel> {
        let &[what] = self.asked() else { return None };
        let Standing::Known(verdict) = self.standing(run, what) else { return None };
        Sequel::after(what, here, verdict, run)
    }

    /// Takes in the history up to the cursor; says whether it is another.
    fn come(&mut self, run: &dyn Run) -> bool {
        (self.waited, self.has_tried) = (0, false);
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
