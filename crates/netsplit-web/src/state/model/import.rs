//! A history imported from a file: shown without a run, and checked here.

use std::sync::Arc;

use netsplit_checkers::evidence::Doubt;
use netsplit_checkers::history::{History, Time};
use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::alternatives::Conclusion;
use netsplit_formats::history::bad::BadHistory;
use netsplit_formats::history::{self, Band, Imported, Names};
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_sim::id::Step;
use netsplit_view::history::Account;
use netsplit_view::history::account::{Fault, FaultKind};
use netsplit_view::history::claims::Standing;
use netsplit_view::history::naming::Clock;

use super::ui::history_view::ViewportChange;
use crate::state::judging::conclusions::Conclusions;
use crate::state::judging::fingerprint::HistoryFingerprint;
use crate::state::judging::{HistoryToCheck, Judge, Searched};

/// A history from a file.
pub struct Import {
    /// The file name.
    pub name: String,
    /// The data from which its view model is built.
    pub account: Account,
    /// The model that it is checked against.
    pub model: Model,
    /// The visible time range.
    pub window: (Time, Time),
    /// Messages for the user about how the file was parsed.
    pub remarks: Vec<String>,
    imported: Imported,
    pub(super) judge: Judge,
    conclusions: Conclusions,
    here: HistoryToCheck,
}

/// Minimum length of the visible range.
const SHORTEST: u64 = 4;

impl Import {
    /// Reads a file.
    pub fn read(name: &str, text: &str) -> Result<Self, BadHistory> {
        let found = history::find(text)?;
        let remarks = found.remarks().into_iter().chain(found.remark_on_nil()).collect();
        let imported = found.imported;
        let history = Arc::new(imported.history.clone());
        let account = account(&imported, &history);
        let model = imported.model.unwrap_or(Model::Register);
        let mut judge = Judge::default();
        judge.ask(Consistency::of(model));
        let here = HistoryToCheck {
            print: print(&history),
            step: Step(0),
            clients: ClientHistory::of_file(history),
        };
        Ok(Self {
            name: name.to_owned(),
            window: whole(&account),
            model,
            account,
            remarks,
            imported,
            judge,
            conclusions: Conclusions::new(found.alternatives),
            here,
        })
    }

    /// The models that support all of its operations.
    pub fn models(&self) -> impl Iterator<Item = Model> {
        Model::EVERY.iter().copied().filter(|model| self.imported.fits(*model).is_ok())
    }

    /// The claims being checked, strongest first.
    pub fn asked(&self) -> &[Consistency] {
        self.judge.asked()
    }

    /// The current status of a claim. A verdict is held back until it has been cross-checked, and for good if it is in
    /// [doubt](Self::doubt).
    pub fn standing(&self, what: Consistency) -> Standing<'_> {
        match self.judge.standing(what, &self.here, &|_, print| print == self.here.print) {
            Standing::Known(_) if self.conclusion(what).is_none() => Standing::Checking,
            Standing::Known(_) if self.doubt(what).is_some() => Standing::Nothing,
            standing => standing,
        }
    }

    /// The verdict on a claim in the light of the file's other readings, once it is known.
    pub fn conclusion(&self, what: Consistency) -> Option<&Conclusion> {
        self.conclusions.of(what)
    }

    /// Why the file cannot decide a claim, however long the search.
    pub fn doubt(&self, what: Consistency) -> Option<Doubt> {
        if self.here.print.is_empty() {
            return Some(Doubt::NoneAnswered);
        }
        self.conclusion(what)?.judgement.doubt().filter(|doubt| *doubt != Doubt::Unfinished)
    }

    /// Searches while `goes_on` returns true, one claim after the other.
    pub fn search(&mut self, goes_on: &dyn Fn() -> bool) -> Searched {
        let print = self.here.print;
        let is_past = |_, other| other == print;
        let mut found = false;
        while let Some(&what) = self.asked().iter().find(|what| self.standing(**what) == Standing::Checking) {
            if let Standing::Known(verdict) = self.judge.standing(what, &self.here, &is_past) {
                self.conclusions.advance(what, &self.here.clients.history, verdict);
                found |= self.conclusion(what).is_some();
            } else {
                self.judge.search(&self.here, &is_past, &|| false);
            }
            if !goes_on() {
                return Searched { pending: true, found };
            }
        }
        Searched { pending: false, found }
    }

    /// Pans, zooms, or switches to another model.
    pub fn look(&mut self, look: ViewportChange) {
        let (from, to) = self.window;
        match look {
            ViewportChange::Whole => self.window = whole(&self.account),
            ViewportChange::Zoom(about, factor) => {
                let scaled = |part: u64| (part as f64 * factor) as u64;
                let from = about.0.saturating_sub(scaled(about.0.saturating_sub(from.0)));
                let to = about.0 + scaled(to.0.saturating_sub(about.0));
                self.window = self.within(from, to.max(from + SHORTEST) - from);
            }
            ViewportChange::Pan(by) => {
                self.window = self.within(from.0.saturating_add_signed(by), to.0 - from.0);
            }
            ViewportChange::Model(model) => {
                self.model = model;
                self.judge.ask(Consistency::of(model));
            }
        }
    }

    /// A range of this length that starts as close to `from` as the history's bounds allow.
    fn within(&self, from: u64, length: u64) -> (Time, Time) {
        let (first, last) = whole(&self.account);
        let length = length.min(last.0 - first.0);
        let from = from.clamp(first.0, last.0 - length);
        (Time(from), Time(from + length))
    }
}

/// There is nothing to check if no operation has a response.
fn print(history: &History) -> HistoryFingerprint {
    let (answered, _) = netsplit_checkers::words::counts(history);
    HistoryFingerprint::from(u64::from(answered > 0))
}

fn account(imported: &Imported, history: &Arc<History>) -> Account {
    let Names { keys, processes } = &imported.names;
    let faults = imported.bands.iter().map(fault).collect();
    Account::of_file(Arc::clone(history), keys, processes, clock(imported.clock), faults)
}

const fn clock(clock: history::Clock) -> Clock {
    match clock {
        history::Clock::Nanoseconds => Clock::Nanoseconds,
        history::Clock::Lines => Clock::Lines,
        history::Clock::Rows => Clock::Rows,
    }
}

fn fault(band: &Band) -> Fault {
    Fault { kind: FaultKind::Other, label: band.label.clone(), from: band.from, to: band.to }
}

/// The range from the first invocation to the last completion, with a small margin on both sides.
fn whole(account: &Account) -> (Time, Time) {
    let first = account.operations().iter().map(|operation| operation.called.0).min().unwrap_or(0);
    let room = (account.until.0 - first) / 50 + 1;
    (Time(first.saturating_sub(room)), Time((account.until.0 + room).max(first + SHORTEST)))
}
