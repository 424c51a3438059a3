//! What each kind of broadcast guarantees and costs, and the messages of an entry into a critical section.

use netsplit_scenarios::expect::field;
use netsplit_seeds::scaled;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use serde_json::json;

use super::{finished, number, sent, start, violated};

const SIZES: [u16; 4] = [2, 3, 5, 8];
const IN_ORDER: &str = "always-in-the-specified-order";

/// The sum of a field over these servers.
fn sum(run: &dyn Run, servers: impl Iterator<Item = u16>, name: &str) -> f64 {
    servers.map(|server| number(run, server, name)).sum()
}

fn messages_per_broadcast(order: &str, n: u16, seed: u64) -> f64 {
    let run = finished(&format!("broadcast@2 ORDER={order:?}"), seed, json!({ "nodes": n, "until": "1s" }));
    (sent(&*run, "message") + sent(&*run, "submit")) / sum(&*run, 1..=n, "sent")
}

#[test]
fn eager_reliable_broadcast_sends_a_message_on_every_link() {
    for (n, seed) in SIZES.into_iter().flat_map(|n| (1..=scaled(10)).map(move |seed| (n, seed))) {
        let links = n * (n - 1);
        let costs = [
            ("best-effort", n - 1),
            ("reliable", links),
            ("fifo", links),
            ("causal", links),
            ("total", links + 1),
        ];
        for (order, cost) in costs {
            assert_eq!(
                messages_per_broadcast(order, n, seed),
                f64::from(cost),
                "{order}, {n} servers, seed {seed}"
            );
        }
    }
}

#[test]
fn a_crash_halfway_through_breaks_agreement_only_with_best_effort() {
    for n in [3, 5, 8] {
        let crash = json!({ "at": "101ms", "do": { "crash": "n1" } });
        let unsent = (3..=n).map(|to| json!({ "at": "101ms", "do": { "drop": format!("n1>n{to}#0") } }));
        let script = Vec::from_iter(std::iter::once(crash).chain(unsent));
        let violations = |order: &str| {
            let code = format!("broadcast@2 ORDER={order:?} SPEC=\"reliable\" ROUNDS=1");
            violated(&*finished(&code, 1, json!({ "nodes": n, "until": "7s", "script": script })))
        };
        assert_eq!(violations("best-effort"), ["finally-agreement"], "{n} servers");
        for order in ["reliable", "fifo", "causal"] {
            assert_eq!(violations(order), Vec::<&str>::new(), "{order}, {n} servers");
        }
    }
}

/// The violated properties of a run in which messages often overtake each other.
fn violations_with_jitter(order: &str, spec: &str, seed: u64) -> Vec<&'static str> {
    let network = json!({ "link": { "delay": { "uniform": { "min": "1ms", "max": "80ms" } } } });
    let code = format!("broadcast@2 ORDER={order:?} SPEC={spec:?}");
    violated(&*finished(&code, seed, json!({ "nodes": 5, "until": "1s", "network": network })))
}

#[test]
fn each_order_meets_its_own_specification() {
    for order in ["fifo", "causal", "total"] {
        for seed in 1..=scaled(200) {
            assert_eq!(
                violations_with_jitter(order, order, seed),
                Vec::<&str>::new(),
                "{order}, seed {seed}"
            );
        }
    }
}

#[test]
fn each_order_fails_the_next_stronger_specification() {
    for (order, spec) in [("reliable", "fifo"), ("fifo", "causal"), ("causal", "total")] {
        assert!((1..=100).any(|seed| violations_with_jitter(order, spec, seed) == [IN_ORDER]), "{order}");
    }
}

/// A run of a mutual exclusion, at a moment after ten seconds at which every entry is complete.
fn between_entries(classic: &str, n: u16, seed: u64) -> Box<dyn Run> {
    // Servers rest long enough for such moments to be common.
    let code = format!("{classic} REST={}", 500 * n);
    let mut run = start(&code, seed, json!({ "nodes": n, "until": "60s" }));
    let is_quiet = (10_000..60_000).step_by(10).any(|millis| {
        run.seek(SimTime::from_millis(millis)).expect("it runs");
        run.topology().servers().all(|id| !matches!(&*field(&*run, id, "role"), "waiting" | "holder"))
    });
    assert!(is_quiet, "{classic}, {n} servers, seed {seed}");
    run
}

#[test]
fn an_entry_takes_three_messages_with_a_coordinator() {
    for (n, seed) in SIZES.into_iter().flat_map(|n| (1..=scaled(10)).map(move |seed| (n, seed))) {
        let run = between_entries("mutex-coordinator@2", n, seed);
        let messages = sent(&*run, "acquire") + sent(&*run, "grant") + sent(&*run, "release");
        assert_eq!(messages / sum(&*run, 2..=n, "entries"), 3.0, "{n} servers, seed {seed}");
    }
}

#[test]
fn an_entry_takes_two_messages_for_each_other_server_with_ricart_and_agrawala() {
    for (n, seed) in SIZES.into_iter().flat_map(|n| (1..=scaled(10)).map(move |seed| (n, seed))) {
        let run = between_entries("ricart-agrawala@2", n, seed);
        let messages = sent(&*run, "ask") + sent(&*run, "reply");
        assert_eq!(
            messages / sum(&*run, 1..=n, "entries"),
            f64::from(2 * (n - 1)),
            "{n} servers, seed {seed}"
        );
    }
}
