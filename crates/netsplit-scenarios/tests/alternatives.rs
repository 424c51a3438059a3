//! The same clients, network and faults with another protocol.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::alternatives::{Alternative, alternatives, failures_and_cures};
use netsplit_scenarios::gallery::find;
use netsplit_scenarios::measure::{Measurements, Period, Selection};
use netsplit_scenarios::open::open;
use netsplit_sim::history::Outcome;

fn record(path: &str) -> RunRecord {
    find(path).expect(path).record().expect(path)
}

fn named(record: &RunRecord, title: &str) -> Alternative {
    let all = alternatives(&record.scenario);
    let titles: Vec<_> = all.iter().map(|other| other.title.clone()).collect();
    all.into_iter().find(|other| other.title == title).unwrap_or_else(|| panic!("{title} among {titles:?}"))
}

/// Raft, Multi-Paxos and a script serve the same five of six requests behind the same wall.
#[test]
fn three_protocols_serve_the_same_clients_under_the_same_wall() {
    let raft = record("raft/minority-leader");
    let others = ["Multi-Paxos", "Zab"].map(|title| named(&raft, title).instead(&raft).expect(title));
    for record in [&raft].into_iter().chain(&others) {
        assert_eq!((&record.script, &record.scenario.clients), (&raft.script, &raft.scenario.clients));
        let mut run = open(record).expect("it was checked");
        run.seek(run.until()).expect("it comes to its end");
        let answered = run.history().iter().filter(|row| matches!(row.returned, Some((_, Outcome::Ok(_)))));
        assert_eq!(answered.count(), 5, "{}", run.about().title);
    }
}

#[test]
fn what_is_done_to_messages_of_one_protocol_is_left_out_for_another() {
    let raft = record("raft/forged-term");
    let paxos = named(&raft, "Multi-Paxos").instead(&raft).expect("the rest makes sense");
    assert!(paxos.script.len() < raft.script.len());
    open(&paxos).expect("nothing in it is about Raft's messages");
}

#[test]
fn who_asks_for_what_others_do_not_know_is_offered_none_of_them() {
    let without_clients = record("script/bully-election");
    assert!(alternatives(&without_clients.scenario).is_empty());
    let counts = record("register/ap-last-ticket");
    assert!(!alternatives(&counts.scenario).iter().any(|other| other.title == "Raft"));
}

#[test]
fn a_protocol_that_also_exists_as_a_script_is_offered_once() {
    let all = alternatives(&record("register/cp-lab").scenario);
    assert_eq!(all.iter().filter(|other| other.title == "Gossip").count(), 1);
}

#[test]
fn a_service_map_neither_has_alternatives_nor_is_one() {
    assert!(alternatives(&record("services/shop").scenario).is_empty());
    let all = alternatives(&record("register/retry-storm").scenario);
    assert!(!all.is_empty() && all.iter().all(|other| other.title != "Service map"));
}

#[test]
fn every_line_of_the_cures_names_two_scenarios() {
    let lines = include_str!("../gallery/cures.txt").lines();
    let written = lines.filter(|line| !line.is_empty() && !line.starts_with('#')).count();
    assert_eq!(failures_and_cures().count(), written);
}

#[test]
fn a_failure_and_its_cure_get_the_same_requests_and_faults() {
    for (failure, cure) in failures_and_cures() {
        let [failing, cured] = [failure, cure].map(|item| {
            let scenario = record(item.path).scenario;
            let extension = &scenario.extension;
            (scenario.seed, scenario.until, extension.load.clone(), extension.faults.clone())
        });
        assert_eq!(failing, cured, "{}", cure.path);
    }
}

/// Expectations count outcomes, but most of these pairs differ in latency.
#[test]
fn a_cure_improves_what_its_failure_suffers_from() {
    let value = |name: &str, measure: &str| {
        let mut run = open(&record(&format!("services/{name}"))).expect(name);
        run.seek(run.until()).expect(name);
        let measure = measure.parse().expect(measure);
        Measurements::of(&*run).value(measure, &Selection::default(), Period::Whole).expect(name)
    };
    for (failure, cure, measure, factor) in [
        ("saturation", "headroom", "mean", 5.0),
        ("scale-out", "scale-up", "p50", 1.05),
        ("spike", "autoscaling", "failed", 2.0),
        ("random-balancing", "best-of-two", "mean", 1.5),
        ("hot-shard", "spread-shards", "p99", 3.0),
        ("modulo", "ring", "mean", 1.2),
        ("slow-dependency", "circuit-breaker", "failed", 1.5),
        ("slow-dependency", "deadline", "failed", 1.5),
        ("tail-at-scale", "hedging", "p50", 10.0),
        ("far-users", "cdn", "mean", 4.0),
        ("stampede", "coalescing", "p99", 2.0),
    ] {
        let (failing, cured) = (value(failure, measure), value(cure, measure));
        assert!(failing > factor * cured, "{measure} is {failing} in {failure} and {cured} in {cure}");
    }
}
