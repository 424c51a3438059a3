//! Passes that were not earned, and failures that were invented.

use netsplit_seeds::scaled;
use serde_json::{Value, json};

use crate::shell::{Called, netsplit_reading};

/// Runs a command on standard input.
fn call(command: &str, input: &str) -> Called {
    let mut words = Vec::from_iter(command.split(' '));
    words.insert(1, "-");
    netsplit_reading(&words, input)
}

#[track_caller]
fn assert_says(code: i32, words: &str, command: &str, input: &impl ToString) {
    let called = call(command, &input.to_string());
    let has_words = called.out.contains(words) || called.err.contains(words);
    assert!(called.code == code && has_words, "{command}: no {code} with “{words}” in {called:?}");
}

fn cluster(more: &Value) -> Value {
    let mut cluster = json!({ "nodes": 3, "until": "20s", "clients": [{}], "load": [{ "client": "c1", "rate": 20, "start": "1s" }] });
    cluster.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    cluster
}

#[test]
fn a_threshold_holds_for_each_route() {
    let map = json!({ "protocol": "services", "until": "30s", "load": [{ "client": "c1", "rate": 200 }], "map": { "parts": [
        { "name": "users", "kind": "users", "calls": ["gw"] },
        { "name": "gw", "kind": "gateway", "managed": true, "calls": [{ "to": "browse", "share": 97 }, { "to": "checkout", "share": 3 }] },
        { "name": "browse", "kind": "service", "managed": true },
        { "name": "checkout", "kind": "service" },
    ] } });
    assert_says(1, "the route checkout", "ask --crash checkout --seeds 0..3 --require failed<10%", &map);
    assert_says(1, "the route checkout", "review --seeds 0..2 --require failed<10%", &map);
    assert_says(0, "", "ask --seeds 0..3 --require failed<10%", &map);
}

#[test]
fn a_threshold_holds_for_each_client_unless_its_few_requests_fail_by_chance() {
    let load =
        json!([{ "client": "c1", "rate": 100, "start": "1s" }, { "client": "c2", "rate": 1, "start": "1s" }]);
    let clients = json!([{ "home": "n1" }, { "home": "n2" }]);
    let cut = json!([{ "do": "cut", "target": "c2", "at": "5s", "for": "10s" }]);
    let cut_off = cluster(&json!({ "clients": clients, "load": load, "faults": cut }));
    assert_says(1, "of c2", "ask --seeds 0..3 --require failed<10%", &cut_off);
    // One of the twenty requests of c2 is slow now and then, which is more than 1 %.
    let sound = cluster(&json!({ "clients": clients, "load": load }));
    for seed in 0..10 {
        assert_says(0, "", &format!("ask --seed {seed} --require p95<135ms"), &sound);
    }
}

#[test]
fn a_threshold_holds_during_a_spike() {
    let load = json!([{ "client": "c1", "rate": 100, "start": "1s", "spike": { "to": 500, "at": "20s", "for": "1s" } }]);
    let spiky = cluster(&json!({ "until": "60s", "load": load }));
    assert_says(1, "during the spike", "ask --seed 1 --service-time 2ms --require p50<200ms", &spiky);
}

#[test]
fn numbers_that_were_dropped_earn_no_pass() {
    let chart = "flowchart LR\nu([Users]) --> api[API x1, 500 ms, 4 threads]";
    assert_says(1, "lacks the settings in the labels", "review --seeds 0..2 --require capacity>400", &chart);
}

#[test]
fn a_written_file_with_two_readings_is_refused() {
    let lossy = cluster(&json!({ "network": { "link": { "loss": 40 } } }));
    assert_says(2, "for 40 %, write 400000", "ask --require failed<1%", &lossy);
    assert_says(
        2,
        "10 nanoseconds",
        "run",
        &cluster(&json!({ "script": [{ "at": 10, "do": { "crash": "n1" } }] })),
    );
    assert_says(2, "given twice", "run", &r#"{"nodes": 3, "script": [], "script": []}"#);
    assert_says(0, "", "run", &cluster(&json!({ "engine": 1, "network": { "link": { "loss": 40 } } })));
}

#[test]
fn expectations_are_checked_where_they_still_apply() {
    let leaders = json!({ "together": { "name": "role", "is": "leader", "at_least": 3, "at": "1s" } });
    let scenario = json!({ "nodes": 3, "until": "3s", "expect": [leaders] });
    for command in ["run --seed 2", "run --until 2s", "run --until 4s", "run --set pre_vote=true"] {
        assert_says(3, "✗", command, &scenario);
    }
    for command in ["run --until 500ms", "sweep --seeds 0..2 --judge="] {
        assert_says(0, "1 expectation was not checked", command, &scenario);
    }
}

#[test]
fn many_runs_pass_only_if_they_meet_the_expectations_that_apply_to_them() {
    let leaders =
        |least| json!({ "together": { "name": "role", "is": "leader", "at_least": least, "at": "2s" } });
    let status = |is| json!({ "field": { "node": "n1", "name": "status", "is": is, "at": "2s" } });
    let expecting = |expectation| cluster(&json!({ "until": "3s", "expect": [expectation] }));
    for command in ["sweep --seeds 5..7", "sweep --seeds 5..7 --vary nodes=3,5", "ask", "ask --seeds 5..7"] {
        for unmet in [leaders(3), status("crashed")] {
            assert_says(3, "does not meet an expectation", command, &expecting(unmet));
        }
        assert_says(0, "", command, &expecting(leaders(1)));
    }
    let followers = json!({ "together": { "name": "role", "is": "follower", "at_least": 2, "at": "2s" } });
    for command in ["sweep --seeds 5..7 --vary nodes=2,3", "sweep --seeds 5..7 --nodes 2", "ask --nodes 2"] {
        assert_says(3, "does not meet an expectation", command, &expecting(followers.clone()));
    }
}

#[test]
fn a_history_without_requests_meets_no_expectation() {
    let expect = json!([{ "verdict": { "model": "linearizable", "is": "ok" } }]);
    let idle =
        json!({ "protocol": "register", "params": { "design": "ap" }, "until": "3s", "expect": expect });
    assert_says(3, "untested", "run", &idle);
}

#[test]
fn a_damaged_line_leaves_the_verdict_open() {
    let log = |last| {
        let rows = ["0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :read nil", "1 :ok :read 1", last];
        String::from_iter(rows.map(|row| format!("INFO  jepsen.util - {row}\n")))
    };
    for damaged in ["1 :OK :read 2", "1 ok :read 2", ":ok :read 2", "1 :ok"] {
        assert_says(3, "Line 5", "check", &log(damaged));
    }
    for remark in ["3 nodes are up", "Analysis complete"] {
        assert_says(0, "skipped", "check", &log(remark));
    }
}

#[test]
fn a_command_that_measures_also_checks_the_history() {
    let own_copy = "fn start() { this.v = #{}; } \
                    fn on_request(r) { if r.op == \"write\" { this.v[r.key] = r.value; reply(r, r.value); } else { reply(r, this.v[r.key]); } }";
    let file = crate::shell::file_with("own-copy.rhai", own_copy);
    for command in ["sweep --vary nodes=3,5 --seeds 0..5", "ask --rate 20 --crash n3 --seeds 0..3"] {
        for (option, code) in [(None, 1), (Some("--judge="), 0)] {
            let words = Vec::from_iter(command.split(' ').chain(option).chain([&*file]));
            let called = crate::shell::netsplit(&words);
            assert_eq!(called.code, code, "{called:?}");
        }
    }
}

#[test]
fn a_write_is_lost_by_one_rule() {
    let failover = "leader-follower L F\nAlice writes A at L, reaching nobody\nF is promoted\nL follows F";
    assert_says(1, "1 acknowledged write is lost", "run", &failover);
    for not_lost in [
        "cp 3\nAlice writes A at S3, reaching nobody\nBob writes B at S3\nwait 1s\nexpect B is not lost",
        "ap 2\nAlice writes old at S1, reaching nobody\nAlice writes new at S2, reaching nobody\nwait 1s\nexpect old is not lost",
    ] {
        assert_says(0, "", "run", &not_lost);
    }
}

#[test]
fn a_client_whose_requests_go_on_timing_out_is_not_available_again() {
    let wall = json!([{ "at": "3s", "do": { "wall": { "id": 1, "cuts": ["n1|n2"] } } }]);
    let one_link = cluster(&json!({
        "params": { "preset": "etcd-3.6", "first_leader": "n1" }, "clients": [{ "home": "n2" }],
        "load": [{ "client": "c1", "rate": 10, "start": "1s" }], "script": wall,
    }));
    for seed in 1..=6 {
        let called = call(&format!("run --seed {seed}"), &one_link.to_string());
        assert!(called.out.contains("timed out") && !called.out.contains("Available again"), "{called:?}");
    }
}

#[test]
fn an_order_whose_aim_holds_casts_no_doubt() {
    let order = json!([{ "at": "2s", "do": { "order": { "node": "n1", "order": "make-leader" } } }]);
    let load = json!([{ "client": "c1", "rate": 20, "start": "3s" }]);
    let leading = cluster(&json!({ "params": { "first_leader": "n1" }, "load": load, "script": order }));
    assert_says(0, "", "ask --seeds 0..3 --require failed<2%", &leading);
}

#[test]
fn a_median_that_stays_several_times_as_high_is_not_normal() {
    let map = json!({ "protocol": "services", "until": "40s", "load": [{ "client": "c1", "rate": 100, "keys": 300, "reads": 1_000_000 }],
        "network": { "link": { "delay": { "constant": "1ms" } } },
        "map": { "parts": [
            { "name": "users", "kind": "users", "calls": ["api"] },
            { "name": "api", "kind": "service", "managed": true, "calls": [{ "to": "cache", "timeout": "5ms" }, "db"] },
            { "name": "cache", "kind": "cache" },
            { "name": "db", "kind": "database", "managed": true, "time": "60ms", "workers": 100 },
        ] } });
    assert_says(0, "stayed slower", "ask --of reads --crash cache --for ever --seeds 0..3", &map);
}

#[test]
fn a_fault_that_leaves_no_trace_is_never_followed_by_slowness() {
    for case in 0..scaled(200).max(40) {
        let rate = [2, 3, 5, 10, 20, 50, 200][case as usize % 7];
        let (input, victim) = if case % 4 == 3 {
            (json!({ "nodes": 3 + case % 3, "params": { "first_leader": "n1" }, "clients": [{ "home": "n1" }] }).to_string(), "n3")
        } else {
            // Names that differ only in a number would be instances of one part.
            let names = |stem: &str, count: u64| {
                Vec::from_iter(('a'..).take(count as usize).map(|end| format!("{stem}{end}x")))
            };
            let short = names("Page", 3 + case % 11).join(" & ");
            let long = names("Step", 2 + case % 5).join(" --> ");
            (
                format!(
                    "flowchart LR\nUsers --> LB[Load balancer]\nLB --> {short} & Stepax\n{long} --> DB[(Postgres)]"
                ),
                "Pageax",
            )
        };
        let called =
            call(&format!("ask --rate {rate} --crash {victim} --for 5s --of all --seed {case}"), &input);
        assert!(called.code == 0 && !called.out.contains("slower"), "case {case}, {input}: {called:?}");
    }
}

#[test]
fn a_safety_property_that_gave_up_leaves_the_result_open() {
    let all =
        |at, what: &'static str| ["n2", "n3", "n4"].map(|node| json!({ "at": at, "do": { what: node } }));
    let wiped = json!({ "protocol": "services", "until": "10s", "load": [{ "client": "c1", "rate": 20 }],
        "script": ([all("4s", "crash_losing_disk"), all("4100ms", "restart")].concat()),
        "map": { "parts": [
            { "name": "users", "kind": "users", "calls": ["api"] },
            { "name": "api", "kind": "service", "calls": ["db"] },
            { "name": "db", "kind": "database", "replicas": 3, "replication": "quorum" },
        ] } });
    assert_says(3, "not checked", "run", &wiped);
    for command in ["ask", "sweep --seeds 0..2"] {
        assert_says(3, "gave up checking the property nothing-lost", command, &wiped);
        assert_says(0, "", &format!("{command} --judge="), &wiped);
    }
    assert_says(3, "Inconclusive for nothing-lost", "find --with crash,restart,disk-loss --runs 100", &wiped);
}

/// The slow clock of n2 loses the second write, and nobody reads.
fn unread_loss() -> Value {
    let write = |at, client, value| json!({ "at": at, "do": { "request": { "client": client, "op": { "write": { "key": 0, "value": value } } } } });
    json!({
        "protocol": "quorum-replication", "nodes": 3, "until": "4s", "params": { "reconciliation": "last_writer_wins" },
        "clocks": [{ "node": "n2", "offset": "-5s" }], "clients": [{}, { "home": "n2" }],
        "script": [write("1s", "c1", 1), write("2s", "c2", 2)],
    })
}

#[test]
fn a_model_that_is_required_needs_evidence() {
    for command in ["ask --judge linearizable", "sweep --seeds 0..2 --judge regular"] {
        assert_says(3, "no run puts the model", command, &unread_loss());
    }
}

#[test]
fn check_and_find_fail_on_a_loss_that_nobody_has_read() {
    assert_says(1, "acknowledged but lost", "check", &unread_loss());
    assert_says(1, "acknowledged but lost", "check --json", &unread_loss());
    assert_says(3, "acknowledged but lost", "check --consistency regular", &unread_loss());
    assert_says(1, "", "find --runs 1", &unread_loss());
}

#[test]
fn timeouts_that_happen_anyway_are_not_blamed_on_a_fault() {
    let map = |time| {
        json!({ "protocol": "services", "until": "20s", "network": { "link": { "delay": { "constant": "1ms" } } },
        "load": [{ "client": "c1", "rate": 20, "start": "1s" }],
        "map": { "parts": [
            { "name": "users", "kind": "users", "calls": ["lb"] },
            { "name": "lb", "kind": "balancer", "managed": true, "calls": ["api"] },
            { "name": "api", "kind": "service", "instances": 2, "time": time },
        ] } })
    };
    // One request in 200 times out, and with this seed the last one does.
    assert_says(0, "", "review --seed 3 --require recovers", &map("200ms"));
    // One in 25 does, but none of the few before the fault.
    let called = call("review --seed 0", &map("300ms").to_string());
    assert!(called.code == 0 && !called.out.contains("still failing"), "{called:?}");
}

#[test]
fn a_short_fault_between_two_requests_hides_no_long_outage() {
    let ask = |limit| format!("ask --pause n3 --at 3s --for 200ms --until 10s --require outage<{limit}");
    let seldom = cluster(&json!({ "load": [{ "client": "c1", "rate": 4, "start": "1s" }] }));
    assert_says(0, "is met", &ask("6s"), &seldom);
    assert_says(1, "inconclusive", &ask("100ms").replace("--pause", "--seed 1 --pause"), &seldom);
}

#[test]
fn the_causes_of_a_failure_point_into_the_scenario() {
    let mut scenario = unread_loss();
    scenario["clocks"] = json!([{ "node": "n3", "offset": "1ms" }, { "node": "n2", "offset": "-5s" }]);
    let report: Value = serde_json::from_str(&call("run --json", &scenario.to_string()).out).unwrap();
    assert_eq!(report["explanation"]["causes"], json!(["/clocks/1"]));
    assert_eq!(report["explanation"]["flaws"], json!([]));
    assert_eq!(report["explanation"]["sentences"][0], "n2's clock is 5.000 s behind.");
}
