//! An outage is reported if it happened, and only then, wherever the faults and the requests lie.

use netsplit_seeds::cases;
use proptest::prelude::{ProptestConfig, prop, prop_assert, prop_assert_eq, prop_assume, proptest};
use serde_json::{Value, json};

use crate::shell::{Called, netsplit, netsplit_reading};

fn on(document: &Value, command: &str) -> Called {
    netsplit_reading(&Vec::from_iter(command.split(' ').chain(["-"])), &document.to_string())
}

fn line(command: &str) -> Called {
    netsplit(&Vec::from_iter(command.split(' ')))
}

fn write_at(at: &str) -> Value {
    json!({ "at": at, "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } })
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 20, ..ProptestConfig::with_cases(cases(60)) })]

    #[test]
    fn a_majority_that_is_down_never_meets_a_limit_of_half_that_time(
        protocol in prop::sample::select(&["raft", "multi-paxos", "quorum-replication"][..]),
        fault in prop::sample::select(&["crash", "pause", "cut"][..]),
        rate in prop::sample::select(&[0.3, 2.0, 20.0][..]),
        (at, down, load_start) in (1..12_000, 200..6_000, 0..8_000),
        seed in 0..1_000_u64,
    ) {
        let millis = |time: i32| format!("{time}ms");
        let rule = |target, at, lasts| json!({ "do": fault, "target": target, "at": millis(at), "for": millis(lasts) });
        let document = json!({
            "protocol": protocol, "nodes": 3, "until": "25s", "seed": seed.to_string(), "clients": [{}],
            "load": [{ "client": "c1", "rate": rate, "start": millis(load_start) }],
            // Requests always meet the last fault, which must not vouch for the others.
            "faults": [rule("n2", at, down), rule("n3", at, down), rule("n3", 19_000, 4_000)],
        });
        let called = on(&document, &format!("ask --seed {seed} --require outage<{}", millis(down / 2)));
        prop_assert_eq!(called.code, 1, "{}\n{:?}", document, called);
    }

    #[test]
    fn a_run_without_faults_or_failures_has_no_outage(
        system in prop::sample::select(&[
            "--set preset=etcd",
            "--set preset=etcd-3.6",
            "quorum-replication/lab-cassandra --set preset=dynamo",
            "quorum-replication/lab-cassandra --set preset=cassandra",
            "quorum-replication/lab-cassandra --set preset=cassandra-5",
        ][..]),
        sites in prop::sample::select(&["1+1+1", "2+2+1", "3+3"][..]),
        (apart, rate, seed) in (2..400, 1..20, 0..1_000),
    ) {
        let called = line(&format!("ask {system} --sites {sites} --apart {apart}ms --rate {rate} --seed {seed} --of all --json"));
        let answer: Value = serde_json::from_str(&called.out).expect(&called.err);
        prop_assume!(answer["unanswered"] == 0);
        prop_assert!(answer["outage"] == 0.0, "{}", answer["sentences"]);
    }
}

#[test]
fn a_fault_before_the_load_is_named_and_meets_no_requirement() {
    let ask = |at| {
        line(&format!(
            "ask --set preset=etcd-3.6 --rate 20 --crash N2 --at {at} --for 6s --seed 1 --require outage<9s --require p50<1s"
        ))
    };
    let early = ask("1s");
    assert_eq!(early.err.matches("is inconclusive").count(), 2, "{early:?}");
    assert!(early.out.contains("began before the load, which starts at 6.000 s"), "{early:?}");
    assert_eq!(ask("9s").code, 0);
}

#[test]
fn a_limit_within_the_range_of_an_outage_is_inconclusive() {
    let document = json!({
        "nodes": 3, "until": "25s", "params": { "preset": "etcd-3.6" }, "clients": [{}],
        "script": [
            { "at": "5s", "do": { "wall": { "id": 1, "cuts": ["n1 | n2 | n3"] } } },
            write_at("5.1s"),
            { "at": "13s", "do": { "remove_wall": 1 } },
            write_at("18s"),
        ],
    });
    assert!(on(&document, "run").out.contains(" s to 1"));
    for (limit, verdict) in [("5s", "is not met"), ("10s", "is inconclusive"), ("15s", "is met")] {
        let Called { out, err, .. } = on(&document, &format!("ask --seed 1 --require outage<{limit}"));
        assert!(out.contains(verdict) || err.contains(verdict), "{limit}: {out}{err}");
    }
}

#[test]
fn a_write_that_was_lost_with_its_leader_is_old_news_once_the_next_one_serves() {
    for event in [json!({ "order": { "node": "n1", "order": "remove" } }), json!({ "crash": "n1" })] {
        let read =
            json!({ "at": "30s", "do": { "request": { "client": "c1", "op": { "read": { "key": 0 } } } } });
        let document = json!({
            "until": "40s", "params": { "preset": "etcd-3.6", "first_leader": "n1" }, "clients": [{ "home": "n2" }],
            "script": [{ "at": "10s", "do": event }, write_at("10.05s"), read],
        });
        let out = on(&document, "run").out;
        assert!(out.contains("! Was unavailable for c1"), "{out}");
    }
}
