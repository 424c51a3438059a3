//! `netsplit sweep --vary` and `--measure`.

use serde_json::Value;

use crate::shell::{Called, file_with, netsplit, netsplit_on_threads};

/// One server that needs 10 ms a request, and is paused once.
const SERVER: &str = r#"{
  "protocol": "gossip", "nodes": 1, "until": "20s",
  "network": {"link": {"delay": {"constant": "1ms"}}},
  "clients": [{"workload": {"script": []}}],
  "load": [{"client": "c1", "rate": 10}],
  "faults": [{"do": "pause", "target": "n1", "at": "5s", "for": "1ms"}],
  "script": [{"at": 0, "do": {"set": {"capacity": {"workers": 1, "queue": 100, "time": {"constant": "10ms"}}}}}]
}"#;

/// Tests run at the same time, so each has a file with its own `name`.
fn sweep(name: &str, words: &[&str]) -> Called {
    let path = file_with(&format!("vary-{name}.json"), SERVER);
    netsplit(&[&["sweep", path.as_str()], words].concat())
}

#[test]
fn a_limit_is_placed_between_two_rates_and_a_latency_comes_with_the_failures() {
    let called = sweep("limit", &["--vary", "rate=10,20,120", "--limit", "50ms"]);
    assert_eq!((called.code, &*called.err), (0, ""), "{called:?}");
    for part in ["p99 latency against rate", "failed", "is crossed between rate 20/s (", ") and 120/s ("] {
        assert!(called.out.contains(part), "{part} in {}", called.out);
    }
}

#[test]
fn a_grid_is_the_same_on_any_number_of_cores() {
    let path = file_with("vary-cores.json", SERVER);
    let words = [
        "sweep",
        path.as_str(),
        "--vary",
        "rate=10,50",
        "--vary",
        "fault-length=1s,2s",
        "--measure",
        "outage",
        "--csv",
    ];
    let called = netsplit_on_threads(&words, 1);
    let head = "rate_per_s,fault_length_s,outage_s,min_outage_s,max_outage_s,seeds,problem,link";
    assert_eq!((called.out.lines().next(), called.out.lines().count()), (Some(head), 5), "{called:?}");
    assert_eq!(netsplit_on_threads(&words, 3).out, called.out);
}

#[test]
fn the_link_of_a_point_has_its_numbers() {
    let json = |called: Called| serde_json::from_str::<Value>(&called.out).expect("one point is one object");
    let point = json(sweep("link", &["--vary", "rate=80", "--seeds", "4", "--json"]));
    let link = point["link"].as_str().expect("a point has a link");
    let again = json(netsplit(&["sweep", link, "--vary", "workers=1", "--seeds", "4", "--json"]));
    assert!(point["p99_s"].as_f64().is_some_and(|p99| p99 > 0.02), "{point}");
    assert_eq!(again["p99_s"], point["p99_s"]);
}

#[test]
fn measures_are_appended_to_the_rows_of_seeds() {
    let plain = sweep("seeds", &["--seeds", "0..2", "--judge="]).out;
    let more = sweep("seeds", &["--seeds", "0..2", "--judge=", "--measure", "p99"]).out;
    assert!(more.lines().next().is_some_and(|head| head.ends_with(",bytes,p99_s,failed_share")), "{more}");
    assert!(plain.lines().zip(more.lines()).all(|(plain, more)| more.starts_with(plain)), "{more}");
}

#[test]
fn what_makes_no_sense_is_refused() {
    for (words, reason) in [
        (&["--limit", "50ms"][..], "--vary"),
        (&["--json"], "--vary"),
        (&["--vary", "rate", "--shard", "0/2"], "cannot be used with"),
        (&["--vary", "speed"], "it has rate (10/s), request-time"),
        (&["--vary", "rate", "--vary", "rate"], "two different ones"),
        (&["--vary", "timeout=1..5"], "write it like 50ms"),
        (&["--vary", "rate", "--limit", "5%"], "--limit for p99"),
        (&["--vary", "workers=0"], "the value must be from 1 to 1000"),
        (&["--measure", "p99,p99"], "twice"),
    ] {
        let called = sweep("refused", words);
        assert!(called.code == 2 && called.err.contains(reason), "{words:?}: {called:?}");
    }
}
