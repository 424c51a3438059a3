//! Each protocol provides the guarantees that the settings list for it in a system model, and queues violate
//! none of them.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::profile::FaultKind::{self, Crash, Cut, Duplication, Loss, OneWayCut, Pause};
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry;
use netsplit_scenarios::registry::promises::{PROMISES, Promise, promises};
use netsplit_script::classics;
use netsplit_seeds::few;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::Capacity;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::conditions::system_model::{SystemModel, Timing};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_tests::claims::{
    CALM, END, SETTLED, Trials, hold, is_answered, linearizable, properties_hold, replicas_equal,
};

const SEEDS: u64 = 100;
/// A run uses those of these faults that its model allows.
const FAULTS: &[FaultKind] = &[Crash, Pause, Cut, OneWayCut, Loss, Duplication];

/// Their guarantees exclude crashes, or count a crashed server among the traitors.
const WITHOUT_CRASHES: [&str; 5] =
    ["snapshot", "byzantine-generals", "mutex-coordinator", "mutex-token-ring", "ricart-agrawala"];

/// Their liveness is a `finally_` property. It allows five seconds, and an asynchronous network can take longer, so
/// they are tried with partial synchrony.
const WITH_DEADLINES: [&str; 6] =
    ["broadcast", "mutex-coordinator", "mutex-token-ring", "ricart-agrawala", "chord", "file-distribution"];

/// Returns a random run of the protocol that makes a promise, with the default parameters plus any that the
/// promise requires.
fn trial(maker: &str, seed: u64) -> RunRecord {
    let named = |param, value: &str| vec![(param, ParamValue::Name(value.to_owned()))];
    let (protocol, fixed) = match maker.split_once('/') {
        Some((protocol, design)) => (protocol, named("design", design)),
        None if registry::about(maker).is_some() => (maker, Vec::new()),
        None => ("script", named("code", latest(maker))),
    };
    let faults = if WITHOUT_CRASHES.contains(&maker) { &FAULTS[1..] } else { FAULTS };
    let mut record = Trials { protocol, fixed: &fixed, faults, names_replicas: false }.trial(seed);
    let scenario = &mut record.scenario;
    // The clients' operations were generated to match the object type.
    scenario.params.retain(|name, _| {
        matches!(name.as_str(), "reconcile" | "data_type") || fixed.iter().any(|(kept, _)| kept == name)
    });
    scenario.rollouts.clear();
    scenario.nodes = scenario.nodes.max(4);
    scenario.network.link.fifo = maker == "snapshot";
    scenario.until = SimTime::from_millis(5_000);
    record
}

/// The latest revision of a classic.
fn latest(classic: &str) -> &'static str {
    classics::latest().find(|name| name.split('@').next() == Some(classic)).expect(classic)
}

/// Like `trial`, but in the weakest model in which the promise holds.
fn in_model(promise: &Promise, maker: &str, seed: u64) -> RunRecord {
    let (timing, delivery, failures) = promise.needs;
    let has_deadline = !promise.is_safety && WITH_DEADLINES.contains(&maker);
    let timing =
        if has_deadline && timing == Timing::Asynchronous { Timing::PartiallySynchronous } else { timing };
    let mut record = trial(maker, seed);
    record.set_condition(Condition::Model(SystemModel {
        timing: Some(timing),
        delivery: Some(delivery),
        failures: Some(failures),
        stable_from: CALM,
    }));
    record
}

#[test]
fn no_property_breaks_in_the_weakest_model_in_which_safety_is_promised() {
    // Random trials have no map; the tests of `netsplit_explore::find` check that guarantee.
    for promise in PROMISES.iter().filter(|promise| promise.is_safety && promise.of != "services") {
        for maker in promise.of.split(' ') {
            let trial = |seed| in_model(promise, maker, seed);
            hold(&maker.replace('/', "-"), 1..=few(SEEDS), trial, |_, run| properties_hold(run));
        }
    }
}

#[test]
fn what_is_promised_to_happen_does_in_the_weakest_model_once_faults_have_ended() {
    // Gossip's guarantee holds on average; its own tests compare that with the paper.
    for promise in PROMISES.iter().filter(|promise| !promise.is_safety && promise.of != "gossip") {
        for maker in promise.of.split(' ') {
            let long = |seed| {
                let mut record = in_model(promise, maker, seed);
                record.scenario.until = END;
                // Only these protocols retry a lost request on their own.
                if !matches!(maker, "raft" | "multi-paxos" | "pbft") {
                    let timeout = Some(SimDuration::from_millis(300));
                    for client in record.scenario.setup().topology().clients() {
                        let policy = RetryPolicy { timeout, retries: 3, ..RetryPolicy::none(client) };
                        record.set_condition(Condition::Retries(policy));
                    }
                }
                record
            };
            hold(&maker.replace('/', "-"), 1..=few(SEEDS), long, |_, run| {
                has_happened(maker, run).then_some(()).ok_or_else(|| promise.sentence.to_owned())
            });
        }
    }
}

/// Returns whether a run has reached the outcome that its protocol promises.
fn has_happened(maker: &str, run: &dyn Run) -> bool {
    let (up, down): (Vec<_>, Vec<_>) = run.topology().servers().partition(|id| run.status(*id) == Status::Up);
    let is_in_the_end = |id: &NodeId, name: &str| {
        let roles = run.roles(*id);
        let from = roles.partition_point(|(moment, _)| moment.time < SETTLED).saturating_sub(1);
        roles[from..].iter().any(|(_, role)| run.about().roles[usize::from(*role)].name == name)
    };
    let field = |id: NodeId, name: &str| {
        run.node(id).fields.into_iter().find(|field| field.name == name).expect("the text has it").value
    };
    // Links keep losing messages, so an individual request may time out.
    let all_are_served = || {
        let late = run.history().iter().filter(|row| row.invoked.time >= SETTLED);
        run.topology().clients().all(|id| late.clone().any(|row| row.client == id && is_answered(row)))
    };
    match maker {
        "paxos" => up.iter().all(|id| is_in_the_end(id, "knows")),
        "ben-or" => up.len() <= down.len() || up.iter().all(|id| is_in_the_end(id, "done")),
        "two-phase-commit" | "three-phase-commit" => up.iter().all(|id| is_in_the_end(id, "idle")),
        // At most ten trips can start while there are faults, and none starts before the previous one has ended.
        "saga" => field(up[0], "trip").parse().is_ok_and(|trip: u32| trip > 10),
        "heartbeats" => up
            .iter()
            .map(|id| field(*id, "suspects"))
            .all(|suspects| down.iter().all(|id| suspects.contains(&(id.index() + 1).to_string()))),
        "phi-accrual" => {
            !down.contains(&NodeId::server(0)) || up.iter().all(|id| is_in_the_end(id, "suspecting"))
        }
        "swim" => up
            .iter()
            .map(|id| field(*id, "removed"))
            .all(|removed| down.iter().all(|id| removed.contains(&(id.index() + 1).to_string()))),
        "rumor" => [0, up.len()].contains(&up.iter().filter(|id| is_in_the_end(id, "informed")).count()),
        "register/ap" => all_are_served() && replicas_equal(run).is_ok(),
        _ if WITH_DEADLINES.contains(&maker) => properties_hold(run).is_ok(),
        _ => all_are_served(),
    }
}

/// Runs a document to its end.
fn finished(document: &str) -> Box<dyn Run> {
    let mut run = open(&RunRecord::from_json(document).expect("it is valid")).expect("it opens");
    run.seek(run.until()).expect("it comes to its end");
    run
}

/// Counts the answers that a client of n3 gets while a wall makes these cuts among three servers.
fn answers_behind(protocol: &str, cuts: &str) -> usize {
    let run = finished(&format!(
        r#"{{ "schema": 1, "protocol": "{protocol}", "nodes": 3, "until": "8s",
            "clients": [{{ "home": "n3", "roaming": true, "workload": {{ "closed": {{
                "count": 5, "keys": 1, "reads": 0, "start": "3s", "think": {{ "constant": "100ms" }} }} }} }}],
            "script": [{{ "at": "1s", "do": {{ "wall": {{ "id": 1, "cuts": [{cuts}] }} }} }}] }}"#
    ));
    run.history().iter().filter(|row| is_answered(row)).count()
}

#[test]
fn a_majority_answers_behind_a_clean_wall_but_need_not_beside_a_server_that_cannot_receive() {
    for protocol in ["raft", "multi-paxos"] {
        assert_eq!(answers_behind(protocol, r#""n1>n2,n3,c1", "n2,n3,c1>n1""#), 5, "{protocol}");
    }
    assert_eq!(answers_behind("multi-paxos", r#""n1,n2>n3""#), 0);
}

#[test]
fn gossip_ends_if_its_origin_restarts_before_telling_anyone() {
    let run = finished(
        r#"{ "schema": 1, "protocol": "gossip", "nodes": 6, "until": "3s",
            "clients": [{ "home": "n2", "workload": { "script": [
                { "at": "0ms", "op": { "write": { "key": 0, "value": 7 } } }] } }],
            "script": [{ "at": "45ms", "do": { "crash": "n2" } }, { "at": "60ms", "do": { "restart": "n2" } }] }"#,
    );
    let role = |id| run.about().roles[usize::from(run.node(id).role)].name;
    assert_eq!(run.topology().servers().filter(|id| role(*id) == "susceptible").count(), 5);
}

#[test]
fn every_protocol_of_the_gallery_promises_something() {
    for item in gallery().iter().filter(|item| item.path != code::NEW && item.topic != "Incidents") {
        assert!(!promises(&item.record().expect(item.path).scenario).is_empty(), "{}", item.path);
    }
}

#[test]
fn full_queues_and_impatient_clients_leave_histories_linearizable() {
    let ms = SimDuration::from_millis;
    for maker in ["raft", "multi-paxos", "pbft", "register/cp"] {
        let overloaded = |seed| {
            let mut record = trial(maker, seed);
            let time = Delay::ShiftedExponential { min: ms(0), mean: ms(seed % 13) };
            let (workers, queue) = (1 + seed as u32 % 2, seed as u32 % 7);
            record.set_condition(Condition::Capacity(Capacity {
                server: None,
                workers,
                queue,
                time,
                kinds: Vec::new(),
            }));
            let policy =
                RetryPolicy { timeout: Some(ms(300)), retries: 1, ..RetryPolicy::none(NodeId::client(0)) };
            record.set_condition(Condition::Retries(policy));
            record
        };
        hold(&maker.replace('/', "-"), 1..=few(SEEDS), overloaded, |record, run| {
            properties_hold(run).and_then(|()| linearizable(record, run))
        });
    }
}
