//! Small single-key histories of a store that keeps siblings, some with corrupted responses.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::session::{Session, Sessions};
use proptest::prelude::{Strategy, prop_oneof};
use proptest::{collection, option, sample};

/// An operation whose result is not yet determined.
#[derive(Clone, Debug)]
pub(super) struct Sketch {
    client: u32,
    writes: bool,
    /// Three delays: since the client's previous operation, until this one takes effect, and until it ends.
    steps: (u64, u64, u64),
    ending: Ending,
    /// The values that a corrupted read returns, as a bit mask.
    lie: Option<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Ending {
    Ok,
    Fail,
    Info,
    Pending,
}

/// Up to `operations` operations by three clients.
pub(super) fn sketches(operations: usize) -> impl Strategy<Value = Vec<Sketch>> {
    let ending = prop_oneof![
        12 => sample::select(vec![Ending::Ok]),
        3 => sample::select(vec![Ending::Fail, Ending::Info, Ending::Pending]),
    ];
    let sketch = (
        0..3u32,
        sample::select(vec![true, false]),
        (0..3u64, 0..5u64, 0..5u64),
        ending,
        option::weighted(0.3, 0..32u8),
    );
    let sketch =
        sketch.prop_map(|(client, writes, steps, ending, lie)| Sketch { client, writes, steps, ending, lie });
    collection::vec(sketch, 0..=operations)
}

/// The n-th write writes n. With `siblings`, a write replaces only the values that its client has read or
/// written. Otherwise it replaces all values.
pub(super) fn history(sketches: &[Sketch], siblings: bool) -> (History, Sessions) {
    let (mut rows, sessions) = rows(sketches);
    let mut order: Vec<usize> = (0..rows.len()).collect();
    order.sort_by_key(|row| rows[*row].1);
    let mut held = BTreeSet::<i64>::new();
    let mut seen = BTreeMap::<Session, BTreeSet<i64>>::new();
    for row in order {
        let (operation, _) = &mut rows[row];
        let known = seen.entry(sessions.of(operation.process)).or_default();
        if let Request::Write(Value::Number(number)) = operation.request {
            if sketches[row].ending != Ending::Fail {
                held.retain(|other| siblings && !known.contains(other));
                held.insert(number);
                known.insert(number);
            }
        } else if let Some((_, outcome @ Outcome::Ok(_))) = &mut operation.returned {
            known.extend(&held);
            let lie = sketches[row].lie.map(|bits| (1..6).filter(|bit| bits >> (bit - 1) & 1 == 1).collect());
            *outcome = Outcome::Ok(Some(value(&lie.unwrap_or_else(|| held.clone()))));
        }
    }
    let history = History::new(rows.into_iter().map(|(operation, _)| operation).collect());
    (history.expect("clients do one thing at a time"), sessions)
}

fn value(numbers: &BTreeSet<i64>) -> Value {
    let numbers: Vec<i64> = numbers.iter().copied().collect();
    match &*numbers {
        [] => Value::Absent,
        [only] => Value::Number(*only),
        several => Value::Many(several.into()),
    }
}

/// Calls and returns, each with the time at which the operation takes effect.
fn rows(sketches: &[Sketch]) -> (Vec<(Operation, u64)>, Sessions) {
    let mut clients = BTreeMap::<u32, (Process, u64)>::new();
    let (mut processes, mut written) = (0, 0);
    let mut sessions = Sessions::default();
    let mut rows = Vec::new();
    for sketch in sketches {
        let (process, free) = clients.entry(sketch.client).or_insert_with(|| {
            processes += 1;
            (Process(processes), 0)
        });
        sessions.0.insert(*process, Session(sketch.client));
        let called = *free + sketch.steps.0;
        let happens = called + sketch.steps.1;
        let end = happens + sketch.steps.2;
        let request = if sketch.writes {
            written += 1;
            Request::Write(Value::Number(written))
        } else {
            Request::Read
        };
        let returned = match sketch.ending {
            Ending::Ok => Some((Time(end), Outcome::Ok(None))),
            Ending::Fail => Some((Time(end), Outcome::Fail)),
            Ending::Info => Some((Time(end), Outcome::Info)),
            Ending::Pending => None,
        };
        rows.push((
            Operation { process: *process, key: Key(0), request, called: Time(called), returned },
            happens,
        ));
        *free = end;
        if matches!(sketch.ending, Ending::Info | Ending::Pending) {
            processes += 1;
            *process = Process(processes);
        }
    }
    (rows, sessions)
}
