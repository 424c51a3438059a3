//! Incremental checking of a growing history: every accepted history is linearizable, and little work is repeated.

use std::cell::Cell;

use netsplit_checkers::generated::{Making, make, with_a_stale_read};
use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::linear::Incremental;
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::{Consistency, Order, Verdict};
use netsplit_checkers::words::counts;

const USUAL: Making = Making {
    model: Model::Register,
    clients: 3,
    keys: 3,
    operations: 600,
    unanswered: 0,
    values: 0,
    seed: 0,
};
const MODELS: [Model; 3] = [Model::Register, Model::CasRegister, Model::Counter];

/// The history as known at time `now`.
fn up_to(history: &History, now: Time) -> History {
    let called = history.operations().iter().take_while(|operation| operation.called <= now);
    let known = called.map(|operation| Operation {
        returned: operation.returned.clone().filter(|(end, _)| *end <= now),
        ..operation.clone()
    });
    History::new(known.collect()).expect("the beginning of a history is one")
}

/// The history at the call of every tenth operation, and at its end.
fn growing(history: &History) -> impl Iterator<Item = History> {
    let calls = history.operations().iter().step_by(10).map(|operation| operation.called);
    calls.chain([Time(u64::MAX)]).map(|now| up_to(history, now))
}

fn whole(model: Model, history: &History) -> Verdict {
    judge(Consistency::Linearizable(model), history, Budget::USUAL)
}

fn begun(model: Model, history: &History) -> Option<Incremental> {
    match whole(model, history) {
        Verdict::Ok(order) => Some(Incremental::after(model, history, &order).expect("its own order fits")),
        _ => None,
    }
}

fn extended(known: Incremental, history: &History) -> Option<Incremental> {
    known.extend(history.operations().len(), |row| history.operations()[row].clone())
}

#[test]
fn a_linearizable_history_is_followed_to_its_end_and_counted() {
    for model in MODELS {
        let history = make(&Making { model, ..USUAL });
        let mut known = begun(model, &History::default()).expect("nothing is linearizable");
        for part in growing(&history) {
            known = extended(known, &part).unwrap_or_else(|| panic!("{model:?}, {:?}", counts(&part)));
            assert_eq!(known.counts(), counts(&part), "{model:?}");
        }
    }
}

/// One response is replaced with an earlier one, at a different position for each seed.
#[test]
fn no_history_with_a_violation_is_followed() {
    let mut violations = 0;
    for model in MODELS {
        for seed in 0..12 {
            let made = make(&Making { model, seed, unanswered: 3, values: seed as u32 % 2 * 5, ..USUAL });
            let mut operations = made.operations().to_vec();
            let beginning = History::new(operations[..200 + 30 * seed as usize].to_vec()).unwrap();
            let stale = with_a_stale_read(&beginning);
            operations[..stale.operations().len()].clone_from_slice(stale.operations());
            let mut known = begun(model, &History::default());
            for part in growing(&History::new(operations).unwrap()) {
                known = known.and_then(|known| extended(known, &part));
                if whole(model, &part).witness().is_some() {
                    assert!(known.is_none(), "{model:?}, seed {seed}, {:?}", counts(&part));
                    violations += 1;
                    break;
                }
                known = known.or_else(|| begun(model, &part));
            }
        }
    }
    assert!(violations >= 24, "{violations}");
}

#[test]
fn objects_whose_state_grows_are_not_followed() {
    for model in [Model::Set, Model::Queue, Model::KeyValue] {
        assert!(Incremental::after(model, &History::default(), &Order::default()).is_none());
    }
}

fn done(process: u32, key: u32, request: Request, (called, end): (u64, u64), outcome: Outcome) -> Operation {
    let returned = Some((Time(end), outcome));
    Operation { process: Process(process), key: Key(key), request, called: Time(called), returned }
}

fn write(process: u32, number: i64, times: (u64, u64), outcome: Outcome) -> Operation {
    done(process, 0, Request::Write(Value::Number(number)), times, outcome)
}

/// For a read of `seen` long after these operations were settled, returns whether the incremental check
/// accepts it and whether the history is linearizable.
fn read_long_after(first: &[Operation], seen: Value) -> (bool, bool) {
    let elsewhere =
        (10..300).map(|n| done(8, 1, Request::Read, (n * 10, n * 10 + 1), Outcome::Ok(Some(Value::Absent))));
    let mut operations: Vec<Operation> = first.iter().cloned().chain(elsewhere).collect();
    let known = begun(Model::Register, &History::new(operations.clone()).unwrap()).unwrap();
    operations.push(done(9, 0, Request::Read, (5_000, 5_001), Outcome::Ok(Some(seen))));
    let history = History::new(operations).unwrap();
    (extended(known, &history).is_some(), whole(Model::Register, &history).witness().is_none())
}

#[test]
fn what_was_settled_is_what_a_read_must_see() {
    let writes = [write(0, 1, (0, 1), Outcome::Ok(None)), write(0, 2, (2, 3), Outcome::Ok(None))];
    assert_eq!(read_long_after(&writes, Value::Number(2)), (true, true));
    assert_eq!(read_long_after(&writes, Value::Number(1)), (false, false));
    assert_eq!(read_long_after(&writes, Value::Absent), (false, false));
}

#[test]
fn a_choice_that_turns_out_wrong_asks_for_the_whole_history() {
    let concurrent = [write(0, 1, (0, 5), Outcome::Ok(None)), write(1, 2, (1, 6), Outcome::Ok(None))];
    let mut reads = [1, 2].map(|seen| read_long_after(&concurrent, Value::Number(seen)));
    reads.sort_unstable();
    assert_eq!(reads, [(false, true), (true, true)]);
    assert_eq!(read_long_after(&[write(0, 1, (0, 5), Outcome::Info)], Value::Number(1)), (false, true));
}

#[test]
fn a_pending_write_that_was_read_is_not_settled_since_it_may_yet_fail() {
    let pending = Operation { returned: None, ..write(0, 1, (0, 0), Outcome::Fail) };
    let reads = (1..300)
        .map(|n| done(1, 0, Request::Read, (n * 10, n * 10 + 1), Outcome::Ok(Some(Value::Number(1)))));
    let mut operations: Vec<Operation> = [pending].into_iter().chain(reads).collect();
    let known = begun(Model::Register, &History::new(operations.clone()).unwrap()).unwrap();
    for (outcome, holds) in [(Outcome::Ok(None), true), (Outcome::Fail, false)] {
        operations[0].returned = Some((Time(5_000), outcome));
        assert_eq!(extended(known.clone(), &History::new(operations.clone()).unwrap()).is_some(), holds);
    }
}

#[test]
fn the_work_of_a_step_does_not_grow_with_the_history() {
    let history = make(&Making { operations: 5_000, ..USUAL });
    let mut known = begun(Model::Register, &History::default()).unwrap();
    for part in growing(&history) {
        let looked_at = Cell::new(0);
        let operation = |row: usize| {
            looked_at.set(looked_at.get() + 1);
            part.operations()[row].clone()
        };
        known = known.extend(part.operations().len(), operation).unwrap();
        assert!(looked_at.get() < 200, "{} of {}", looked_at.get(), part.operations().len());
    }
}
