//! Checks a run's history as the cursor moves.

use std::rc::Rc;
use std::sync::Arc;

use netsplit_checkers::verdict::Consistency;
use netsplit_parts::Missing;
use netsplit_scenarios::assessment::{ClientHistory, Coverage, IncrementalCheck};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::judge;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::history::Account;
use netsplit_view::history::claims::Standing;
use netsplit_view::summary::{HistoryCheck, Summary};

use super::fingerprint::HistoryFingerprint;
use super::judge::{HistoryToCheck, Judge, Searched};

/// The results known for a run's history up to its cursor.
#[derive(Default)]
pub struct LiveResults {
    judge: Judge,
    /// The arguments from which the claims were derived. Deriving them reads every parameter, or a script.
    asked_about: Option<(Rc<RunRecord>, bool)>,
    here: Option<(HistorySummary, HistoryToCheck)>,
    /// The number of frames since the history was last read.
    waited: usize,
    /// The incremental check that extends that history during playback.
    incremental: Option<IncrementalCheck>,
    /// Whether an incremental check was already attempted after that history. A retry would give the same result.
    has_tried: bool,
}

/// A history with at least this many operations is not rechecked from scratch after every response during playback.
const LONG: usize = 400;

/// Without an incremental check, the whole history is reread, which takes time proportional to its length.
/// During playback, reads are therefore spaced out by one frame per `PER_FRAME` operations.
const PER_FRAME: usize = 400;

/// A summary of the history up to the cursor, used to detect changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct HistorySummary {
    print: HistoryFingerprint,
    asked: usize,
    ended: usize,
    is_partial: bool,
}

impl LiveResults {
    /// Checks the claims of a record's summary, or `all` that apply to it.
    pub(crate) fn ask_about(&mut self, record: &Rc<RunRecord>, all: bool) {
        if !self
            .asked_about
            .as_ref()
            .is_some_and(|(known, was_all)| Rc::ptr_eq(known, record) && *was_all == all)
        {
            self.ask(claims(&record.scenario, all));
            self.asked_about = Some((Rc::clone(record), all));
        }
    }

    /// Sets the claims to check, the headline claim first.
    pub fn ask(&mut self, asked: Vec<Consistency>) {
        self.asked_about = None;
        self.incremental.take_if(|_| asked != self.judge.asked());
        self.judge.ask(asked);
    }

    /// The claims being checked.
    pub fn asked(&self) -> &[Consistency] {
        self.judge.asked()
    }

    /// The part that one of them needs, if it is not loaded.
    pub(crate) fn missing(&self) -> Option<Missing> {
        self.judge.missing()
    }

    /// The history that was last read. It extends to the cursor unless the run is playing.
    pub fn here(&self) -> Option<&HistoryToCheck> {
        self.here.as_ref().map(|(_, here)| here)
    }

    /// The input for the history's view model.
    pub fn account(&self, run: &dyn Run) -> Option<Account> {
        self.here().map(|here| Account::of_run(run, Arc::clone(&here.clients.history)))
    }

    /// The status of a claim at the cursor.
    pub fn standing(&self, run: &dyn Run, what: Consistency) -> Standing<'_> {
        match self.here() {
            Some(here) => self.judge.standing(what, here, &is_past(run)),
            None => Standing::Nothing,
        }
    }

    /// The run's summary, with the first claim being checked.
    pub fn summary(&self, run: &dyn Run, record: &RunRecord) -> Summary {
        let Some(&what) = self.asked().first() else { return Summary::with(run, record, None) };
        if self.incremental.as_ref().and_then(IncrementalCheck::counts).is_some() {
            return Summary::with(run, record, Some(HistoryCheck { what, search: None, stronger: None }));
        }
        let account = self.account(run);
        let stronger = HistoryCheck::stronger_model(what).map(|what| self.standing(run, what));
        let check =
            |account| HistoryCheck { what, search: Some((account, self.standing(run, what))), stronger };
        Summary::with(run, record, account.as_ref().map(check))
    }

    /// Follows the cursor, and searches while `goes_on` returns true. If `plays` is set, the result may lag
    /// slightly behind the run.
    pub fn follow(&mut self, run: &dyn Run, plays: bool, goes_on: &dyn Fn() -> bool) -> Searched {
        self.waited += 1;
        let before = self.incremental.as_ref().map(IncrementalCheck::counts);
        // Eviction renumbers the rows, which an incremental check cannot follow.
        let may_extend = plays && run.early_history().is_none();
        self.incremental =
            self.incremental.take().filter(|_| may_extend).and_then(|incremental| incremental.follow(run));
        if let Some(incremental) = &self.incremental {
            return Searched { pending: false, found: before != Some(incremental.counts()) };
        }
        let known = self.here.as_ref().map_or(0, |(seen, _)| seen.asked);
        // The verdict must not lag behind what it is said to cover.
        let is_partial = Coverage::of(run).is_partial;
        let is_outdated = self.here.as_ref().is_some_and(|(seen, _)| seen.is_partial != is_partial);
        let moved = (!plays || is_outdated || self.waited > known / PER_FRAME) && self.come(run);
        let Some((_, here)) = &self.here else { return Searched::default() };
        let searched = self.judge.search(here, &is_past(run), goes_on);
        if may_extend
            && !searched.pending
            && !self.has_tried
            && here.clients.history.operations().len() >= LONG
        {
            self.has_tried = true;
            self.incremental = self.begin_incremental(run, here);
        }
        Searched { found: moved || searched.found || before.is_some(), ..searched }
    }

    /// Requires a single claim: the history panel checks several, and needs the whole history.
    fn begin_incremental(&self, run: &dyn Run, here: &HistoryToCheck) -> Option<IncrementalCheck> {
        let &[what] = self.asked() else { return None };
        let Standing::Known(verdict) = self.standing(run, what) else { return None };
        IncrementalCheck::after(what, &here.clients, verdict, run)
    }

    /// Reads the part of the history that can be checked, and returns whether it changed.
    fn come(&mut self, run: &dyn Run) -> bool {
        (self.waited, self.has_tried) = (0, false);
        let coverage = Coverage::of(run);
        let (rows, step) = (coverage.rows, coverage.end.step);
        let print = HistoryFingerprint::of(rows, step);
        let ended = rows.iter().filter(|row| row.returned_by(step).is_some()).count();
        let seen = HistorySummary { print, asked: rows.len(), ended, is_partial: coverage.is_partial };
        if self.here.as_ref().is_some_and(|(before, _)| *before == seen) {
            return false;
        }
        // Drop the old history first, so that the new one can reuse its memory.
        self.here = None;
        self.here = ClientHistory::of(run).map(|clients| (seen, HistoryToCheck { print, step, clients }));
        true
    }
}

/// The claims to check for a run: those of its summary, and all others while the user is viewing them. A service
/// map makes none.
fn claims(scenario: &Scenario, all: bool) -> Vec<Consistency> {
    let shown = judge::shown_claim(scenario);
    let mut asked = Vec::from_iter(shown.into_iter().chain(shown.and_then(HistoryCheck::stronger_model)));
    if all && shown.is_some() {
        let mut others = judge::model(scenario).map(Consistency::of).unwrap_or_default();
        others.retain(|other| !asked.contains(other));
        asked.extend(others);
    }
    asked
}

/// Returns a test for whether the history after some step is a prefix of the one that is checked.
fn is_past(run: &dyn Run) -> impl Fn(Step, HistoryFingerprint) -> bool {
    let Coverage { rows, end, .. } = Coverage::of(run);
    move |step, print| step <= end.step && HistoryFingerprint::of(rows, step) == print
}
