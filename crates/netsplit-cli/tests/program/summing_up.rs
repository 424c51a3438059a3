//! The summary of `netsplit run`: no tick stands beside a failure, and nothing is ignored in silence.

use serde_json::{Value, json};

use crate::shell::{Called, file_with, netsplit, netsplit_reading};

fn run(document: &Value) -> Called {
    netsplit_reading(&["run", "-"], &document.to_string())
}

fn summary(document: &Value) -> Value {
    let called = netsplit_reading(&["run", "-", "--json"], &document.to_string());
    serde_json::from_str(&called.out).expect(&called.err)
}

#[track_caller]
fn says(called: &Called, lines: &[&str]) {
    assert!(lines.iter().all(|line| called.out.contains(line)), "{lines:?}\n{}{}", called.out, called.err);
}

fn at(millis: u32, what: Value) -> Value {
    Value::from_iter([("at", json!(format!("{millis}ms"))), ("do", what)])
}

fn request(millis: u32, client: &str, op: &Value) -> Value {
    at(millis, json!({ "request": { "client": client, "op": op } }))
}

fn write(millis: u32, client: &str, value: i64) -> Value {
    request(millis, client, &json!({ "write": { "key": 0, "value": value } }))
}

fn read(millis: u32, client: &str) -> Value {
    request(millis, client, &json!({ "read": { "key": 0 } }))
}

/// Three servers, with c1 at the first and c2 at the last.
fn cluster(protocol: &str, params: &Value, script: &[Value]) -> Value {
    json!({ "protocol": protocol, "params": params, "nodes": 3, "until": "6s", "script": script,
        "clients": [{ "home": "n1" }, { "home": "n3" }] })
}

fn behind_a_wall() -> Vec<Value> {
    let wall = at(600, json!({ "wall": { "id": 1, "cuts": ["n1,c1|n2,n3,c2"] } }));
    vec![write(100, "c1", 1), read(400, "c2"), wall, write(1_500, "c2", 2), read(2_500, "c1")]
}

#[test]
fn behind_one_wall_cp_is_unavailable_and_ap_and_ca_are_inconsistent() {
    let store = |params| run(&cluster("register", &params, &behind_a_wall()));
    let cp = store(json!({ "design": "cp" }));
    says(
        &cp,
        &["✓ Consistent so far: 3 answers are linearizable", "✗ Unavailable for c1: 3 served, 1 refused"],
    );
    assert!(!cp.out.contains('!'), "a lagging replica is no alarm: {}", cp.out);
    let ap = store(json!({ "design": "ap" }));
    says(&ap, &["✗ Not consistent (never promised): c1 read A after B was written", "✓ Available: 4 served"]);
    let ca = store(json!({ "design": "ca", "failover": true }));
    says(
        &ca,
        &[
            "✗ Not consistent: c1 read A after B",
            "walls, which the protocol assumes away",
            "✗ “Single primary”",
        ],
    );
    assert_eq!([cp.code, ap.code, ca.code], [0, 1, 1], "an outage does not change the exit code");
}

#[test]
fn a_client_is_available_again_only_once_it_has_been_served() {
    let mut script = behind_a_wall();
    script.push(at(4_000, json!({ "remove_wall": 1 })));
    says(&run(&cluster("register", &json!({}), &script)), &["! Was unavailable for c1"]);
    script.push(read(4_500, "c1"));
    says(&run(&cluster("register", &json!({}), &script)), &["! Available again after 0.48 s to 2.12 s"]);
}

#[test]
fn reads_that_are_served_do_not_hide_writes_that_are_not() {
    let script = [at(50, json!({ "crash": "n2" })), write(100, "c1", 1), read(2_000, "c1")];
    let called = run(&cluster("quorum-replication", &json!({ "w": 3, "r": 1 }), &script));
    says(&called, &["✗ Writes unavailable for c1: 1 served, 1 timed out"]);
}

#[test]
fn a_compare_and_set_that_answers_no_is_served_unless_the_store_has_none() {
    let script = [request(1_000, "c1", &json!({ "cas": { "key": 0, "expected": 5, "value": 6 } }))];
    let raft = summary(&cluster("raft", &json!({}), &script));
    assert_eq!(raft["requests"], json!({ "served": 1, "refused": 0, "timed_out": 0, "waiting": 0 }));
    assert_eq!((&raft["availability"]["status"], &raft["caveats"]), (&json!("ok"), &json!([])));
    for protocol in ["register", "quorum-replication", "gossip"] {
        let called = run(&cluster(protocol, &json!({}), &script));
        says(
            &called,
            &["0 served, 1 refused", "? Unsupported operation (compare-and-set)", "has read and write"],
        );
        assert!(!called.out.contains("✓ Available"), "{}", called.out);
    }
}

#[test]
fn a_store_that_invents_its_answers_is_not_consistent() {
    let script = file_with("inventing.rhai", "fn on_request(r) { reply(r, 777); }");
    says(&netsplit(&["run", &script]), &["✗ Not consistent: c", "which no accepted write stored"]);
}

#[test]
fn a_write_that_loses_to_a_fast_clock_is_lost_and_a_concurrent_overwrite_is_not() {
    let params = json!({ "reconciliation": "last_writer_wins" });
    let mut skewed = cluster("quorum-replication", &params, &[write(100, "c1", 1), write(900, "c2", 2)]);
    skewed["clocks"] = json!([{ "node": "n1", "offset": "5s" }]);
    says(&run(&skewed), &["✗ 1 acknowledged write is lost"]);
    let tie =
        run(&cluster("register", &json!({}), &[write(100, "c1", 1), write(100, "c2", 2), read(900, "c1")]));
    assert!(
        tie.out.ends_with("\n\n✓ Consistent so far: 3 answers are linearizable\n✓ Available: 3 served\n"),
        "{}",
        tie.out
    );
}

#[test]
fn a_run_in_which_nothing_could_fail_gets_no_tick() {
    for protocol in ["raft", "multi-paxos", "pbft", "register", "quorum-replication", "gossip"] {
        let called = run(&json!({ "protocol": protocol, "until": "10ms" }));
        assert!(called.code == 0 && !called.out.contains('✓'), "{}{}", called.out, called.err);
    }
}

#[test]
fn a_cluster_in_a_map_is_checked_for_its_own_properties() {
    let mut document = json!({ "protocol": "services", "until": "3s", "load": [{ "client": "c1", "rate": 10, "start": "1s" }],
        "map": { "parts": [
            { "name": "users", "kind": "users", "calls": ["shop"] },
            { "name": "shop", "kind": "service", "calls": ["orders"] },
            { "name": "orders", "kind": "database", "replicas": 3, "replication": "raft" }] } });
    says(&run(&document), &["✓ Correct so far: Clusters are safe"]);
    document["script"] =
        json!([at(1_900, json!({ "crash_losing_disk": "n2" })), at(2_000, json!({ "restart": "n2" }))]);
    says(
        &run(&document),
        &["✗ “Clusters are safe” violated at 2.000 s: orders", "violates “Terms increase”"],
    );
}

#[test]
fn a_property_that_gives_up_is_not_checked_in_a_run_and_in_a_search() {
    let code = r#"fn start() {} fn always_fine(nodes) { not_checked("It is too hard."); }"#;
    let script = file_with("giving-up.rhai", code);
    says(
        &netsplit(&["run", &script]),
        &["? Only partly checked", "? “Always fine” not checked: It is too hard"],
    );
    says(&netsplit(&["find", &script, "--runs", "3"]), &["3 of them could not be judged"]);
}

#[test]
fn the_first_chord_gets_no_tick_after_the_crashes_at_which_it_gives_up() {
    let crashes = ["n2", "n4", "n6"].map(|node| at(500, json!({ "crash": node })));
    let called = run(
        &json!({ "protocol": "script", "params": { "code": "chord" }, "nodes": 8, "until": "1s", "script": crashes }),
    );
    says(&called, &["? Only partly checked", "? “Always one ordered ring” not checked"]);
}

#[test]
fn entries_without_effect_are_listed_with_the_reason() {
    let script = [
        at(100, json!({ "restart": "n1" })),
        at(200, json!({ "fire_timer": { "node": "n1", "timer": 77 } })),
        at(300, json!({ "order": { "node": "n2", "order": "join" } })),
    ];
    let caveats = &summary(&cluster("quorum-replication", &json!({}), &script))["caveats"];
    for (index, why) in
        ["it is not crashed", "that timer is not running", "it changes nothing"].iter().enumerate()
    {
        assert!(caveats[index]["detail"].as_str().is_some_and(|detail| detail.ends_with(why)), "{caveats:#}");
    }
}

#[test]
fn options_that_leave_expectations_unchecked_say_so() {
    for (option, value) in [("--seed", "99"), ("--until", "1s")] {
        let called = netsplit(&["run", "register/cp-minority", option, value]);
        assert!(called.err.contains("were not checked") && called.err.contains(option), "{}", called.err);
    }
}

#[test]
fn what_was_found_instead_of_an_expectation_is_told_in_words() {
    let mut document = cluster("register", &json!({}), &[write(100, "c1", 2), read(900, "c1")]);
    document["expect"] = json!([{ "any": [{ "op": { "client": "c1", "n": 2, "outcome": "fail" } }] }]);
    says(&run(&document), &["✗ operation 2 of c1 does not take effect; found: the answer B at "]);
}

#[test]
fn a_fault_that_no_request_has_met_gets_no_tick() {
    let script = [write(100, "c1", 1), at(900, json!({ "crash_losing_disk": "n1" }))];
    let called = run(&cluster("quorum-replication", &json!({}), &script));
    says(
        &called,
        &["? Only partly checked", "– No answer since the fault: 1 served", "? Assumption violated"],
    );
}

#[test]
fn a_busy_client_does_not_hide_a_quiet_one_that_is_cut_off() {
    let wall = at(500, json!({ "wall": { "id": 1, "cuts": ["c2|n1,n2,n3"] } }));
    let mut document = cluster("register", &json!({}), &[wall, read(600, "c2")]);
    document["load"] = json!([{ "client": "c1", "rate": 20 }]);
    says(&run(&document), &["✗ Unavailable for c2"]);
}

#[test]
fn a_fault_is_tested_by_an_answer_that_was_sent_after_it() {
    says(&netsplit(&["run", "#scenario=multi-paxos/hole-in-the-log&t=2000000"]), &["✓ Available"]);
    // The write takes four hops of 15 ms, so its answer is under way after 55 ms.
    for (millis, verdict) in [(1_005, "✓ Available"), (1_055, "– No answer since the fault")] {
        let script = [write(1_000, "c1", 1), at(millis, json!({ "crash": "n3" }))];
        let mut document = cluster("quorum-replication", &json!({}), &script);
        document["network"] = json!({ "link": { "delay": { "constant": "15ms" } } });
        says(&run(&document), &[verdict]);
    }
}
