//! Clients that behave as Cassandra's drivers do.

use netsplit_sim::history::{Outcome, Value};
use netsplit_sim::time::SimTime;
use serde_json::json;

use super::availability::finished;

/// The percentage of requests that are served from `after` ms on, with these faults at 2 s.
fn served(mut params: serde_json::Value, faults: &[serde_json::Value], after: u64) -> usize {
    params["preset"] = json!("cassandra");
    let (_, run) = finished(&json!({
        "protocol": "quorum-replication", "nodes": 3, "until": "10s", "params": params,
        "clients": [{ "home": "n1" }], "load": [{ "client": "c1", "rate": 50 }],
        "script": Vec::from_iter(faults.iter().map(|fault| json!({ "at": "2s", "do": fault }))),
    }));
    let period = SimTime::from_millis(after)..SimTime::from_millis(9_000);
    let rows = Vec::from_iter(run.history().iter().filter(|row| period.contains(&row.invoked.time)));
    100 * rows.iter().filter(|row| matches!(row.returned, Some((_, Outcome::Ok(_))))).count() / rows.len()
}

#[test]
fn a_crashed_coordinator_is_skipped_at_once_and_a_silent_one_after_a_timeout() {
    for (fault, after) in [(json!({ "crash": "n1" }), 2_001), (json!({ "pause": "n1" }), 5_000)] {
        let faults = [fault];
        assert_eq!(
            [false, true].map(|skips| served(json!({ "skip_dead_coordinator": skips }), &faults, after)),
            [0, 100]
        );
    }
}

#[test]
fn a_coordinator_that_has_left_the_ring_is_left() {
    let leave = [json!({ "order": { "node": "n1", "order": "leave" } })];
    assert_eq!(
        [false, true].map(|skips| served(json!({ "n": 2, "skip_dead_coordinator": skips }), &leave, 7_000)),
        [0, 100]
    );
}

#[test]
fn two_and_three_need_as_many_replicas() {
    let crashes = [json!({ "crash": "n2" }), json!({ "crash": "n3" })];
    let with = |level| {
        [0, 1, 2]
            .map(|down| served(json!({ "read_level": level, "write_level": level }), &crashes[..down], 3_000))
    };
    assert_eq!(["TWO", "THREE"].map(with), [[100, 100, 0], [100, 0, 0]]);
}

#[test]
fn a_later_write_loses_to_a_faster_clock_but_not_to_its_own_client() {
    let read = |client_timestamps: bool, first: &str| {
        let request =
            |at, client, op| json!({ "at": at, "do": { "request": { "client": client, "op": op } } });
        let (_, run) = finished(&json!({
            "protocol": "quorum-replication", "nodes": 3, "until": "8s", "clients": [{}, {}],
            "params": { "preset": "cassandra", "client_timestamps": client_timestamps },
            "script": [
                request("5s", first, json!({ "write": { "key": 0, "value": 2 } })),
                { "at": "5.5s", "do": { "clock_offset": { "node": "c2", "by": "-3s" } } },
                request("6s", "c2", json!({ "write": { "key": 0, "value": 1 } })),
                request("7s", "c1", json!({ "read": { "key": 0 } })),
            ],
        }));
        run.history()[2].returned.clone().unwrap().1
    };
    assert_eq!(
        [read(false, "c1"), read(true, "c1"), read(true, "c2")],
        [1, 2, 1].map(|it| Outcome::Ok(Value::Number(it)))
    );
}
