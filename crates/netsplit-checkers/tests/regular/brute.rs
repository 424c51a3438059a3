//! A brute-force checker that tries every set of writes that a read may have seen or a writer may have known.

use std::collections::BTreeSet;

use netsplit_checkers::history::{Operation, Outcome, Request, Value};
use netsplit_checkers::session::Sessions;

type Rows = BTreeSet<usize>;

/// Whether each read of a single-value register returned the value of a write that had not been overwritten
/// before the read started.
pub(super) fn explainable_alone(history: &[Operation]) -> bool {
    reads(history).all(|(read, value)| {
        let before: Vec<usize> = writes(history).filter(|write| precedes(history, *write, read)).collect();
        let wrote =
            |write: &usize| written(&history[*write]) == Some(value) && in_time(history, *write, read);
        let stands = |write: usize| !before.iter().any(|later| precedes(history, write, *later));
        (*value == Value::Absent && before.is_empty()) || writes(history).filter(wrote).any(stands)
    })
}

/// Whether each read returned the survivors of some set of writes that includes all acknowledged ones, for
/// some choice of which of their own writes clients reported.
pub(super) fn explainable_beside(history: &[Operation], sessions: &Sessions) -> bool {
    let own: Vec<(usize, usize)> = writes(history)
        .flat_map(|then| earlier(history, sessions, then).map(move |first| (first, then)))
        .filter(|(first, _)| written(&history[*first]).is_some())
        .collect();
    reads(history).all(|(read, value)| {
        (0..1u32 << own.len()).any(|choice| {
            let told = own.iter().enumerate().filter(|(bit, _)| choice >> bit & 1 == 1);
            let known = known(history, sessions, &told.map(|(_, pair)| *pair).collect::<Vec<_>>());
            some_view(history, read, &numbers(value), &known)
        })
    })
}

/// Whether some set of writes leaves exactly these values.
fn some_view(history: &[Operation], read: usize, numbers: &BTreeSet<i64>, known: &[Rows]) -> bool {
    let (before, meanwhile): (Vec<usize>, Vec<usize>) = writes(history)
        .filter(|write| in_time(history, *write, read))
        .partition(|write| precedes(history, *write, read));
    (0..1u32 << meanwhile.len()).any(|choice| {
        let more = meanwhile.iter().enumerate().filter(|(bit, _)| choice >> bit & 1 == 1);
        let seen: Rows = before.iter().copied().chain(more.map(|(_, write)| *write)).collect();
        let left = seen.iter().filter(|write| !seen.iter().any(|other| known[*other].contains(write)));
        left.filter_map(|write| number(&history[*write])).collect::<BTreeSet<i64>>() == *numbers
    })
}

/// For each operation, the writes that it replaced: those that its client had read, and those that they had replaced.
fn known(history: &[Operation], sessions: &Sessions, told: &[(usize, usize)]) -> Vec<Rows> {
    let mut known = vec![Rows::new(); history.len()];
    loop {
        let before = known.clone();
        for then in writes(history) {
            let own = told.iter().filter(|(_, later)| *later == then).map(|(first, _)| *first);
            let read = earlier(history, sessions, then).flat_map(|read| sources(history, read));
            let direct: Rows = own.chain(read).collect();
            let through: Rows = direct.iter().flat_map(|write| before[*write].clone()).collect();
            known[then].extend(direct.into_iter().chain(through));
        }
        if known == before {
            return known;
        }
    }
}

/// The writes that a read returned.
fn sources(history: &[Operation], read: usize) -> Vec<usize> {
    let Some((_, value)) = reads(history).find(|(row, _)| *row == read) else { return Vec::new() };
    let numbers = numbers(value);
    let wrote = |write: &usize| {
        number(&history[*write]).is_some_and(|number| numbers.contains(&number))
            && in_time(history, *write, read)
    };
    writes(history).filter(wrote).collect()
}

/// The earlier operations of the same client.
fn earlier<'a>(
    history: &'a [Operation],
    sessions: &'a Sessions,
    then: usize,
) -> impl Iterator<Item = usize> + 'a {
    let client = |row: usize| sessions.of(history[row].process);
    (0..then).filter(move |row| client(*row) == client(then))
}

fn writes(history: &[Operation]) -> impl Iterator<Item = usize> + '_ {
    (0..history.len()).filter(|row| written(&history[*row]).is_some())
}

fn reads(history: &[Operation]) -> impl Iterator<Item = (usize, &Value)> {
    history.iter().enumerate().filter_map(|(row, operation)| {
        match (&operation.request, &operation.returned) {
            (Request::Read, Some((_, Outcome::Ok(Some(value))))) => Some((row, value)),
            _ => None,
        }
    })
}

fn written(operation: &Operation) -> Option<&Value> {
    match (&operation.request, &operation.returned) {
        (_, Some((_, Outcome::Fail))) => None,
        (Request::Write(value), _) => Some(value),
        _ => None,
    }
}

fn number(operation: &Operation) -> Option<i64> {
    match written(operation) {
        Some(Value::Number(number)) => Some(*number),
        _ => None,
    }
}

fn numbers(value: &Value) -> BTreeSet<i64> {
    match value {
        Value::Number(number) => BTreeSet::from([*number]),
        Value::Many(numbers) => numbers.iter().copied().collect(),
        _ => BTreeSet::new(),
    }
}

/// Whether a write had been called by the time a read ended.
fn in_time(history: &[Operation], write: usize, read: usize) -> bool {
    history[read].returned.as_ref().is_some_and(|(end, _)| history[write].called <= *end)
}

fn precedes(history: &[Operation], first: usize, then: usize) -> bool {
    let same = history[first].process == history[then].process && first < then;
    match &history[first].returned {
        Some((end, Outcome::Ok(_))) => *end < history[then].called || same,
        _ => false,
    }
}
