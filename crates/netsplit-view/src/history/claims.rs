//! The verdict on one consistency claim about a client history.

use netsplit_checkers::evidence::Judgement;
use netsplit_checkers::history::{Row, Time};
use netsplit_checkers::verdict::{Consistency, Reason, Verdict, Witness};
use netsplit_checkers::words::{self, Names};
use netsplit_words::{say, told};

use super::account::Account;
use crate::finding::{Finding, Status};
use crate::format;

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

impl Standing<'_> {
    /// Whether it is good or bad.
    pub fn status(self) -> Status {
        match self {
            Self::Nothing => Status::Untested,
            Self::Checking => Status::Pending,
            Self::Known(Verdict::Ok(_)) => Status::Ok,
            Self::Known(Verdict::Violation(_)) => Status::Failed,
            Self::Known(Verdict::Unknown(_)) => Status::NotChecked,
        }
    }
}

/// The verdict on a whole history. The detail of a violation is its first reason.
pub fn finding(account: &Account, what: Consistency, standing: Standing<'_>) -> Finding {
    let (mut status, mut moment, mut why) = (standing.status(), None, None);
    let title = match standing {
        Standing::Nothing => format::capital(told(words::NOTHING)),
        Standing::Checking => format::capital(&words::checking(account, account.until)),
        Standing::Known(Verdict::Violation(witness)) => {
            moment =
                account.moments.get(witness.stuck).map(|(invoked, returned)| returned.unwrap_or(*invoked));
            why = witness.reasons.first().map(|reason| words::reason(account, &account.history, reason));
            broken(what, witness, account.time(since(account, witness.stuck)))
        }
        Standing::Known(known @ Verdict::Ok(_))
            if let Some(doubt) = Judgement::of_history(&account.history, known).doubt() =>
        {
            status = Status::Untested;
            format::capital(doubt.reason())
        }
        Standing::Known(known) => format::capital(&words::verdict(account, what, &account.history, known)),
    };
    let finding = Finding::new(what.name(), status, &title, &why.unwrap_or_default());
    Finding { moment, is_in_history: true, ..finding }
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
            say!("A read at {time} returned a value that no accepted write stored", time)
        }
        _ => say!("{not} since {time}", not = not(what), time),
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
