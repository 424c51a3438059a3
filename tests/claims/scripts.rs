//! The classics provide their guarantees under any faults of the kinds that they tolerate.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::profile::FaultKind::{self, Crash, Cut, Loss, OneWayCut, Pause, Reordering};
use netsplit_scenarios::open::open;
use netsplit_seeds::scaled;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::system_model::{Delivery, Failures, SystemModel, Timing};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_tests::claims::{Broken, Trials, hold, linearizable, properties_hold};

const SEEDS: u64 = 1_000;
/// Late enough after the last fault for all of its consequences to have played out.
const UNTIL: SimTime = SimTime::from_millis(5_000);

const ANY: &[FaultKind] = &[Crash, Pause, Cut, OneWayCut, Loss, Reordering];

fn trial(name: &str, faults: &[FaultKind], seed: u64) -> RunRecord {
    let fixed = [("code", ParamValue::Name(name.to_owned()))];
    let mut record = Trials { protocol: "script", fixed: &fixed, faults, names_replicas: false }.trial(seed);
    record.scenario.until = UNTIL;
    record
}

/// Checks a script's claims under these faults.
fn bears(name: &str, faults: &[FaultKind], claims: Claims) {
    hold(name, 1..=netsplit_seeds::few(SEEDS), |seed| trial(name, faults, seed), claims);
}

/// Like `bears`, for a script that requires accurate timeouts and servers that stay down.
fn bears_when_synchronous(name: &str, faults: &[FaultKind], claims: Claims) {
    let model = SystemModel {
        timing: Some(Timing::Synchronous),
        delivery: Some(Delivery::Reliable),
        failures: Some(Failures::CrashStop),
        ..SystemModel::default()
    };
    let in_model = |seed| {
        let mut record = trial(name, faults, seed);
        record.scenario.nodes = record.scenario.nodes.max(4);
        record.set_condition(Condition::Model(model));
        record
    };
    hold(name, 1..=scaled(SEEDS), in_model, claims);
}

/// The claims that a run must satisfy.
type Claims = fn(&RunRecord, &dyn Run) -> Result<(), Broken>;

fn keeps_properties(_: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    properties_hold(run)
}

/// The properties hold, and the client history is linearizable.
fn is_one_object(record: &RunRecord, run: &dyn Run) -> Result<(), Broken> {
    properties_hold(run)?;
    linearizable(record, run)
}

#[test]
fn paxos_chooses_one_value() {
    bears("paxos@3", ANY, keeps_properties);
}

#[test]
fn ben_or_decides_one_value() {
    bears("ben-or@3", ANY, keeps_properties);
}

#[test]
fn zab_is_linearizable() {
    bears("zab@4", ANY, is_one_object);
}

#[test]
fn loyal_generals_obey_one_order() {
    bears_when_synchronous("byzantine-generals@3", &[Reordering], keeps_properties);
}

#[test]
fn the_bully_leads_alone() {
    bears_when_synchronous("bully-election@2", &[Crash], keeps_properties);
}

#[test]
fn the_ring_elects_the_highest() {
    bears("ring-election@3", &[Pause, Cut, OneWayCut, Loss, Reordering], keeps_properties);
}

#[test]
fn fencing_tokens_keep_an_earlier_lease_out() {
    bears("lease-lock@3", ANY, keeps_properties);
}

#[test]
fn chain_replication_is_linearizable() {
    bears("chain-replication@4", ANY, is_one_object);
}

#[test]
fn primary_backup_is_linearizable() {
    bears_when_synchronous("primary-backup@4", &[Crash], is_one_object);
}

#[test]
fn a_broker_keeps_what_it_acknowledged() {
    bears("broker-log@4", ANY, keeps_properties);
}

#[test]
fn a_broker_is_linearizable_whoever_crashes() {
    bears("broker-log@4", &[Crash], is_one_object);
}

/// In this run, one of 100,000, so many messages are lost that a leader is replaced without learning of it.
#[test]
fn a_replaced_leader_of_a_broker_loses_nothing_but_answers_a_stale_read() {
    let record = trial("broker-log", &[Crash, Loss, Reordering], 21_644);
    let mut run = open(&record).expect("it opens");
    run.seek(UNTIL).expect("it runs");
    assert_eq!(is_one_object(&record, &*run), Err("not linearizable".to_owned()));
}

#[test]
fn two_phase_commit_decides_alike() {
    bears("two-phase-commit@3", ANY, keeps_properties);
}

#[test]
fn three_phase_commit_decides_alike_whoever_crashes() {
    bears("three-phase-commit@3", &[Crash], keeps_properties);
}

/// The card requires accurate timeouts. These two of 100,000 runs show that timeouts can be wrong even without a wall.
#[test]
fn three_phase_commit_decides_both_if_messages_take_longer_than_its_timeouts() {
    for seed in [16_418, 72_770] {
        let mut run = open(&trial("three-phase-commit", &[Crash, Reordering], seed)).expect("it opens");
        run.seek(UNTIL).expect("it runs");
        assert!(properties_hold(&*run).is_err_and(|broken| broken.starts_with("never-decided-differently")));
    }
}

/// A saga does not prevent a visitor from seeing a booking that is later cancelled.
#[test]
fn a_saga_books_all_or_nothing_in_the_end() {
    let long = |seed| {
        let mut record = trial("saga@3", ANY, seed);
        record.scenario.nodes = record.scenario.nodes.max(4);
        record.scenario.until = SimTime::from_millis(10_000);
        record
    };
    hold("saga", 1..=scaled(SEEDS), long, |_, run| {
        let mut broken = run
            .violations()
            .iter()
            .map(|(_, found)| run.about().properties[usize::from(found.property)].name);
        broken
            .find(|name| *name != "never-seen-and-then-cancelled")
            .map_or(Ok(()), |name| Err(name.to_owned()))
    });
}

#[test]
fn duplicated_redirects_do_not_multiply_for_ever() {
    let document = r#"{"protocol": "script", "nodes": 2, "until": "2s",
        "params": {"code": "fn on_request(r) { redirect(r, 3 - me); }"},
        "network": {"link": {"duplicate": 1000000}},
        "clients": [{"workload": {"script": [{"at": 0, "op": {"read": {"key": 0}}}]}}]}"#;
    let mut run = open(&RunRecord::from_json(document).expect("it is valid")).expect("it opens");
    run.run_until(run.until(), 100_000).expect("it runs");
    assert_eq!(run.now(), run.until());
}
