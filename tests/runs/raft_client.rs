//! A Raft client whose timeout is too short to try every server.

use netsplit_sim::history::Outcome;
use serde_json::json;

use super::availability::finished;

/// Whether the last request is served, long after a wall has left the client with the majority.
fn is_served_again(timeout_ms: u32, moves_on: bool) -> bool {
    let workload =
        json!({ "start": "500ms", "think": { "constant": "100ms" }, "keys": 1, "reads": 0, "count": 30 });
    let (_, run) = finished(&json!({
        "protocol": "raft", "seed": "11", "until": "20s",
        "params": { "client_timeout": format!("{timeout_ms}ms"), "client_moves_on": moves_on },
        "clients": [{ "home": "n3", "workload": { "closed": workload } }],
        "script": [{ "at": "1s", "do": { "wall": { "id": 1, "cuts": ["n1,n2|n3,n4,n5,c1"] } } }],
    }));
    matches!(run.history().last().unwrap().returned_by(run.step()), Some((_, Outcome::Ok(_))))
}

#[test]
fn it_finds_the_new_leader_if_it_moves_on() {
    assert!(!is_served_again(250, false));
    for timeout_ms in (100..500).step_by(10) {
        assert!(is_served_again(timeout_ms, true), "{timeout_ms} ms");
    }
}

#[test]
fn so_does_the_caller_of_a_cluster_in_a_map() {
    let is_served = |moves_on: bool| {
        let (_, run) = finished(&json!({
            "protocol": "services", "until": "10s", "network": { "link": { "delay": { "constant": "1ms" } } },
            "map": { "parts": [
                { "name": "users", "kind": "users", "calls": [{ "to": "api" }] },
                { "name": "api", "kind": "service", "calls": [{ "to": "db", "timeout": "80ms" }] },
                { "name": "db", "kind": "database", "replicas": 3, "replication": "raft", "client_moves_on": moves_on },
            ] },
            "load": [{ "client": "c1", "rate": 10 }],
            "faults": [{ "do": "crash", "target": "leader", "at": "2s" }],
        }));
        run.history().iter().rev().take(20).any(|row| matches!(row.returned, Some((_, Outcome::Ok(_)))))
    };
    assert_eq!([false, true].map(is_served), [false, true]);
}
