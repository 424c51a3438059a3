//! What a client has got, in words: `✗ write x=A: refused`.

use netsplit_scenarios::assessment::{fates, goes_back};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{Function, OpRow, Operation, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::client_group::ClientGroup;
use super::stale_reads;
use crate::format;
use crate::stage::layout::Layout;
use crate::stage::node_picture::{Answer, ClientPicture};

/// One line beside a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ResultLine {
    pub(crate) text: String,
    pub(crate) answer: Answer,
    /// Whether the user has sent it, among automatic requests.
    pub(crate) stands_out: bool,
}

/// How much a client tells.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::stage) enum Detail {
    /// This many operations, the latest first, one in each line.
    Operations(usize),
    /// The latest result in two short lines.
    Narrow,
    /// Its sign and its outcome: `✗ refused`.
    Brief,
    /// The same with the client's name, for a label that stands apart from it.
    Named,
    /// Its sign alone.
    Sign,
}

/// The lines of a client.
pub(in crate::stage) fn lines(
    run: &dyn Run,
    layout: &Layout,
    client: &ClientPicture,
    detail: Detail,
) -> Vec<ResultLine> {
    if client.operation.is_empty() {
        return Vec::new();
    }
    if let Some(group) = ClientGroup::of(run, layout, client.id) {
        let line = |text| ResultLine { text, answer: Answer::Idle, stands_out: false };
        return group.lines().into_iter().map(line).collect();
    }
    let rows = reported(run).rev().filter(|row| row.client == client.id);
    let line = |row: &OpRow| {
        let ((sign, result, answer), asked) = (words(run, row), asked(&row.operation));
        let texts = match detail {
            Detail::Operations(_) => vec![format!("{sign} {asked}: {result}")],
            Detail::Narrow => vec![format!("{sign} {asked}"), result],
            Detail::Brief => vec![format!("{sign} {result}")],
            Detail::Named => vec![format!("{sign} {}: {result}", client.name)],
            Detail::Sign => vec![sign.to_string()],
        };
        let stands_out = is_by_hand(run, row);
        texts.into_iter().map(move |text| ResultLine { text, answer, stands_out })
    };
    let shown = match detail {
        Detail::Operations(count @ 2..) => rows.take(count).collect(),
        _ => Vec::from_iter(main_result(run, client.id)),
    };
    shown.into_iter().flat_map(line).collect()
}

/// The request whose result stands beside a client if there is room for only one.
pub fn main_result(run: &dyn Run, client: NodeId) -> Option<&OpRow> {
    let rows = reported(run).rev().filter(|row| row.client == client);
    let by_hand = rows.clone().next().filter(|row| is_by_hand(run, row));
    by_hand.or_else(|| telling(run, rows))
}

/// The requests whose results are reported: all but those that have led to a sequence's typed logs.
pub fn reported(run: &dyn Run) -> impl DoubleEndedIterator<Item = &OpRow> + Clone {
    let (sequence, now) = (run.extension().sequence.as_deref(), run.now());
    let has_led_to_logs =
        move |row: &OpRow| sequence.is_some_and(|it| it.has_led_to_logs(row.invoked.time, now));
    run.history().iter().filter(move |row| !has_led_to_logs(row))
}

/// Whether the user has sent this request, among those of paced workloads.
pub(crate) fn is_by_hand(run: &dyn Run, row: &OpRow) -> bool {
    run.extension().pacing.is_some()
        && run.event(row.invoked.step).is_some_and(|event| matches!(event.kind, EventKind::Intervene { .. }))
}

/// The one of a client's requests, latest first, that says most. A client is nearly always waiting, so that is the
/// last one that has ended, unless a success is long past, or would hide an unusually long wait.
fn telling<'run>(run: &dyn Run, mut rows: impl Iterator<Item = &'run OpRow>) -> Option<&'run OpRow> {
    let latest = rows.next()?;
    // A sequence has written each request on purpose, and its time says nothing.
    if run.names().is_some() {
        return Some(latest);
    }
    let says_more = |before: &&OpRow| match before.returned_by(run.step()) {
        Some((_, Outcome::Fail | Outcome::Info)) => true,
        // The request of a client whose turn it is is what the stage shows.
        Some(_) if run.extension().pacing.is_some_and(|it| it.turn.is_some()) => false,
        Some((end, _)) => {
            let took = end.time.since(before.invoked.time);
            latest.invoked.time.since(end.time) < took && run.now().since(latest.invoked.time).0 / 2 < took.0
        }
        None => false,
    };
    rows.next().filter(|_| latest.returned_by(run.step()).is_none()).filter(says_more).or(Some(latest))
}

/// The sign and the words for an operation's result.
fn words(run: &dyn Run, row: &OpRow) -> (char, String, Answer) {
    let function = row.operation.function;
    match row.returned_by(run.step()).map(|(_, outcome)| outcome) {
        None => ('…', say!("waiting").to_owned(), Answer::Pending),
        Some(Outcome::Info) => ('?', say!("timed out").to_owned(), Answer::Unknown),
        Some(Outcome::Fail) if function == Function::Cas => {
            ('✗', say!("not set").to_owned(), Answer::Refused)
        }
        Some(Outcome::Fail) => ('✗', say!("refused").to_owned(), Answer::Refused),
        Some(Outcome::Ok(Value::Absent)) if stale_reads::is_stale(run, row) => {
            ('!', say!("stale, no value").to_owned(), Answer::Unknown)
        }
        Some(_) if is_gone(run, row) => ('!', say!("lost").to_owned(), Answer::Unknown),
        Some(outcome) => match format::returned(&row.operation, outcome, format::counts(run.history())) {
            Some(value) if stale_reads::is_stale(run, row) => {
                ('!', say!("stale {value}", value), Answer::Unknown)
            }
            Some(value) if goes_back(run, row) => ('!', say!("back to {value}", value), Answer::Unknown),
            Some(value) => ('✓', say!("got {value}", value), Answer::Done),
            None => ('✓', say!("done").to_owned(), Answer::Done),
        },
    }
}

/// Whether a write is lost or has lost a conflict. That takes a look at the whole history, which is short only in a lab
/// or a sequence.
fn is_gone(run: &dyn Run, write: &OpRow) -> bool {
    write.operation.overwrites()
        && (run.extension().pacing.is_some() || run.names().is_some())
        && fates(run, &|row| row.invoked == write.invoked).iter().any(|(_, fate)| fate.is_gone())
}

/// What the stage says of a request that was answered, but not as it should be: `read x: stale A`.
pub(in crate::stage) fn objection(run: &dyn Run, row: &OpRow) -> Option<String> {
    let is_answered = matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_) | Outcome::Many(_))));
    let (_, result, answer) = is_answered.then(|| words(run, row))?;
    (answer != Answer::Done).then(|| [&asked(&row.operation), ": ", &result].concat())
}

/// An operation with its verb: `write x=A`.
pub fn asked(operation: &Operation) -> String {
    let short = format::operation(operation);
    if operation.function == Function::Write && !operation.is_delete() {
        say!("write {assignment}", assignment = short)
    } else {
        short
    }
}
