//! The figures of `netsplit ask`: runs whose numbers used to mislead, load, fault rules, and output for programs.

use netsplit_explore::batch::{Batch, Probe, Results, Task};
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::measure::Measure;
use netsplit_scenarios::open::open;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::answers::{Answers, Question, Report};
use serde_json::Value;

use crate::asking::ask;
use crate::shell::{Called, file_with, netsplit};

/// Asks about a link in `tests/load/`.
fn ask_file(name: &str, options: &str) -> Called {
    let path = format!("{}/tests/load/{name}.link", env!("CARGO_MANIFEST_DIR"));
    let called = netsplit(&Vec::from_iter(["ask", &path].into_iter().chain(options.split_whitespace())));
    assert!(called.code == 0 && !called.out.contains('≥'), "{called:?}");
    called
}

fn json(called: &Called) -> Value {
    serde_json::from_str(&called.out).unwrap_or_else(|_| panic!("{called:?}"))
}

fn number(answer: &Value, key: &str) -> f64 {
    answer[key].as_f64().unwrap_or_else(|| panic!("{key} in {answer:#}"))
}

#[test]
fn requests_in_flight_are_neither_failures_nor_part_of_a_percentile() {
    let answer = json(&ask_file("raft-at-308-a-second", "--json"));
    assert_eq!([number(&answer, "asked"), number(&answer, "waiting")], [651.0, 22.0]);
    assert_eq!([number(&answer, "failed"), number(&answer, "outage")], [0.0, 0.0]);
}

#[test]
fn links_that_were_changed_before_the_first_request_are_no_fault() {
    let out = ask_file("raft-at-308-a-second", "").out;
    assert!(out.starts_with("All requests: 629 of 651 answered, 22 still in flight; p50 "), "{out}");
}

#[test]
fn an_outage_has_a_length_and_neither_timeouts_nor_the_first_election_spoil_the_latency() {
    let out = ask_file("etcd-three-regions", "").out;
    assert!(out.contains("\nWrites were unavailable for "), "{out}");
    let during = json(&ask_file("etcd-three-regions", "--json"));
    // The client in the region that is cut off waits for all 10 s, and the others for an election of 1 to 2 s.
    assert!((10.0..11.5).contains(&number(&during, "outage")), "{during:#}");
    let elsewhere = during["rows"].as_array().unwrap().iter().find(|row| row["clients"] == "us-west-2");
    assert!((1.0..3.5).contains(&number(elsewhere.unwrap(), "outage")), "{during:#}");
    assert!(number(&during, "p99.9") <= 1.01, "clients give up after 1 s");
    let before = json(&ask_file("etcd-three-regions", "--json --when before"));
    assert_eq!(number(&before, "failed"), 0.0);
}

#[test]
fn a_total_outage_reads_as_one() {
    let out = ask_file("outage-that-never-ends", "--when after").out;
    assert!(out.contains(": 0 of 964 answered, ") && out.contains("They have not recovered yet."), "{out}");
    let out = ask_file("outage-that-never-ends", "--until 5m").out;
    assert!(out.contains("unavailable for at least ") && out.contains("They never recovered."), "{out}");
    let answer = json(&ask_file("outage-that-never-ends", "--when after --json"));
    assert!(answer["recovery"] == "inf" && answer["p50"].is_null(), "{answer:#}");
}

#[test]
fn the_baseline_of_a_fault_contains_no_earlier_one() {
    // A pause delays requests by up to 200 ms.
    let before = json(&ask_file("three-pauses", "--json --when before"));
    assert!(number(&before, "asked") > 500.0 && number(&before, "p99") < 0.02, "{before:#}");
}

#[test]
fn fewer_servers_are_spread_evenly_and_failures_come_before_latencies() {
    let out = ask("ask raft/three-regions --nodes 3 --cut Frankfurt").out;
    assert!(out.contains("Placement: Frankfurt (n1, c1), Virginia (n2, c2), Oregon (n3, c3)."), "{out}");
    assert!(out.find(" failed (").is_some_and(|failed| Some(failed) < out.find("p50")), "{out}");
}

#[test]
fn a_fault_repeats_and_names_whom_it_struck() {
    let out = ask("ask --rate 20 --pause leader --for 1s --every 5s --fault 4").out;
    assert!(out.starts_with("Writes while the leader n") && out.contains(" was paused: "), "{out}");
    assert!(ask("ask --pause leader --for 1s --every 5s --fault 5").err.contains("this run has 4"));
    let out = ask("ask raft/three-regions --crash leader-region").out;
    assert!(out.starts_with("Writes while Frankfurt was down: "), "{out}");
    let out = ask("ask raft/three-regions --cut leader-region --seeds 0..3").out;
    assert!(out.starts_with("Writes while the leader's region was cut off, over 3 seeds: "), "{out}");
}

#[test]
fn a_fault_that_the_system_model_rules_out_is_refused() {
    let document = r#"{"script": [{"at": 0, "do": {"set": {"model": {"timing": "synchronous"}}}}]}"#;
    let refused = netsplit(&["ask", &file_with("ask-synchronous.json", document), "--pause", "n1"]);
    assert!(refused.code == 2 && refused.err.contains("the system model rules it out"), "{refused:?}");
}

#[test]
fn rate_and_service_time_give_the_utilisation_and_the_link_gives_the_same_answer() {
    let answer = json(&ask("ask --rate 100 --service-time 4ms --workers 2 --of all --json"));
    assert_eq!(number(&answer, "until"), 30.0);
    assert!((90.0..110.0).contains(&number(&answer, "offered")), "{answer:#}");
    // 100/s × 4 ms / 2 workers, and some more for requests that are sent again.
    assert!((0.17..0.45).contains(&number(&answer, "utilisation")), "{answer:#}");
    assert!(Measure::ALL.iter().all(|measure| answer.get(measure.name()).is_some()));
    assert_eq!(
        json(&netsplit(&["ask", answer["link"].as_str().expect("a link"), "--json"]))["rows"],
        answer["rows"]
    );
}

#[test]
fn the_first_election_does_not_overload_a_leader_that_can_serve_the_rate() {
    let answer = json(&ask("ask --rate 700 --service-time 1ms --of all --until 10s --json"));
    assert!(number(&answer, "failed") == 0.0 && number(&answer, "p99") < 0.2, "{answer:#}");
}

#[test]
fn a_run_that_is_warming_up_says_so() {
    let link = json(&ask("ask --rate 50 --json"))["link"].as_str().expect("a link").to_owned();
    let out = netsplit(&["ask", &link, "--until", "2s"]).out;
    assert!(out.starts_with("Writes: the run is still warming up, until 3.000 s."), "{out}");
}

#[test]
fn csv_has_the_same_columns_in_every_row_and_the_help_names_them() {
    let (out, help) = (ask("ask --regions 2 --crash n1 --csv --seeds 0..2").out, ask("ask --help").out);
    let names = Vec::from_iter(Measure::ALL.iter().map(|measure| measure.name()));
    let head = format!("clients,when,of,asked,answered,unanswered,waiting,shed,{}", names.join(","));
    assert_eq!((out.lines().next(), out.lines().count()), (Some(head.as_str()), 1 + 3 * 4));
    assert!(out.lines().all(|line| line.split(',').count() == 8 + names.len()), "{out}");
    assert!(names.iter().all(|name| help.contains(name)), "{help}");
}

#[test]
fn a_requirement_sets_the_exit_code_and_a_failed_request_is_infinitely_slow() {
    let met = ask("ask --rate 20 --seed 1 --require p99<1s --require failed<=0%");
    assert!(met.code == 0 && met.out.contains("p99<1s is met: p99 is "), "{met:?}");
    for (words, reason) in [
        ("ask --rate 20 --seed 1 --require p50<1ms", "p50<1ms is not met: p50 is "),
        ("ask --regions 3 --cut Frankfurt --seed 1 --require p99<1h", "p99 is infinite"),
        ("ask --until 2s --seed 1 --require recovery<1s", "nothing to measure"),
    ] {
        let unmet = ask(words);
        assert!(unmet.code == 1 && unmet.err.contains(reason), "{unmet:?}");
    }
}

#[test]
fn seeds_that_run_in_pieces_give_the_text_of_the_terminal() {
    let fragment = parse_fragment("scenario=raft/leader-far-away").expect("a fragment");
    let record = link::load(&fragment).expect("it is in the gallery").record;
    let mut run = open(&record).expect("it opens");
    run.seek(SimTime::from_millis(7_000)).expect("it runs");
    let question = Question::default();
    let answers = Answers::of(&*run);
    let cells = answers.cells(&question);
    let probe = Probe {
        until: run.now(),
        queries: cells.iter().map(|cell| answers.query(cell)).collect(),
        checks: None,
    };
    let batch = Batch::new(vec![Task { record, probe }], "0..5".parse().expect("seeds"));
    let mut results = Results::new(&batch);
    for number in 0..batch.runs() {
        let mut trial = batch.trial(number).expect("it opens");
        results.add(number, Ok((0..u32::MAX).find_map(|_| trial.advance(256)).expect("it ends")));
    }
    let text = answers
        .sentences(&question, &Report::new(&cells, &results.points[0].aggregates, Vec::new()))
        .join("\n");
    assert!(text.contains(", over 5 seeds: 54 of 54 answered"), "{text}");
    assert!(ask("ask raft/leader-far-away --seeds 0..5 --until 7s").out.starts_with(&text), "{text}");
}
