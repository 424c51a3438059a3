//! A crash while sending separates best-effort broadcast from reliable broadcast, even on reliable links.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::crash_while_sending::{at_next_broadcast, at_random_broadcasts, faults};
use netsplit_scenarios::faults::profile::FaultProfile;
use netsplit_scenarios::open::open;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::system_model::{Delivery, Failures, SystemModel};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{Intervention, NoEffect};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};

const N1: NodeId = NodeId::server(0);
const BROADCAST_AT: SimTime = SimTime::from_millis(100);

const BEST_EFFORT: &str = r#"
fn start() { this.got = 0; if me == 1 { after(100, "go"); } }
fn on_go() { this.got = 1; send(others, "news"); }
fn on_news(from, m) { this.got = 1; }"#;

/// Each server relays the message when it first receives it.
const EAGER: &str = r#"
fn start() { this.got = 0; if me == 1 { after(100, "go"); } }
fn on_go() { this.got = 1; send(others, "news"); }
fn on_news(from, m) { if this.got == 0 { this.got = 1; send(others, "news"); } }"#;

/// Five servers that run this script on reliable links, and stay down after a crash.
fn crash_stop(script: &str) -> RunRecord {
    let mut record = RunRecord::from_json(&code::document(script, 5)).expect("it is a scenario");
    record.set_condition(Condition::Model(SystemModel {
        delivery: Some(Delivery::Reliable),
        failures: Some(Failures::CrashStop),
        ..SystemModel::default()
    }));
    record
}

fn run_at(record: &RunRecord, time: SimTime) -> Box<dyn Run> {
    let mut run = open(record).expect("it opens");
    run.seek(time).expect("it runs");
    run
}

/// The finished run with these entries added, replayed from its document.
fn replayed(record: &RunRecord, entries: Vec<Entry>) -> Box<dyn Run> {
    let mut record = record.clone();
    for entry in entries {
        record.insert(entry);
    }
    run_at(&RunRecord::from_json(&record.to_json()).expect("it reads back"), record.scenario.until)
}

/// How many running servers have the message, and how many do not.
fn informed(run: &dyn Run) -> (usize, usize) {
    let has_it =
        |id: &NodeId| run.node(*id).fields.iter().any(|field| field.name == "got" && field.value == "1");
    let running = run.topology().servers().filter(|id| run.status(*id) == Status::Up);
    let (with, without): (Vec<NodeId>, Vec<NodeId>) = running.partition(has_it);
    (with.len(), without.len())
}

fn crash_of_n1(record: &RunRecord, cursor: SimTime) -> Vec<Entry> {
    at_next_broadcast(&*run_at(record, cursor), N1).expect("it runs")
}

fn random_crashes(record: &RunRecord, seed: u64, of_each: u16) -> Vec<Entry> {
    let (from, to) = (SimTime::ZERO, SimTime::from_millis(5_000));
    let longest = SimDuration::from_millis(1_000);
    let profile = FaultProfile { seed, kinds: BTreeSet::new(), of_each, from, to, longest, heals: true };
    at_random_broadcasts(&*run_at(record, from), &[], &profile).expect("it runs")
}

#[test]
fn best_effort_broadcast_survives_a_plain_crash_but_not_one_while_sending() {
    let record = crash_stop(BEST_EFFORT);
    let entries = crash_of_n1(&record, SimTime::ZERO);
    assert_eq!(faults(&entries).map(|fault| fault.len()).collect::<Vec<_>>(), [4]);
    assert_eq!(informed(&*replayed(&record, entries[..1].to_vec())), (4, 0));
    assert_eq!(informed(&*replayed(&record, entries)), (1, 3));
}

#[test]
fn eager_reliable_broadcast_survives_a_crash_while_sending() {
    let record = crash_stop(EAGER);
    assert_eq!(informed(&*replayed(&record, crash_of_n1(&record, SimTime::ZERO))), (4, 0));
}

#[test]
fn a_broadcast_can_be_interrupted_while_it_is_in_flight_and_not_afterwards() {
    let record = crash_stop(BEST_EFFORT);
    let in_flight = BROADCAST_AT + SimDuration(1);
    let entries = crash_of_n1(&record, in_flight);
    assert_eq!(entries[0].at, in_flight);
    assert_eq!(informed(&*replayed(&record, entries)), (1, 3));
    assert!(crash_of_n1(&record, SimTime::from_millis(2_000)).is_empty());
}

#[test]
fn a_broadcast_at_boot_can_be_interrupted() {
    let record = crash_stop(&BEST_EFFORT.replace(r#"after(100, "go")"#, r#"send(others, "news")"#));
    assert_eq!(informed(&*replayed(&record, crash_of_n1(&record, SimTime::ZERO))), (1, 3));
}

#[test]
fn random_crashes_while_sending_split_best_effort_broadcast_in_every_way() {
    let record = crash_stop(BEST_EFFORT);
    let outcome = |seed| informed(&*replayed(&record, random_crashes(&record, seed, 1)));
    assert_eq!((1..=40).map(outcome).collect::<BTreeSet<_>>(), BTreeSet::from([(1, 3), (2, 2), (3, 1)]));
}

#[test]
fn under_random_crashes_while_sending_eager_broadcast_reaches_all_survivors_or_none() {
    let record = crash_stop(EAGER);
    for seed in 1..=40 {
        let run = replayed(&record, random_crashes(&record, seed, 3));
        let (with, without) = informed(&*run);
        assert!(with + without < 5 && (with == 0 || without == 0), "seed {seed}: {with} and {without}");
        for (index, entry) in run.fault_schedule().iter().enumerate() {
            let refused = run.outcome(index).expect("it is applied").refused;
            assert_eq!(refused.is_some(), matches!(entry.what, Intervention::Restart(_)), "seed {seed}");
        }
    }
}

#[test]
fn reliable_links_lose_nothing_of_a_sender_that_runs_or_crashed_earlier() {
    let record = crash_stop(BEST_EFFORT);
    let entries = crash_of_n1(&record, SimTime::ZERO);
    let later = Entry::new(BROADCAST_AT + SimDuration(1), entries[1].what.clone());
    for script in [vec![entries[1].clone()], vec![entries[0].clone(), later]] {
        let run = replayed(&record, script);
        let dropped = run.outcome(run.fault_schedule().len() - 1).expect("it is applied");
        assert_eq!(dropped.refused, Some(NoEffect::OutsideModel));
    }
}
