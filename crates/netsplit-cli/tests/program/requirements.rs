//! No verdict flatters: a requirement holds for reads and writes, during each fault and with every seed.

use serde_json::{Value, json};

use crate::shell::netsplit_reading;

/// Runs a command on a file, checks its exit code and some of its words, and returns its standard output.
#[track_caller]
fn check(file: &Value, line: &str, code: i32, parts: &[&str]) -> String {
    let called = netsplit_reading(&Vec::from_iter(line.split(' ')), &file.to_string());
    let has = |part: &&str| called.out.contains(part) || called.err.contains(part);
    assert!(called.code == code && parts.iter().all(has), "{line}: {called:?}");
    called.out
}

fn map(call: &Value, parts: &[Value]) -> Value {
    let users = json!({ "name": "users", "kind": "users", "calls": [call] });
    json!({ "parts": ([&[users], parts].concat()) })
}

/// Only one kind of request needs the part `back`. `reads` is their share, in percent.
fn needed_by(kind: &str, reads: u32) -> Value {
    let parts = [
        json!({ "name": "api", "kind": "service", "workers": 100, "calls": [{ "to": "back", "on": kind }] }),
        json!({ "name": "back", "kind": "service" }),
    ];
    let load = json!({ "client": "c1", "rate": 20, "reads": reads * 10_000 });
    json!({ "protocol": "services", "until": "30s", "load": [load], "map": map(&json!("api"), &parts) })
}

/// After the crash of one instance, a few requests fail until the balancer has noticed.
fn three_instances() -> Value {
    let balancer = json!({ "name": "lb", "kind": "balancer", "managed": true, "calls": ["api"] });
    map(&json!("lb"), &[balancer, json!({ "name": "api", "kind": "service", "instances": 3 })])
}

/// Its queue outlasts every run after a fault, but no request times out.
fn with_long_queue() -> Value {
    let api = json!({ "name": "api", "kind": "service", "workers": 1, "time": "40ms", "queue": 10_000 });
    map(&json!({ "to": "api", "timeout": "60s" }), &[api])
}

fn with_database(settings: &Value) -> Value {
    let api = json!({ "name": "api", "kind": "service", "time": "1ms", "workers": 8, "calls": ["db"] });
    let mut database = settings.clone();
    (database["name"], database["kind"], database["replicas"]) = ("db".into(), "database".into(), 3.into());
    map(&json!("api"), &[api, database])
}

#[test]
fn a_threshold_covers_reads_unless_writes_are_chosen() {
    let (file, line) = (needed_by("reads", 80), "ask - --crash back --seed 1 --require outage<1s");
    check(&file, line, 1, &["outage<1s is not met: outage is 10."]);
    let out = check(&file, &format!("{line} --of writes --link"), 0, &["cover only writes"]);
    let link = out.lines().last().expect("the link comes last");
    check(&Value::Null, &format!("ask {link} --seed 1 --require outage<1s"), 1, &["is not met"]);
}

#[test]
fn the_many_requests_of_one_kind_do_not_dilute_the_few_of_the_other() {
    for (kind, reads) in [("reads", 10), ("writes", 90)] {
        for command in ["ask - --crash back --of all", "review - --set api.managed=true"] {
            let line = format!("{command} --seed 1 --require failed<50%");
            check(&needed_by(kind, reads), &line, 1, &[&format!(" % ({kind} ")]);
        }
    }
}

#[test]
fn a_limit_on_a_rate_is_about_all_requests_together() {
    check(&needed_by("reads", 50), "ask - --seed 1 --require goodput>15/s", 0, &["is met"]);
}

#[test]
fn a_longer_run_does_not_dilute_a_fault() {
    let file = needed_by("reads", 80);
    for limit in ["failed<5%", "p95<1s", "goodput>15/s"] {
        let line = format!("ask - --crash api --until 300s --seed 1 --require {limit}");
        check(&file, &line, 1, &["is not met", "during the fault)"]);
        check(&file, &format!("{line} --when whole"), 0, &["is met"]);
    }
}

#[test]
fn nor_does_it_dilute_the_load_on_the_servers_that_are_left() {
    // 20 requests a second of 40 ms keep two workers 40 % busy, and one 80 %.
    let balancer = json!({ "name": "lb", "kind": "balancer", "managed": true, "health_check": "100ms", "calls": ["api"] });
    let api = json!({ "name": "api", "kind": "service", "instances": 2, "workers": 1, "time": "40ms", "spread": "constant" });
    let file = map(&json!("lb"), &[balancer, api]);
    let line = "ask - --crash n2 --until 300s --seed 1 --require utilisation<65%";
    check(&file, line, 1, &["is not met", "(during the fault)"]);
    check(&file, &format!("{line} --when whole"), 0, &["is met"]);
    check(&file, "review - --seed 1 --require utilisation<65%", 1, &["is not met"]);
}

#[test]
fn a_harmless_last_fault_does_not_vouch_for_an_earlier_one() {
    let mut file = needed_by("reads", 0);
    file["faults"] = json!([{ "do": "crash", "target": "n1", "at": "3s", "for": "3s" }]);
    let line = "ask - --crash back --seed 1 --when during --require failed<5%";
    check(&file, line, 1, &["during fault 1)"]);
    check(&file, &format!("{line} --fault 2"), 0, &["is met"]);
}

#[test]
fn a_threshold_holds_for_twenty_seeds_and_that_of_the_scenario() {
    let line = "ask --set preset=etcd-3.6 --nodes 3 --rate 50 --crash leader --require outage<1.4s";
    check(&Value::Null, line, 1, &["is not met", " of 20 seeds fail"]);
    check(&Value::Null, &format!("{line} --seed 11"), 0, &["is met"]);
    let mut file = needed_by("reads", 80);
    file["seed"] = "77".into();
    check(&file, "ask - --until 5s --require failed<1%", 0, &["0 of 21 seeds fail"]);
}

#[test]
fn a_fault_that_never_took_place_meets_no_threshold() {
    let mut file = needed_by("reads", 80);
    file["faults"] = json!([{ "do": "crash", "target": "n1", "at": "20s" }]);
    let line = "ask - --until 10s --seed 1 --require failed<1%";
    check(&file, line, 1, &["is inconclusive: the measured time ends before the fault"]);
}

#[test]
fn a_review_shows_the_worst_of_twenty_seeds() {
    let line = "review - --require failed<7% --json";
    let out = check(&three_instances(), line, 1, &["is not met", "of 20 seeds fail"]);
    let review: Value = serde_json::from_str(&out).expect("it is JSON");
    let row = crate::reviewing::row(&review, ["crash", "server", "api"]);
    assert!(review["seeds"] == 20 && row["failed"].as_f64() > Some(0.07), "{row}");

    let link = row["link"].as_str().expect("it has one");
    let again = check(&Value::Null, &format!("ask {link} --of all --when during --json"), 0, &[]);
    assert_eq!(serde_json::from_str::<Value>(&again).expect("it is JSON")["failed"], row["failed"]);
    check(&three_instances(), "review - --seeds 0..2 --require failed<30%", 0, &["run with 2 seeds"]);
}

#[test]
fn a_capacity_and_a_size_hold_for_every_seed() {
    // Without a queue, about 1 % of 87 requests a second are refused, so chance decides near that rate.
    let file = map(&json!("api"), &[json!({ "name": "api", "kind": "service", "workers": 4, "queue": 0 })]);
    let answer = |options: &str| -> Value {
        let line = format!("review - --json --require capacity>82 --serve 82 --p99 1s {options}");
        serde_json::from_str(&netsplit_reading(&Vec::from_iter(line.split(' ')), &file.to_string()).out)
            .expect("it is JSON")
    };
    let results = |review: &Value| {
        (review["requirements"][0]["met"] == false, review["size"]["settings"]["api.instances"].as_u64())
    };
    let each = [0, 1, 2, 3].map(|seed| results(&answer(&format!("--seed {seed}"))));
    let (fails, size) = results(&answer("--seeds 0..4"));
    assert!(each[0] < (fails, size), "the first seed must be a lucky one: {each:?}");
    assert_eq!((fails, size), (each.iter().any(|it| it.0), each.iter().filter_map(|it| it.1).max()));
}

#[test]
fn a_system_that_stays_slow_has_not_recovered() {
    check(
        &with_long_queue(),
        "review - --seed 1 --require recovers",
        1,
        &["is not met: see “api ", "stays slow"],
    );
    for limit in ["recovery<1h", "recovered>=100%"] {
        let line = format!("ask - --pause api --until 35s --seed 1 --require {limit}");
        check(&with_long_queue(), &line, 1, &["is not met", "stayed slower"]);
    }
}

#[test]
fn no_command_succeeds_with_settings_that_a_cluster_ignores() {
    const IGNORED: &str = "db is a Raft or quorum cluster, which ignores these settings: workers, time.";
    for replication in ["raft", "quorum"] {
        let file = with_database(&json!({ "replication": replication, "workers": 1, "time": "100ms" }));
        for (line, code) in [
            ("review - --seed 1 --require capacity>200", 1),
            ("ask - --until 5s --seed 1 --require failed<100%", 1),
            ("ask - --until 5s", 3),
            ("run - --until 5s", 3),
            ("sweep - --until 5s --seed 1", 3),
        ] {
            check(&file, line, code, &[IGNORED]);
        }
    }
    let file = with_database(&json!({ "replication": "raft" }));
    check(&file, "review - --seed 1 --set db.workers=1", 3, &["ignores these settings: workers."]);
    check(
        &file,
        "sweep - --until 5s --seed 1 --vary db.workers=1,16",
        3,
        &["ignores these settings: workers."],
    );
}

#[test]
fn no_capacity_is_certified_for_a_cluster() {
    let file = with_database(&json!({ "replication": "raft" }));
    check(&file, "review - --seed 1 --require capacity>200", 1, &["capacity>200 is inconclusive"]);
    check(&file, "review - --seed 1 --serve 100 --p99 1s", 3, &["The capacity may be lower"]);
}

#[test]
fn a_flaw_or_a_parameter_that_lacks_a_setting_gets_no_verdict() {
    for (line, need) in [
        ("find raft/playground --flaw lease-outlives-transfer", "read_mode is lease"),
        ("find register/lab-cp --flaw merge-by-sum", "design is ap"),
        ("find quorum-replication/playground --set quorum=strict --flaw hints-dropped", "quorum is sloppy"),
        ("find pbft/four-servers --flaw accept-twice", "behaviour is equivocates"),
        ("find pbft/lying-primary --flaw first-reply", "behaviour is lies_to_clients"),
        ("find raft/lease-outlives-transfer --set read_mode=log", "read_mode is lease"),
        ("check quorum-replication/playground --set write_level=ALL", "preset is cassandra"),
    ] {
        check(&Value::Null, line, 2, &[&format!("has no effect unless {need}")]);
    }
    let flawed = json!({ "flaws": ["lease-outlives-transfer"], "clients": [{}], "until": "3s" });
    for line in ["run -", "check -", "sweep - --seed 1"] {
        check(&flawed, line, 3, &["has no effect unless read_mode is lease"]);
    }
    let file =
        json!({ "protocol": "quorum-replication", "params": { "write_level": "ALL" }, "clients": [{}] });
    for line in ["find -", "ask - --require failed<1%"] {
        check(&file, line, 2, &["has no effect unless preset is cassandra"]);
    }
}

#[test]
fn a_table_of_sites_rests_on_twenty_seeds() {
    let runs = |options: &str| {
        let out = check(&Value::Null, &format!("sites 1 --json{options}"), 0, &[]);
        serde_json::from_str::<Value>(&out).expect("it is JSON")["rows"][0]["runs"].clone()
    };
    assert_eq!([runs(""), runs(" --seeds 0..2")], [20, 2]);
}
