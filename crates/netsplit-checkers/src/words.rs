//! Verdicts as sentences, shared by the page and the terminal. They are worded as claims.

use netsplit_words::{grouped, say, told, word};

use crate::causal::left;
use crate::history::{History, Key, Operation, Outcome, Process, Request, Row, Time, Value};
use crate::model;
use crate::verdict::{Consistency, Reason, Spent, Stopped, Verdict, Why, Witness};

/// Display names, supplied by the producer of the history.
pub trait Names {
    /// A process, such as `c2`.
    fn process(&self, process: Process) -> String;
    /// A key, such as `x`.
    fn key(&self, key: Key) -> String;
    /// A moment, such as `1.9 s`.
    fn time(&self, time: Time) -> String;
    /// A value, such as `3`, or `nothing`.
    fn value(&self, value: &Value) -> String {
        model::show(value)
    }
}

/// The verdict in one line: "No linearizability violation so far: 7 answered, 1 unanswered (may or may not
/// have happened)", or a description of the violation.
pub fn verdict(names: &dyn Names, what: Consistency, history: &History, verdict: &Verdict) -> String {
    let noun = noun(what);
    match verdict {
        Verdict::Unknown(spent) => say!("unknown: {why}", why = stopped(names, history, spent)),
        Verdict::Violation(witness) => match witness.reasons.first() {
            Some(first) => {
                say!("{noun} violated: {why}", noun = begun(noun), why = reason(names, history, first))
            }
            None => say!("{noun} violated", noun = begun(noun)),
        },
        Verdict::Ok(_) => {
            let ((ended, open), refused) = (counts(history), refusals(what, history));
            unviolated(what, ended - refused, refused, open)
        }
    }
}

fn unviolated(what: Consistency, answered: usize, refused: usize, open: usize) -> String {
    if answered + refused == 0 {
        return told(NOTHING).to_owned();
    }
    let mut parts = vec![match what {
        Consistency::Regular(_) => {
            say!("No read has missed an acknowledged write so far: {answered} answered", answered)
        }
        _ => say!("No {noun} violation so far: {answered} answered", noun = noun(what), answered),
    }];
    parts.extend((refused > 0).then(|| say!("{count} refused", count = refused)));
    parts.extend((open > 0).then(|| say!("{open} unanswered (may or may not have happened)", open)));
    parts.join(", ")
}

/// The number of operations that were refused. A compare-and-set that found another value was answered.
pub fn refusals(what: Consistency, history: &History) -> usize {
    let lacks = |request: &Request| matches!(what, Consistency::Linearizable(model) | Consistency::Regular(model) | Consistency::Sequential(model) if !model.has(request));
    let failed = history.operations().iter().filter(|it| matches!(it.returned, Some((_, Outcome::Fail))));
    failed.filter(|it| !matches!(it.request, Request::Cas { .. }) || lacks(&it.request)).count()
}

fn stopped(names: &dyn Names, history: &History, spent: &Spent) -> String {
    let name = |row: Row| operation(names, history, row);
    match spent.stopped {
        Stopped::Budget => say!("search stopped after {steps} steps", steps = grouped(spent.steps)),
        Stopped::Repeated { read } => say!(
            "{operation} found a value that was written more than once, so it is unclear which write the \
             value came from",
            operation = name(read)
        ),
        Stopped::NoRegister { row } => say!(
            "{operation} is not a read, write or compare-and-set, and only those are checked",
            operation = name(row)
        ),
        Stopped::Circular => say!(
            "operations depend on each other in a cycle: they read values that could only be written after them"
        )
        .to_owned(),
    }
}

/// The message for a history without any responses.
pub const NOTHING: &str = word!("nothing to check yet");

/// The message shown while a search is in progress.
pub fn checking(names: &dyn Names, up_to: Time) -> String {
    say!("checking up to {time}", time = names.time(up_to))
}

/// The proof, with one sentence per reason.
pub fn proof(names: &dyn Names, history: &History, witness: &Witness) -> Vec<String> {
    witness.reasons.iter().map(|each| reason(names, history, each)).collect()
}

/// The claim as a noun: "linearizability".
pub fn noun(what: Consistency) -> &'static str {
    match what {
        Consistency::Linearizable(_) => say!("linearizability"),
        Consistency::Regular(_) => say!("regularity"),
        Consistency::Sequential(_) => say!("sequential consistency"),
        Consistency::Causal => say!("causal consistency"),
        Consistency::ReadYourWrites => say!("read-your-writes"),
        Consistency::MonotonicReads => say!("monotonic-reads"),
        Consistency::MonotonicWrites => say!("monotonic-writes"),
        Consistency::WritesFollowReads => say!("writes-follow-reads"),
    }
}

/// The numbers of answered operations (including failed ones) and unanswered operations.
pub fn counts(history: &History) -> (usize, usize) {
    let all = history.operations().len();
    let answered = history.operations().iter().filter(|operation| operation.is_answered()).count();
    (answered, all - answered)
}

/// One step of a proof as a sentence.
pub fn reason(names: &dyn Names, history: &History, reason: &Reason) -> String {
    match reason {
        Reason::NobodyWrote { read } if let Some(write) = failed_write_seen_by(history, *read) => say!(
            "{read}, though {write} is marked as failed",
            read = answered(names, history, *read),
            write = operation(names, history, write)
        ),
        Reason::NobodyWrote { read } => {
            let several = saw_several(history, *read);
            let read = answered(names, history, *read);
            match several {
                None => say!("{read}, which no client had written", read),
                Some(None) => say!("{read} as siblings, but a single copy holds only one value", read),
                Some(Some(number)) => {
                    let value = names.value(&Value::Number(number));
                    say!("{read}, but no client had written {value}", read, value)
                }
            }
        }
        Reason::Missed { read, missed, why } => say!(
            "{read}, though {missed}",
            read = answered(names, history, *read),
            missed = came_before(names, history, *missed, *why)
        ),
        Reason::Replaced { read, old, by } => say!(
            "{read}, though {by} had replaced the value from {old}",
            read = answered(names, history, *read),
            by = operation(names, history, *by),
            old = operation(names, history, *old)
        ),
        Reason::Precedes { first, then, why } => precedes(names, history, *first, *then, *why),
        Reason::DeadEnd { after, state, next } => {
            let state = state.show_by(&|value| names.value(value));
            let next = answered(names, history, *next);
            match after {
                None => say!("the initial state is {state}, but {next}", state, next),
                Some(row) => {
                    let after = with_answer(names, history, *row);
                    say!("after {after} the state is {state}, but {next}", after, state, next)
                }
            }
        }
    }
}

/// A failed write or compare-and-set whose value a read has returned, alone or as a sibling.
pub fn failed_write_seen_by(history: &History, read: Row) -> Option<Row> {
    let operations = history.operations();
    let Some((end, Outcome::Ok(Some(seen)))) = &operations.get(read)?.returned else { return None };
    let sibling = saw_several(history, read).flatten().map(Value::Number);
    let seen = sibling.as_ref().unwrap_or(seen);
    operations.iter().rposition(|it| {
        it.key == operations[read].key
            && it.called <= *end
            && matches!(it.returned, Some((_, Outcome::Fail)))
            && matches!(&it.request, Request::Write(new) | Request::Cas { new, .. } if new == seen)
    })
}

/// `Some` if a read returned several values. The inner option is the first of them that was never written.
fn saw_several(history: &History, read: Row) -> Option<Option<i64>> {
    let operations = history.operations();
    let Some((end, Outcome::Ok(Some(Value::Many(numbers))))) = &operations[read].returned else {
        return None;
    };
    let wrote = |operation: &Operation, number: i64| {
        operation.key == operations[read].key
            && operation.called <= *end
            && left(operation) == Some(&Value::Number(number))
    };
    let nobody = |number: &i64| !operations.iter().any(|operation| wrote(operation, *number));
    Some(numbers.iter().copied().find(nobody))
}

/// An operation as a noun phrase: "c1's write of 3 to x".
pub fn operation(names: &dyn Names, history: &History, row: Row) -> String {
    let operation = &history.operations()[row];
    let (process, asked) = (names.process(operation.process), asked(names, operation));
    say!("{process}'s {asked}", process, asked)
}

fn asked(names: &dyn Names, operation: &Operation) -> String {
    let key = names.key(operation.key);
    let value = |value: &Value| names.value(value);
    match &operation.request {
        Request::Read => say!("read of {key}", key),
        Request::Write(Value::Absent) => say!("delete of {key}", key),
        Request::Write(new) => say!("write of {value} to {key}", value = value(new), key),
        Request::Cas { expected, new } => {
            say!("change of {key} from {old} to {new}", key, old = value(expected), new = value(new))
        }
        Request::Append(text) => say!("append of \"{text}\" to {key}", text, key),
        Request::Add(number) => say!("addition of {number} to {key}", number, key),
        Request::Remove(number) => say!("removal of {number} from {key}", number, key),
        Request::Enqueue(new) => say!("enqueue of {value} to {key}", value = value(new), key),
        Request::Dequeue => say!("dequeue from {key}", key),
        Request::Acquire => say!("acquire of {key}", key),
        Request::Release => say!("release of {key}", key),
    }
}

/// An operation and its response as a main clause: "c2's read of x returned nothing at 1.9 s".
fn answered(names: &dyn Names, history: &History, row: Row) -> String {
    let subject = operation(names, history, row);
    match &history.operations()[row].returned {
        Some((end, Outcome::Ok(Some(value)))) => say!(
            "{subject} returned {value} at {time}",
            subject,
            value = names.value(value),
            time = names.time(*end)
        ),
        Some((end, Outcome::Ok(None))) => {
            say!("{subject} completed at {time}", subject, time = names.time(*end))
        }
        Some((end, Outcome::Fail)) => say!("{subject} failed at {time}", subject, time = names.time(*end)),
        Some((_, Outcome::Info)) | None => say!("{subject} was never answered", subject),
    }
}

/// An operation as a noun phrase that includes its result: "c1's read of x as 3".
fn with_answer(names: &dyn Names, history: &History, row: Row) -> String {
    let name = operation(names, history, row);
    match &history.operations()[row] {
        Operation { request: Request::Read, returned: Some((_, Outcome::Ok(Some(value)))), .. } => {
            say!("{name} as {value}", name, value = names.value(value))
        }
        _ => name,
    }
}

/// Why a read should have seen an operation.
fn came_before(names: &dyn Names, history: &History, missed: Row, why: Why) -> String {
    let ended = history.operations()[missed].returned.as_ref().map(|(end, _)| names.time(*end));
    let missed = with_answer(names, history, missed);
    match (why, ended) {
        (Why::Ended, Some(end)) => say!("{missed} had ended at {end}", missed, end),
        (Why::SameProcess, _) => say!("{missed} came before it in the same process", missed),
        _ => say!("{missed} must have come before it", missed),
    }
}

fn precedes(names: &dyn Names, history: &History, first: Row, then: Row, why: Why) -> String {
    let ended = history.operations()[first].returned.as_ref().map(|(end, _)| names.time(*end));
    let (before, after) = (with_answer(names, history, first), with_answer(names, history, then));
    match (why, ended) {
        (Why::Ended, Some(end)) => {
            say!("{before} had ended at {end}, before {after} started", before, end, after)
        }
        (Why::Ended, None) => say!("{before} had ended before {after} started", before, after),
        (Why::SameProcess, _) => say!("{before} came before {after} in the same process", before, after),
        (Why::ReadFrom, _) => say!("{after} saw {before}", after, before),
        (Why::ReplacedBy, _) => {
            say!("{before} came before {after}, which replaced the value it had returned", before, after)
        }
        (Why::Hidden { read }, _) => say!(
            "{before} came before {after}: {read} came after the first and returned the value of the \
             second",
            before,
            after,
            read = with_answer(names, history, read)
        ),
        (Why::Causally, _) => say!("{after} could have known about {before}", after, before),
    }
}

fn begun(sentence: &str) -> String {
    // Every sentence begins with an ASCII letter or a value, and Unicode's table would add 5 kB to every lab.
    let mut letters = sentence.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}
