//! Random histories with many equal times survive a round trip through EDN.

use std::collections::BTreeMap;

use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::{ExportHistory, Names};
use proptest::prelude::{ProptestConfig, prop};
use proptest::{prop_assert, prop_assert_eq, proptest};

use crate::any_run::jepsen::{by_process, read_back, read_by_knossos};

/// The random choices for an operation: client, key, gap after the previous operation, duration, kind and outcome.
type Drawn = (u32, u32, u64, u64, u8, u8);

/// A client continues as a new process after an unknown outcome, and issues nothing more while an operation is pending.
fn history(drawn: &[Drawn]) -> History {
    let mut clients = [(0, Time(0), false); 4];
    let mut operations = Vec::new();
    for &(client, key, gap, length, what, ending) in drawn {
        let (retired, free, waits) = &mut clients[client as usize];
        if *waits {
            continue;
        }
        let called = Time(free.0 + gap);
        let request = match what {
            0..3 => Request::Read,
            3..5 => Request::Write(Value::Number(i64::from(what))),
            _ => Request::Cas { expected: Value::Absent, new: Value::Number(7) },
        };
        let seen = [Value::Absent, Value::Number(3), Value::Number(4), Value::Number(7)];
        let answer = (request == Request::Read).then(|| seen[usize::from(ending % 4)].clone());
        let outcome = match ending {
            0..8 => Some(Outcome::Ok(answer)),
            8 => Some(Outcome::Fail),
            9 => Some(Outcome::Info),
            _ => None,
        };
        let process = Process(client + 4 * *retired);
        *free = Time(called.0 + length);
        *waits = outcome.is_none();
        *retired += u32::from(outcome == Some(Outcome::Info));
        let returned = outcome.map(|outcome| (*free, outcome));
        operations.push(Operation { process, key: Key(key), request, called, returned });
    }
    operations.sort_by_key(|operation| operation.called);
    History::new(operations).expect("each process has one operation at a time")
}

/// Returns whether rows can express all concurrency. Rows are sequential, so they cannot if two processes
/// each end an operation and start another at the same time.
fn fits_into_rows(history: &History) -> bool {
    let mut ended: BTreeMap<Process, Time> = BTreeMap::new();
    let mut goes_on: BTreeMap<Time, Process> = BTreeMap::new();
    history.operations().iter().all(|operation| {
        let follows_at_once = ended.get(&operation.process) == Some(&operation.called);
        ended.extend(operation.returned.as_ref().map(|(time, _)| (operation.process, *time)));
        !follows_at_once || *goes_on.entry(operation.called).or_insert(operation.process) == operation.process
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::cases(256)))]

    #[test]
    fn a_random_history_comes_back_with_its_verdict(
        drawn in prop::collection::vec((0..4_u32, 0..3_u32, 0..3_u64, 0..4_u64, 0..6_u8, 0..11_u8), 0..24)
    ) {
        let history = history(&drawn);
        let names = Names::of_run(&history);
        let told = ExportHistory { history: &history, names: &names, bands: &[], model: Model::CasRegister };
        let imported = read_back(&told);
        let one_key = history.operations().iter().all(|operation| operation.key == history.operations()[0].key);
        if !one_key {
            prop_assert_eq!(by_process(&imported.history, &imported.names), by_process(&history, &names));
        }
        prop_assert_eq!(imported.history.operations().len(), history.operations().len());
        let verdict = |history| judge(Consistency::Linearizable(Model::CasRegister), history, Budget::USUAL);
        let (before, after) = (verdict(&history), verdict(&imported.history));
        prop_assert!(before.name() != "unknown");
        prop_assert_eq!(before.name(), after.name());
        let by_knossos = verdict(&read_by_knossos(&told).history);
        // Extra ordering can only introduce violations, not remove them.
        if fits_into_rows(&history) || before.name() == "violation" {
            prop_assert_eq!(by_knossos.name(), before.name());
        }
    }
}
