//! What a read may and may not return, rule by rule, with the wording that the page shows.

use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, Search, judge};
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_checkers::words::{self, Names};

struct Plain;

impl Names for Plain {
    fn process(&self, process: Process) -> String {
        format!("c{}", process.0)
    }

    fn key(&self, _: Key) -> String {
        "x".to_owned()
    }

    fn time(&self, time: Time) -> String {
        format!("{} s", time.0)
    }
}

fn write(process: u32, number: i64, called: u64, end: u64) -> Operation {
    let returned = Some((Time(end), Outcome::Ok(None)));
    let request = Request::Write(Value::Number(number));
    Operation { process: Process(process), key: Key(0), request, called: Time(called), returned }
}

fn unanswered(process: u32, number: i64, called: u64) -> Operation {
    Operation { returned: None, ..write(process, number, called, called) }
}

fn given_up(process: u32, number: i64, called: u64, end: u64) -> Operation {
    Operation { returned: Some((Time(end), Outcome::Info)), ..write(process, number, called, end) }
}

fn read(process: u32, numbers: &[i64], called: u64, end: u64) -> Operation {
    let value = match numbers {
        [] => Value::Absent,
        [only] => Value::Number(*only),
        several => Value::Many(several.into()),
    };
    let returned = Some((Time(end), Outcome::Ok(Some(value))));
    Operation {
        process: Process(process),
        key: Key(0),
        request: Request::Read,
        called: Time(called),
        returned,
    }
}

fn said(claim: Consistency, operations: &[Operation]) -> String {
    let history = History::new(operations.to_vec()).expect("a history");
    words::verdict(&Plain, claim, &history, &judge(claim, &history, Budget::USUAL))
}

fn of_siblings(operations: &[Operation]) -> String {
    said(Consistency::Regular(Model::Siblings), operations)
}

const NONE: &str = "No read has missed an acknowledged write so far: ";

#[test]
fn concurrent_writes_are_read_side_by_side_until_a_client_that_read_both_writes() {
    let history = [
        write(1, 1, 0, 5),
        write(2, 2, 0, 5),
        read(3, &[1, 2], 6, 7),
        write(3, 3, 8, 9),
        read(1, &[3], 10, 11),
    ];
    assert_eq!(of_siblings(&history), format!("{NONE}5 answered"));
    assert_eq!(
        said(Consistency::Linearizable(Model::Siblings), &history),
        "Linearizability violated: c3's read of x returned {1, 2} at 7 s as siblings, but a single copy holds only one value"
    );
}

#[test]
fn a_write_that_nothing_replaced_is_missed() {
    let history = [write(1, 1, 0, 5), write(2, 2, 6, 8), read(3, &[2], 9, 10)];
    assert_eq!(
        of_siblings(&history),
        "Regularity violated: c3's read of x returned 2 at 10 s, though c1's write of 1 to x had ended at 5 s"
    );
    let told = [write(1, 1, 0, 5), read(2, &[1], 6, 7), write(2, 2, 8, 9), read(3, &[2], 10, 11)];
    assert_eq!(of_siblings(&told), format!("{NONE}4 answered"), "who wrote 2 had read 1");
}

#[test]
fn a_value_that_was_replaced_does_not_come_back() {
    let replaced = [write(1, 1, 0, 5), read(2, &[1], 6, 7), write(2, 2, 8, 9)];
    let alone = [&replaced[..], &[read(3, &[1], 10, 11)]].concat();
    assert_eq!(
        of_siblings(&alone),
        "Regularity violated: c3's read of x returned 1 at 11 s, though c2's write of 2 to x had ended at 9 s"
    );
    let beside = [&replaced[..], &[read(3, &[1, 2], 10, 11)]].concat();
    assert_eq!(
        of_siblings(&beside),
        "Regularity violated: c3's read of x returned {1, 2} at 11 s, though c2's write of 2 to x had replaced the value from c1's write of 1 to x"
    );
}

#[test]
fn what_nobody_wrote_is_not_read_alone_or_beside_others() {
    let invented = "Regularity violated: c2's read of x returned {1, 7} at 7 s, but no client had written 7";
    assert_eq!(of_siblings(&[write(1, 1, 0, 5), read(2, &[1, 7], 6, 7)]), invented);
}

#[test]
fn a_write_under_way_is_read_as_new_and_then_as_old() {
    let history = [write(1, 1, 0, 1), unanswered(1, 2, 2), read(2, &[2], 3, 4), read(3, &[1], 5, 6)];
    let model = Model::Register;
    let open = "3 answered, 1 unanswered (may or may not have happened)";
    assert_eq!(said(Consistency::Regular(model), &history), format!("{NONE}{open}"));
    assert!(said(Consistency::Linearizable(model), &history).starts_with("Linearizability violated: "));
}

#[test]
fn a_process_that_goes_on_for_a_client_that_gave_up_may_know_what_that_had_read() {
    let history = |next| {
        [
            write(1, 1, 0, 1),
            read(2, &[1], 2, 3),
            given_up(2, 2, 4, 5),
            write(next, 3, 6, 7),
            read(1, &[3], 8, 9),
        ]
    };
    assert!(of_siblings(&history(3)).starts_with(NONE), "process 3 may be the client of process 2");
    let mut known = history(3).to_vec();
    known.insert(0, read(3, &[], 0, 0));
    assert!(of_siblings(&known).starts_with("Regularity violated: "), "process 3 was there before");
}

#[test]
fn only_registers_are_judged() {
    let add = Operation { request: Request::Add(1), ..write(1, 1, 0, 1) };
    let told = said(Consistency::Regular(Model::Counter), &[add]);
    assert!(told.starts_with("unknown: c1's addition of 1 to x is not a read, write or"), "{told}");
}

#[test]
fn slices_lead_to_the_same_verdict_and_a_small_budget_to_none() {
    let one =
        |at: u64| [write(1, at as i64, 4 * at, 4 * at + 1), read(2, &[at as i64], 4 * at + 2, 4 * at + 3)];
    let history = std::sync::Arc::new(History::new((0..500).flat_map(one).collect()).expect("a history"));
    let begin = |budget| {
        let sessions = Sessions::default();
        netsplit_checkers::regular::Regularity::new(
            Model::Siblings,
            history.clone(),
            &sessions,
            Budget(budget),
        )
    };
    let (mut whole, mut sliced, mut poor) = (begin(1_000_000), begin(1_000_000), begin(100));
    let verdict = whole.run(u64::MAX);
    let slices = (1..).find(|_| sliced.run(10).is_some()).expect("it ends");
    assert!(slices > 50, "{slices}");
    assert_eq!((sliced.run(1), verdict.as_ref().map(Verdict::name)), (verdict.clone(), Some("ok")));
    assert_eq!(poor.run(u64::MAX).as_ref().map(Verdict::name), Some("unknown"));
}
