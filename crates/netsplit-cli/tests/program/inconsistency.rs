//! Inconsistent histories and lost writes fail `run` and `sweep`, unless they are expected.

use serde_json::{Value, json};

use crate::shell::{Called, netsplit, netsplit_reading};

/// n3 is cut off, and answers a read with what it has.
fn stale_read(expect: &Value) -> String {
    let scenario = json!({
        "protocol": "register", "params": { "design": "ap" }, "nodes": 3, "until": "1s",
        "clients": [{ "home": "n1" }, { "home": "n3" }],
        "script": [
            { "at": "10ms", "do": { "wall": { "id": 1, "cuts": ["n1,n2|n3"] } } },
            { "at": "100ms", "do": { "request": { "client": "c1", "op": { "write": { "key": 0, "value": 1 } } } } },
            { "at": "600ms", "do": { "request": { "client": "c2", "op": { "read": { "key": 0 } } } } },
        ],
        "expect": expect,
    });
    scenario.to_string()
}

#[track_caller]
fn assert_exits(code: i32, command: &str, input: &str) -> Called {
    let called = netsplit_reading(&Vec::from_iter(command.split(' ')), input);
    assert_eq!(called.code, code, "{command}\n{input}\n{called:?}");
    called
}

#[test]
fn a_stale_read_fails_a_run_unless_the_scenario_expects_it() {
    for command in ["run -", "run - --json"] {
        assert!(assert_exits(1, command, &stale_read(&json!([]))).err.contains("if that is intended"));
    }
    assert_exits(1, "run - --digest", &stale_read(&json!([])));
    assert_exits(1, "run -", &stale_read(&json!([{ "op": { "client": "c2", "n": 1, "outcome": "ok" } }])));
    for name in ["raft/stale-local-read", "quorum-replication/hint-window"] {
        assert_eq!(netsplit(&["run", name]).code, 0, "{name} expects the stale value");
    }
    assert_exits(0, "run - --until 300ms", &stale_read(&json!([])));
    let expected = stale_read(&json!([{ "verdict": { "model": "linearizable", "is": "violation" } }]));
    for command in ["run -", "run - --seed 5", "run - --until 2s"] {
        assert_exits(0, command, &expected);
    }
}

#[test]
fn a_stale_read_fails_a_sweep_unless_the_scenario_expects_it() {
    let called = assert_exits(1, "sweep - --seeds 3..6", &stale_read(&json!([])));
    assert!(called.err.contains("seed 3 violates the model linearizable"), "{called:?}");
    for models in ["--judge=", "--judge=sequential"] {
        assert_exits(0, &format!("sweep - --seeds 3..6 {models}"), &stale_read(&json!([])));
    }
    let expected = stale_read(&json!([{ "verdict": { "model": "linearizable", "is": "violation" } }]));
    assert_exits(0, "sweep - --seeds 3..6", &expected);
    assert_exits(1, "sweep - --seeds 3..6 --judge=linearizable", &expected);
}

#[test]
fn a_sweep_holds_a_store_to_its_own_model() {
    let called = netsplit(&["sweep", "quorum-replication/pending-replica", "--seeds", "0..2"]);
    assert!(called.code == 0 && called.out.contains("linearizable,regular"), "{called:?}");
}

#[test]
fn a_sweep_whose_check_gives_up_does_not_pass() {
    let called = netsplit(&["sweep", "raft/minority-leader", "--seeds", "0..2", "--steps", "1"]);
    assert_eq!(called.code, 3, "{called:?}");
}

#[test]
fn a_sequence_must_expect_its_stale_read() {
    let text = "quorums 3\nset r=1, w=1\nAlice writes A at S1, reaching nobody\nBob reads at S3\n";
    assert_exits(1, "run -", text);
    assert_exits(0, "run -", &format!("{text}expect the read returns nothing\n"));
}

#[test]
fn a_typed_history_must_expect_its_inconsistency() {
    let text = "history\nset initial=0\nC1: |--Wx1--|\nC2:           |--Rx0--|\n";
    assert_exits(1, "run -", text);
    assert_exits(0, "run -", &format!("{text}expect not linearizable\n"));
}

/// If the clock of n1 is ahead, both servers discard B in favour of the older A. Then C overwrites A, and no read has
/// seen the loss.
fn three_writes(offset: &str, expect: &Value) -> String {
    let write = |at, client, value| {
        let request = json!({ "client": client, "op": { "write": { "key": 0, "value": value } } });
        json!({ "at": at, "do": { "request": request } })
    };
    let scenario = json!({
        "protocol": "register", "params": { "design": "ap" }, "nodes": 2, "until": "2s",
        "clocks": [{ "node": "n1", "offset": offset }], "clients": [{ "home": "n1" }, { "home": "n2" }],
        "script": [write("100ms", "c1", 1), write("300ms", "c2", 2), write("900ms", "c2", 3)],
        "expect": expect,
    });
    scenario.to_string()
}

#[test]
fn a_later_write_does_not_hide_a_loss() {
    let lost = three_writes("500ms", &json!([]));
    for command in ["run -", "run - --until 800ms", "run - --until 901ms"] {
        let called = netsplit_reading(&Vec::from_iter(command.split(' ')), &lost);
        assert!(called.out.contains("✗ 1 acknowledged write is lost"), "{called:?}");
        assert!(called.code == 1 && called.out.contains("Why B was lost"), "{called:?}");
    }
    assert_exits(0, "run -", &three_writes("500ms", &json!([{ "lost": { "at_least": 1 } }])));
    assert_exits(0, "run -", &three_writes("0ms", &json!([])));
}

/// Two writes that do not overlap, of which the later has the earlier timestamp. Nobody reads.
fn lost_to_a_slow_clock(expect: &Value) -> String {
    let write = |at, client, value| json!({ "at": at, "do": { "request": { "client": client, "op": { "write": { "key": 0, "value": value } } } } });
    let setback = json!({ "at": "500ms", "do": { "clock_offset": { "node": "n2", "by": "-2s" } } });
    let script = [setback, write("1s", "c2", 2), write("1400ms", "c1", 3)];
    let scenario = json!({
        "protocol": "quorum-replication", "params": { "r": 1, "w": 2, "reconciliation": "last_writer_wins" },
        "nodes": 3, "until": "4s", "clients": [{ "home": "n2" }, { "home": "n3" }], "script": script, "expect": expect,
    });
    scenario.to_string()
}

#[test]
fn a_lost_write_fails_a_sweep_as_it_fails_a_run() {
    let unexpected = lost_to_a_slow_clock(&json!([]));
    assert_exits(1, "run -", &unexpected);
    let called = assert_exits(1, "sweep - --seeds 3..6", &unexpected);
    assert!(called.err.contains("seed 3 loses an acknowledged write"), "{called:?}");
    assert_exits(0, "sweep - --seeds 3..6 --judge=", &unexpected);
    let expected = lost_to_a_slow_clock(&json!([{ "lost": { "at_least": 1 } }]));
    for command in ["run -", "sweep - --seeds 3..6"] {
        assert_exits(0, command, &expected);
    }
}
