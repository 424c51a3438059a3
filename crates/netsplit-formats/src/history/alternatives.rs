//! Other ways to read a file, and what their verdicts mean for the one that is shown.
//!
//! The caller runs the searches, because the page must do so in slices.

use std::sync::Arc;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::history::{History, Outcome, Request};
use netsplit_checkers::model::Model;
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Reason, Verdict, Witness};
use netsplit_checkers::words::failed_write_seen_by;
use netsplit_words::say;

use super::bad::BadHistory;
use super::initial::Initial;

/// The histories that a file gives under the choices that the user has left open. The default has none, like a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Alternatives {
    pub(super) histories: Vec<(Change, Arc<History>)>,
    /// Why the times, which contradict the lines, give no history.
    pub(super) bad_times: Option<BadHistory>,
    /// The first line that was skipped although it resembles a row.
    pub(super) damaged_line: Option<usize>,
    pub(super) is_initial_open: bool,
    /// Whether somebody else has decided which operations count as failed.
    pub(super) is_of_file: bool,
}

/// How an alternative differs from the default reading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    NilIsEmpty,
    /// The times contradict the lines, and are believed.
    ByTimes,
    /// The lines decide between equal times.
    ByLines,
    /// The objects start with a value, which these options give.
    Initial(String),
}

/// A search whose result may qualify a verdict.
#[derive(Clone, Debug)]
pub struct CrossCheck {
    /// The claim to check.
    pub claim: Consistency,
    /// The history to check.
    pub history: Arc<History>,
    change: Change,
}

/// The verdict on a claim, in the light of the other readings.
#[derive(Clone, Debug)]
pub struct Conclusion {
    /// The verdict.
    pub judgement: Judgement,
    /// What other readings give, as sentences that name their options.
    pub hints: Vec<String>,
}

impl Alternatives {
    /// Applies the same change to every history.
    pub fn map(&mut self, change: impl Fn(&History) -> History) {
        for (_, history) in &mut self.histories {
            *history = Arc::new(change(history));
        }
    }

    /// The conclusion before any cross-check.
    pub fn conclusion(&self, judgement: Judgement, history: &History, verdict: &Verdict) -> Conclusion {
        if let Some(line) = self.damaged_line {
            let hint = say!(
                "Line {line} resembles an operation, but could not be read. Correct or remove it.",
                line
            );
            return Conclusion { judgement: Judgement::Inconclusive(Doubt::DamagedLine), hints: vec![hint] };
        }
        let Some(problem) = &self.bad_times else {
            let hint = hint_on_failed_write(history, verdict).filter(|_| self.is_of_file);
            return Conclusion { judgement, hints: Vec::from_iter(hint) };
        };
        let hint = say!(
            "In the order of its times, the file is not a history ({problem}). To ignore the times, use netsplit check --order lines.",
            problem
        );
        Conclusion { judgement: Judgement::Inconclusive(Doubt::TwoOrders), hints: vec![hint] }
    }

    /// The searches that could qualify a verdict on `history`.
    pub fn cross_checks(&self, claim: Consistency, history: &History, verdict: &Verdict) -> Vec<CrossCheck> {
        let matters = |change: &Change| match verdict {
            _ if self.damaged_line.is_some() => false,
            Verdict::Ok(_) => true,
            // The other changes only add constraints.
            Verdict::Violation(_) => *change == Change::ByTimes,
            Verdict::Unknown(_) => false,
        };
        let others = self.histories.iter().filter(|(change, _)| matters(change)).cloned();
        let witness = verdict.witness().filter(|_| self.is_initial_open);
        let initial = witness.and_then(|witness| with_initial(claim, history, witness));
        others.map(|(change, history)| CrossCheck { claim, history, change }).chain(initial).collect()
    }
}

/// Test clients often record a timeout as a failure.
fn hint_on_failed_write(history: &History, verdict: &Verdict) -> Option<String> {
    let Reason::NobodyWrote { read } = verdict.witness()?.reasons.first()? else { return None };
    failed_write_seen_by(history, *read).map(|_| {
        say!("A :fail says that the operation had no effect. If it timed out, record it as :info.").to_owned()
    })
}

/// Supposes that the objects started with the value that cannot be explained.
fn with_initial(claim: Consistency, history: &History, witness: &Witness) -> Option<CrossCheck> {
    let stuck = history.operations().get(witness.stuck)?;
    let ((Request::Cas { expected: value, .. }, _) | (_, Some((_, Outcome::Ok(Some(value)))))) =
        (&stuck.request, &stuck.returned)
    else {
        return None;
    };
    let initial = Initial(value.clone());
    let (model, options) = match claim.model().unwrap_or(Model::CasRegister) {
        // Without appends, the keys of a store are registers.
        Model::KeyValue => (Model::Register, format!("--model register --initial {initial}")),
        model => (model, format!("--initial {initial}")),
    };
    let claim = Consistency::named(claim.name(), model)?;
    let fits = initial.fits(model) && history.operations().iter().all(|it| model.has(&it.request));
    fits.then(|| CrossCheck {
        claim,
        history: Arc::new(initial.rename(model, history)),
        change: Change::Initial(options),
    })
}

impl Conclusion {
    /// Takes the result of a cross-check into account.
    pub fn add(&mut self, check: &CrossCheck, verdict: &Verdict) {
        let (hint, doubt) = match (&check.change, verdict) {
            (Change::ByTimes, _) => {
                return self.compare(Judgement::of_claim(
                    check.claim,
                    &check.history,
                    &Sessions::default(),
                    verdict,
                ));
            }
            (Change::Initial(options), Verdict::Ok(_)) => {
                return self.hints.push(say!("If that value was there from the start, there is no violation: use netsplit check {options}.", options));
            }
            (Change::Initial(_), _) | (_, Verdict::Ok(_)) => return,
            (Change::NilIsEmpty, Verdict::Violation(_)) => (
                say!(
                    "If nil means that a read found no value, there is a violation. Choose with netsplit check --nil empty or --nil unknown."
                ),
                Doubt::AmbiguousNil,
            ),
            (Change::NilIsEmpty, Verdict::Unknown(_)) => (
                say!(
                    "If nil means that a read found no value, there is no verdict. Choose with netsplit check --nil empty or --nil unknown."
                ),
                Doubt::AmbiguousNil,
            ),
            (Change::ByLines, Verdict::Violation(_)) => (
                say!(
                    "If rows with equal times happened in the order of their lines, there is a violation. Choose with netsplit check --order lines or --order times."
                ),
                Doubt::TwoOrders,
            ),
            (Change::ByLines, Verdict::Unknown(_)) => (
                say!(
                    "If rows with equal times happened in the order of their lines, there is no verdict. Choose with netsplit check --order lines or --order times."
                ),
                Doubt::TwoOrders,
            ),
        };
        self.hints.push(hint.to_owned());
        self.judgement = self.judgement.unless(true, doubt);
    }

    /// Withdraws the verdict unless the times give the same.
    fn compare(&mut self, by_times: Judgement) {
        if by_times.severity() == self.judgement.severity() {
            return;
        }
        let [lines, times] = [self.judgement, by_times].map(|judgement| match judgement {
            Judgement::Pass(_) => say!("no violation"),
            Judgement::Inconclusive(_) => say!("no verdict"),
            Judgement::Fail => say!("a violation"),
        });
        self.hints.push(say!("The lines give {lines}, and the times give {times}. Choose with netsplit check --order lines or --order times.", lines, times));
        self.judgement = Judgement::Inconclusive(Doubt::TwoOrders);
    }
}
