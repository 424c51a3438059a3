//! Findings about what clients saw: its consistency, and whether the replicas agree.

use netsplit_checkers::evidence::{Answers, Doubt, Evidence, Judgement};
use netsplit_checkers::history::{Outcome, Request, Row, Value};
use netsplit_checkers::verdict::{Consistency, Reason, Verdict, Why, Witness};
use netsplit_checkers::words::{self, Names};
use netsplit_scenarios::assessment::Coverage;
use netsplit_scenarios::registry::judge;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{Outcome as Ended, Value as Stored};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Finding, Status};
use crate::format;
use crate::history::Account;
use crate::history::claims::{self, Standing};
use crate::stage::stale_reads;

/// How far the check of a client history has got.
#[derive(Clone, Copy)]
pub struct HistoryCheck<'a> {
    /// The consistency model.
    pub what: Consistency,
    /// The operations that were searched, and the result. `None` if an incremental check has passed all of them.
    pub search: Option<(&'a Account, Standing<'a>)>,
    /// The result for the [stronger model](Self::stronger_model), if there is one.
    pub stronger: Option<Standing<'a>>,
}

impl HistoryCheck<'_> {
    /// A model that is checked as well, because people take the weaker one for it.
    pub fn stronger_model(what: Consistency) -> Option<Consistency> {
        if let Consistency::Regular(model) = what { Some(Consistency::Linearizable(model)) } else { None }
    }
}

/// Whether the history has the model's consistency.
pub(super) fn verdict(run: &dyn Run, HistoryCheck { what, search, stronger }: HistoryCheck<'_>) -> Finding {
    let Coverage { rows, end, is_partial } = Coverage::of(run);
    // During playback, the search of a long history lags behind the run.
    let rows = rows.iter().take(search.map_or(usize::MAX, |(account, _)| account.operations().len()));
    let ended = rows.filter(|row| row.returned_by(end.step).is_some());
    let answers = Answers::of(ended.map(|row| judge::operation(row, end.step)));
    let doubt = Judgement::unviolated(Evidence::History(answers)).doubt();
    let open =
        |status, detail: &str| Finding::new(what.name(), status, &format::capital(words::noun(what)), detail);
    let finding = match search {
        Some((account, Standing::Known(Verdict::Violation(witness)))) => {
            let finding = violation(account, what, witness);
            Finding { detail: own_stale_read(run, what).unwrap_or(finding.detail), ..finding }
        }
        _ if let Some(doubt) = doubt.filter(|_| !is_partial) => {
            // Before the first answer, a read is what the visitor has to wait for.
            open(Status::Untested, if answers.reads == 0 { Doubt::NoRead } else { doubt }.reason())
        }
        Some((account, Standing::Nothing | Standing::Checking)) => {
            open(Status::Pending, &words::checking(account, account.until))
        }
        Some((account, Standing::Known(unknown @ Verdict::Unknown(_)))) => {
            open(Status::NotChecked, &words::verdict(account, what, &account.history, unknown))
        }
        Some((account, _)) if is_partial => {
            let (count, time) = (format::grouped(account.operations().len() as u64), end.time);
            open(
                Status::NotChecked,
                &say!(
                    "no violation in the first {count} operations, up to {time}; later ones are not kept",
                    count,
                    time
                ),
            )
        }
        _ => Finding::new(
            what.name(),
            Status::Ok,
            say!("Consistent so far"),
            &satisfied(what, answers.answered),
        ),
    };
    let weaker = search.zip(stronger).filter(|_| finding.status == Status::Ok);
    let finding =
        weaker.and_then(|((account, _), stronger)| only_regular(account, what, stronger)).unwrap_or(finding);
    Finding { is_in_history: true, ..finding }
}

/// In a lab, the visitor's own stale read says more than an earlier automatic one.
fn own_stale_read(run: &dyn Run, what: Consistency) -> Option<String> {
    let forbids_it = matches!(what, Consistency::Linearizable(_) | Consistency::Regular(_));
    run.extension().pacing.filter(|_| forbids_it)?;
    let (read, missed) = stale_reads::latest_by_hand(run)?;
    let (Ended::Ok(Stored::Number(value)), Stored::Number(new)) =
        (read.returned_by(run.step())?.1, missed.operation.value)
    else {
        return None;
    };
    let values = [value, new].map(Stored::Number);
    let [value, new] = values.map(format::notation(values));
    Some(say!("{client} read {value} after {new} was written", client = read.client, value, new))
}

/// A regular history that is not linearizable, unless that is merely because a read returned siblings.
fn only_regular(account: &Account, what: Consistency, stronger: Standing<'_>) -> Option<Finding> {
    let Standing::Known(Verdict::Violation(witness)) = stronger else { return None };
    if let Some((_, Outcome::Ok(Some(Value::Many(_))))) = account.operations()[witness.stuck].returned {
        return None;
    }
    let mut finding = violation(account, HistoryCheck::stronger_model(what)?, witness);
    finding
        .explanation
        .push(say!("No read missed an acknowledged write, which is all that is promised.").to_owned());
    Some(Finding {
        status: Status::Degraded,
        title: say!("Regular, but not linearizable").to_owned(),
        ..finding
    })
}

fn satisfied(what: Consistency, answers: u64) -> String {
    let count = format::grouped(answers);
    match what {
        Consistency::Linearizable(_) => {
            say!("{count, plural, one {# answer is} other {# answers are}} linearizable", count)
        }
        Consistency::Regular(_) => say!("no read missed a completed write").to_owned(),
        _ => say!(
            "{model} holds for {count, plural, one {# answer} other {# answers}}",
            model = words::noun(what),
            count
        ),
    }
}

fn violation(account: &Account, what: Consistency, witness: &Witness) -> Finding {
    let since = say!(
        "{not} since {time}",
        not = claims::not(what),
        time = account.time(claims::since(account, witness.stuck))
    );
    let proof = words::proof(account, &account.history, witness)
        .into_iter()
        .chain(session_guarantee(account, witness));
    Finding {
        explanation: [since]
            .into_iter()
            .chain(proof)
            .map(|sentence| format::capital(&sentence) + ".")
            .collect(),
        moment: account.moments.get(witness.stuck).map(|(invoked, returned)| returned.unwrap_or(*invoked)),
        ..Finding::new(what.name(), Status::Failed, say!("Not consistent"), &culprit(account, witness))
    }
}

/// The session guarantee that a read breaks if it has missed an operation of its own client.
fn session_guarantee(account: &Account, witness: &Witness) -> Option<String> {
    let Reason::Missed { read, missed, .. } = witness.reasons.first()? else { return None };
    let [read, missed] = [read, missed].map(|row| &account.operations()[*row]);
    let guarantee = if missed.request == Request::Read {
        Consistency::MonotonicReads
    } else {
        Consistency::ReadYourWrites
    };
    let is_own = account
        .people
        .iter()
        .any(|it| it.processes.contains(&read.process) && it.processes.contains(&missed.process));
    is_own.then(|| say!("this also breaks {model}", model = words::noun(guarantee)))
}

/// The operation that cannot be explained, in a few words.
fn culprit(account: &Account, witness: &Witness) -> String {
    let read_by = |row: Row| match &account.operations()[row].returned {
        Some((_, Outcome::Ok(Some(value)))) => {
            Some((account.process(account.operations()[row].process), account.value(value)))
        }
        _ => None,
    };
    let Some((client, value)) = read_by(witness.stuck) else {
        return say!(
            "no order explains {operation}",
            operation = words::operation(account, &account.history, witness.stuck)
        );
    };
    match witness.reasons.first() {
        Some(Reason::NobodyWrote { .. }) => {
            say!("{client} read {value}, which no accepted write stored", client, value)
        }
        Some(Reason::Missed { read, missed, why: Why::Ended | Why::SameProcess | Why::Causally })
            if *read == witness.stuck =>
        {
            match (&account.operations()[*missed].request, read_by(*missed)) {
                (Request::Write(Value::Absent), _) => {
                    say!("{client} read {value} after it was deleted", client, value)
                }
                (Request::Write(new) | Request::Cas { new, .. }, _) => say!(
                    "{client} read {value} after {new} was written",
                    client,
                    value,
                    new = account.value(new)
                ),
                (_, Some((other, new))) => {
                    say!("{client} read {value} after {other} read {new}", client, value, other, new)
                }
                _ => say!("{client} read {value} and missed an update", client, value),
            }
        }
        Some(Reason::DeadEnd { after: Some(after), next, .. })
            if *next == witness.stuck
                && let Some((other, new)) = read_by(*after) =>
        {
            say!("{client} read {value}, but {other} read {new}", client, value, other, new)
        }
        _ => say!("no order explains that {client} read {value}", client, value),
    }
}

/// Whether the replicas agree, if the protocol shows what they hold. One that promises consistency hides a
/// lagging replica from its clients.
pub(super) fn replicas(
    run: &dyn Run,
    replicas: &Replicas,
    is_promised: impl Fn() -> bool,
) -> Option<Finding> {
    if replicas.is_empty() {
        return None;
    }
    let keys = judge::differing(replicas).len();
    let detail = say!("on {keys, plural, one {# key} other {# keys}}", keys);
    Some(match keys {
        0 => Finding::new("replicas", Status::Ok, say!("Replicas now agree"), ""),
        _ if run.next_at().is_none() && !run.simulator().has_queued_events() && !is_promised() => {
            Finding::new("replicas", Status::Degraded, say!("Replicas stay different"), &detail)
        }
        _ => Finding::new("replicas", Status::Pending, say!("Replicas differ"), &detail),
    })
}
