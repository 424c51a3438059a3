//! Service discovery, either-or calls, and brokers with replicas.

use std::collections::BTreeSet;

use netsplit_sim::describe::graph::JobCounts;
use netsplit_sim::history::{Operation, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};

use super::{NOTHING, READ, System, done, service, strike};
use crate::kit::lab::n;
use crate::services::about::CHARGE;

fn crash(id: NodeId) -> Intervention {
    Intervention::Crash(id, CrashKind::KeepWritten)
}

fn failures_of_twenty(system: &mut System) -> usize {
    (0..20).filter(|key| system.ask(Operation::read(*key)).0 != NOTHING).count()
}

#[test]
fn with_discovery_every_kind_of_caller_moves_to_the_live_instance() {
    for caller in ["users", "service", "cdn", "gateway"] {
        for discovery in [false, true] {
            let name = if caller == "users" { "a" } else { "b" };
            let mut parts = vec![
                format!(
                    r#"{{"name": "{name}", "kind": "cdn", "instances": 2, "discovery": {discovery}, "calls": ["c"]}}"#
                ),
                service("c", "1ms", ""),
            ];
            parts.extend(
                (name == "b").then(|| format!(r#"{{"name": "a", "kind": "{caller}", "calls": ["b"]}}"#)),
            );
            let mut system = System::new(&parts.join(","));
            system.ask(READ);
            assert_eq!(failures_of_twenty(system.isolate(&[n(1)]).wait(4_000)) == 0, discovery, "{caller}");
        }
    }
}

#[test]
fn users_that_look_for_a_live_instance_do_not_all_take_the_first() {
    let mut system = System::new(&service("a", "1ms", r#", "instances": 2, "discovery": true"#));
    assert!((0..40).all(|_| system.wait(1_100).ask(READ) == (NOTHING, 13)));
    assert!((12..=28).contains(&system.count(n(1), "received")));
}

/// `a` calls `b` and `c`, which charge, as alternatives.
fn either(choice: &str, order: &str) -> System {
    let call =
        |to, share| format!(r#"{{"to": "{to}", "choice": "{choice}", "share": {share}, "timeout": "50ms"}}"#);
    let a = service(
        "a",
        "1ms",
        &format!(r#", "order": "{order}", "calls": [{}, {}]"#, call("b", 3), call("c", 1)),
    );
    let [b, c] = ["b", "c"].map(|name| service(name, "1ms", r#", "charges": true"#));
    System::new(&[a, b, c].join(","))
}

#[test]
fn a_request_takes_one_of_several_calls_by_their_shares_and_no_other_stands_in() {
    let mut system = either("one_of", "sequence");
    assert!((1..=200).all(|order| system.ask(Operation::write(0, order)).0 == done(order)));
    let [b, c] = [n(2), n(3)].map(|id| system.count(id, "charges"));
    assert!(b + c == 200 && (130..170).contains(&b), "{b} and {c}");
    assert!((10..20).contains(&failures_of_twenty(system.apply(crash(n(2))))));
}

#[test]
fn a_fallback_is_called_only_after_a_failure_and_can_charge_again() {
    for order in ["sequence", "parallel"] {
        let mut system = either("any_of", order);
        assert_eq!((system.ask(READ).0, system.count(n(3), "received")), (NOTHING, 0));
        assert_eq!(system.apply(Intervention::Pause(n(2))).ask(Operation::write(0, 1)).0, done(1));
        assert_eq!(system.apply(crash(n(3))).ask(READ).0, Outcome::Info);
        assert_eq!(system.apply(Intervention::Resume(n(2))).wait(100).violated(), ["charged-once"]);
    }
}

/// A worker that charges is n1, and the replicas follow.
fn broker(kind: &str, replicas: u16, seed: u64, rate: f64) -> System {
    let map = format!(
        r#"{{"parts": [{{"name": "w", "kind": "worker", "workers": 2, "charges": true}},
        {{"name": "a", "kind": "{kind}", "replicas": {replicas}, "visibility": "1s", "deliveries": 100, "calls": ["w"]}},
        {{"name": "users", "kind": "users", "calls": ["a"]}}]}}"#
    );
    System::of(&map, seed, rate)
}

/// The acknowledged orders, and those of them that no worker has seen. This does not rely on the property.
fn acknowledged_and_lost(system: &System) -> (usize, usize) {
    let notes = system.0.past().flat_map(|event| system.0.notes(event.step));
    let charged =
        BTreeSet::from_iter(notes.filter(|note| note.rule == CHARGE).map(|note| note.args[1] as i64));
    let orders = BTreeSet::from_iter(system.0.history().iter().filter_map(|row| match row.returned {
        Some((_, Outcome::Ok(Value::Number(order)))) => Some(order),
        _ => None,
    }));
    (orders.len(), orders.difference(&charged).count())
}

#[test]
fn replicas_deliver_each_job_once_without_faults() {
    for kind in ["queue", "topic"] {
        let mut system = broker(kind, 3, 1, 40.0);
        let (orders, lost) = acknowledged_and_lost(system.wait(12_000));
        assert_eq!((lost, system.violated(), orders > 100), (0, vec![], true));
        let jobs = JobCounts { finished: orders as u64, waiting: 0, dead: 0 };
        assert_eq!(JobCounts::total(&system.0.map().unwrap().usage()), Some(jobs));
    }
}

#[test]
fn waiting_jobs_survive_until_the_last_disk_is_lost() {
    for (replicas, wiped) in [(2, 1), (2, 2), (3, 2), (3, 3)] {
        let mut system = broker("queue", replicas, 1, 20.0);
        system.apply(crash(n(1))).wait(2_000);
        for number in 0..wiped {
            system.apply(Intervention::Crash(n(2 + number), CrashKind::LoseDisk));
        }
        let (_, lost) = acknowledged_and_lost(system.apply(Intervention::Restart(n(1))).wait(15_000));
        assert_eq!([lost > 0, system.violated().contains(&"nothing-lost")], [wiped == replicas; 2]);
        assert_eq!(system.ask(Operation::write(0, -1)).0 == done(-1), wiped < replicas);
    }
}

#[test]
fn a_job_is_not_acknowledged_before_a_second_disk_has_it() {
    let mut system = broker("queue", 2, 1, 0.0);
    assert_eq!(system.wait(600).apply(crash(n(3))).ask(Operation::write(0, 1)).0, Outcome::Info);
}

#[test]
fn after_random_faults_replicas_have_delivered_every_acknowledged_job() {
    for seed in 0..netsplit_seeds::at_least(20) {
        let mut system = broker(["queue", "topic"][seed as usize % 2], 2 + seed as u16 % 3, seed, 40.0);
        strike(&mut system, seed);
        let (orders, lost) = acknowledged_and_lost(system.apply(crash(n(2))).wait(30_000));
        assert!(orders > 20 && lost == 0, "seed {seed}: {lost} of {orders}");
        let usage = system.apply(Intervention::Restart(n(2))).wait(5_000).0.map().unwrap().usage();
        assert_eq!(JobCounts::total(&usage).map(|jobs| jobs.waiting), Some(0), "seed {seed}");
    }
}
