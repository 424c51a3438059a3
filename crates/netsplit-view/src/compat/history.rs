//! The verdicts on a client history as chips.

use std::sync::Arc;

use netsplit_checkers::history::{Outcome, Row};
use netsplit_checkers::search::{self, Budget};
use netsplit_checkers::verdict::{Consistency, Reason, Verdict, Witness};
use netsplit_checkers::words::{self, Names};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::judge;
use netsplit_sim::history::Moment;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::verdict::{Chip, Mood};
use crate::finding::{Finding, Status};
use crate::format;
use crate::history::Account;
use crate::history::claims::{Standing, finding, not, since};
use crate::history::coverage::Coverage;
use crate::history::losses::Losses;

/// The stage's claims about a run's history: the verdict, whether replicas agree, and lost writes. Once the
/// walls are gone and replicas agree again, the first two are combined, because agreement does not undo what
/// clients observed.
#[deprecated(note = "use `summary::Summary` and its findings")]
pub fn claims(run: &dyn Run, account: &Account, what: Consistency, standing: Standing<'_>) -> Vec<Chip> {
    let replicas = replicas(run);
    let losses = Losses::of(run, account).and_then(|losses| losses.chip(account));
    if let Standing::Known(known @ Verdict::Violation(witness)) = standing
        && replicas.as_ref().is_some_and(|replicas| replicas.mood == Mood::Good)
        && is_healed(run)
    {
        return [healed(account, what, known, witness)].into_iter().chain(losses).collect();
    }
    [Coverage::of(run).verdict(account, what, standing)].into_iter().chain(replicas).chain(losses).collect()
}

/// The claims for a long history without a violation, given the counts of answered and unanswered operations.
#[deprecated(note = "the page and the terminal show the summary of a run instead")]
pub fn claims_without_violation(run: &dyn Run, what: Consistency, counts: (usize, usize)) -> Vec<Chip> {
    [plain(Mood::Good, &words::none_so_far(what, counts))].into_iter().chain(replicas(run)).collect()
}

/// The verdict.
#[deprecated(note = "use `summary::Summary` and its findings")]
pub fn verdict(account: &Account, what: Consistency, standing: Standing<'_>) -> Chip {
    let Finding { status, title, detail, moment, .. } = finding(account, what, standing);
    match status {
        Status::Failed => {
            let meaning = if detail.is_empty() { detail } else { detail + "." };
            Chip { mood: Mood::Bad, text: title, moment, meaning, history: true }
        }
        Status::Ok => plain(Mood::Good, &title),
        _ => plain(Mood::Waiting, &title),
    }
}

impl Coverage<'_> {
    /// The verdict, which names the part that it covers unless that is the whole history. A violation in a part is
    /// a violation in the whole.
    #[deprecated(note = "use `summary::Summary` and its findings")]
    pub fn verdict(&self, account: &Account, what: Consistency, standing: Standing<'_>) -> Chip {
        let chip = verdict(account, what, standing);
        if !self.is_partial || chip.mood == Mood::Bad {
            return chip;
        }
        let meaning =
            say!("The history is too long to keep, so later operations are not checked.").to_owned();
        Chip { mood: Mood::Note, text: self.finding(account, what, standing).title, meaning, ..chip }
    }
}

/// Checks the first part of a history that is too long to keep, to completion. `None` for any other history.
#[deprecated(note = "the page and the terminal show the summary of a run instead")]
pub fn early_verdict(run: &dyn Run, scenario: &Scenario) -> Option<Chip> {
    let coverage = Coverage::of(run);
    let what = judge::shown_claim(scenario).filter(|_| coverage.is_partial)?;
    let account = Account::of_run(run, Arc::new(Coverage::history(run)?));
    let verdict = search::judge_with(what, &account.history, &judge::sessions(run), Budget::USUAL);
    Some(coverage.verdict(&account, what, Standing::Known(&verdict)))
}

fn plain(mood: Mood, text: &str) -> Chip {
    let meaning = say!("What the clients saw up to this moment. The History tab shows the details.");
    Chip { mood, text: format::capital(text), moment: None, meaning: meaning.to_owned(), history: true }
}

fn healed(account: &Account, claim: Consistency, known: &Verdict, witness: &Witness) -> Chip {
    let what = match witness.reasons.first() {
        Some(Reason::Missed { .. }) => say!("stale read"),
        Some(Reason::NobodyWrote { .. }) => say!("read of a value never written"),
        Some(Reason::Replaced { .. }) => say!("read of a replaced value"),
        _ if is_read(account, witness.stuck) => say!("read"),
        _ => not(claim),
    };
    let at = account.time(since(account, witness.stuck));
    let text = say!("Replicas agree again. The {what} at {at} is still a violation", what, at);
    Chip { text, ..verdict(account, claim, Standing::Known(known)) }
}

fn is_read(account: &Account, row: Row) -> bool {
    let returned = account.operations().get(row).and_then(|operation| operation.returned.as_ref());
    matches!(returned, Some((_, Outcome::Ok(Some(_)))))
}

/// Returns whether there was a wall and none is active now.
fn is_healed(run: &dyn Run) -> bool {
    let done = run.script().iter().take(run.applied());
    run.walls().is_empty() && done.into_iter().any(|line| matches!(line.what, Intervention::SetWall(..)))
}

/// Reports whether replicas agree, if the protocol exposes their contents.
fn replicas(run: &dyn Run) -> Option<Chip> {
    let replicas = run.replicas();
    if replicas.is_empty() {
        return None;
    }
    let differing = judge::differing(&replicas).len() as u64;
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let (mood, text) = match differing {
        0 => (Mood::Good, say!("Replicas now agree").to_owned()),
        _ => {
            let text = say!(
                "Replicas differ on {keys, plural, one {# key} other {# keys}}, {messages, plural, one {# \
                 message} other {# messages}} in flight",
                keys = format::grouped(differing),
                messages = format::grouped(flights.len() as u64)
            );
            (Mood::Waiting, text)
        }
    };
    let meaning = say!("Whether all servers that should hold a key have the same value for it.").to_owned();
    Some(Chip { mood, text, moment: None::<Moment>, meaning, history: false })
}

impl Losses {
    /// The claim shown on the stage; `None` if nothing was lost.
    fn chip(&self, account: &Account) -> Option<Chip> {
        let verb = match (self.count.lost_ties, self.count.lost) {
            (0, 0) => return None,
            (ties, 0) => say!(
                "{count, plural, one {# acknowledged write} other {# acknowledged writes}} lost a tie",
                count = format::grouped(ties)
            ),
            (_, lost) => say!(
                "{count, plural, one {# acknowledged write is} other {# acknowledged writes are}} lost",
                count = format::grouped(lost)
            ),
        };
        Some(Chip {
            mood: Mood::Bad,
            text: verb,
            moment: None,
            meaning: self.told(account).first().map_or_else(String::new, |told| format!("{told}.")),
            history: true,
        })
    }
}
