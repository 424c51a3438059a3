//! Claims about a client history: the verdict as shown on the stage, and whether replicas agree.

use netsplit_checkers::history::{Outcome, Row, Time};
use netsplit_checkers::verdict::{Consistency, Reason, Verdict, Witness};
use netsplit_checkers::words::{self, Names};
use netsplit_scenarios::registry::judge;
use netsplit_sim::history::Moment;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::{say, told};

use super::account::Account;
use super::coverage::Coverage;
use super::losses::Losses;
use crate::format;
use crate::text::verdict::{Chip, Mood};

/// The status of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing<'a> {
    /// No operation has received a response.
    Nothing,
    /// The search is still running.
    Checking,
    /// The result of the search.
    Known(&'a Verdict),
}

/// The stage's claims about a run's history: the verdict, whether replicas agree, and lost writes. Once the
/// walls are gone and replicas agree again, the first two are combined, because agreement does not undo what
/// clients observed.
pub fn claims(run: &dyn Run, account: &Account, what: Consistency, standing: Standing<'_>) -> Vec<Chip> {
    let replicas = replicas(run);
    let losses = Losses::of(run, account).and_then(|losses| losses.chip(account));
    if let Standing::Known(Verdict::Violation(witness)) = standing
        && replicas.as_ref().is_some_and(|replicas| replicas.mood == Mood::Good)
        && is_healed(run)
    {
        return [healed(account, what, witness)].into_iter().chain(losses).collect();
    }
    [Coverage::of(run).verdict(account, what, standing)].into_iter().chain(replicas).chain(losses).collect()
}

/// The claims for a long history without a violation, given the counts of answered and unanswered operations.
#[deprecated(note = "the page and the terminal show the summary of a run instead")]
pub fn claims_without_violation(run: &dyn Run, what: Consistency, counts: (usize, usize)) -> Vec<Chip> {
    [plain(Mood::Good, &words::none_so_far(what, counts))].into_iter().chain(replicas(run)).collect()
}

/// The verdict.
pub fn verdict(account: &Account, what: Consistency, standing: Standing<'_>) -> Chip {
    match standing {
        Standing::Nothing => plain(Mood::Waiting, told(words::NOTHING)),
        Standing::Checking => plain(Mood::Waiting, &words::checking(account, account.until)),
        Standing::Known(Verdict::Violation(witness)) => {
            let text = broken(what, witness, account.time(since(account, witness.stuck)));
            Chip { text, ..violation(account, witness) }
        }
        Standing::Known(known) => {
            let mood = if matches!(known, Verdict::Ok(_)) { Mood::Good } else { Mood::Waiting };
            plain(mood, &words::verdict(account, what, &account.history, known))
        }
    }
}

fn plain(mood: Mood, text: &str) -> Chip {
    let meaning = say!("What the clients saw up to this moment. The History tab shows the details.");
    Chip { mood, text: format::capital(text), moment: None, meaning: meaning.to_owned(), history: true }
}

/// Describes what is violated and since when. A read that violates regularity is wrong on its own, so the
/// text says how.
fn broken(what: Consistency, witness: &Witness, time: String) -> String {
    match (what, witness.reasons.first()) {
        (Consistency::Regular(_), Some(Reason::Missed { .. })) => {
            say!("A read at {time} missed an acknowledged write", time)
        }
        (Consistency::Regular(_), Some(Reason::Replaced { .. })) => {
            say!("A read at {time} returned a value that had been replaced", time)
        }
        (Consistency::Regular(_), Some(Reason::NobodyWrote { .. })) => {
            say!("A read at {time} returned a value that was never written", time)
        }
        _ => say!("{not} since {time}", not = not(what), time),
    }
}

fn violation(account: &Account, witness: &Witness) -> Chip {
    let moment = account.moments.get(witness.stuck).map(|(invoked, returned)| returned.unwrap_or(*invoked));
    let why = witness.reasons.first().map(|reason| words::reason(account, &account.history, reason));
    Chip {
        mood: Mood::Bad,
        text: String::new(),
        moment,
        meaning: why.map_or_else(String::new, |why| why + "."),
        history: true,
    }
}

/// The time of the response that cannot be explained.
pub fn since(account: &Account, stuck: Row) -> Time {
    let operation = account.operations().get(stuck);
    let returned = operation.and_then(|operation| operation.returned.as_ref()).map(|(at, _)| *at);
    returned.or(operation.map(|operation| operation.called)).unwrap_or_default()
}

/// `Not linearizable`.
pub fn not(what: Consistency) -> &'static str {
    match what {
        Consistency::Linearizable(_) => say!("Not linearizable"),
        Consistency::Regular(_) => say!("Not regular"),
        Consistency::Sequential(_) => say!("Not sequentially consistent"),
        Consistency::Causal => say!("Not causally consistent"),
        Consistency::ReadYourWrites => say!("Own writes not read"),
        Consistency::MonotonicReads => say!("Reads not monotonic"),
        Consistency::MonotonicWrites => say!("Writes not monotonic"),
        Consistency::WritesFollowReads => say!("Writes do not follow reads"),
    }
}

fn healed(account: &Account, what: Consistency, witness: &Witness) -> Chip {
    let what = match witness.reasons.first() {
        Some(Reason::Missed { .. }) => say!("stale read"),
        Some(Reason::NobodyWrote { .. }) => say!("read of a value never written"),
        Some(Reason::Replaced { .. }) => say!("read of a replaced value"),
        _ if is_read(account, witness.stuck) => say!("read"),
        _ => not(what),
    };
    let at = account.time(since(account, witness.stuck));
    let text = say!("Replicas agree again. The {what} at {at} is still a violation", what, at);
    Chip { text, ..violation(account, witness) }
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
