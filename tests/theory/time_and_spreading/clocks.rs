//! Logical clocks against the kernel's causes, the snapshot, NTP's error, and TrueTime's uncertainty and wait.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::expect::field;
use netsplit_scenarios::registry::judge::history;
use netsplit_seeds::scaled;
use netsplit_sim::time::SimTime;
use serde_json::{Value, json};

use super::{finished, number, start, violated};
use crate::theory::formulas::{Row, check};

/// An event at a server.
struct Stamped {
    step: u64,
    /// The numbers in one of the server's fields after the event.
    stamp: Vec<u64>,
    /// The steps of all events that happened before it, according to the kernel.
    past: BTreeSet<u64>,
}

/// The events of a run in order, each with the numbers in this field.
fn stamped(code: &str, seed: u64, document: Value, name: &str) -> Vec<Stamped> {
    let mut run = start(code, seed, document);
    let mut events: BTreeMap<u64, Stamped> = BTreeMap::new();
    let mut latest = BTreeMap::new();
    while run.next_at().is_some_and(|next| next < run.until()) {
        run.step_forward().expect("the run goes on");
        let event = *run.event(run.step()).expect("it has just happened");
        let Some(node) = event.kind.node() else { continue };
        let step = event.step.0;
        let causes = [latest.insert(node, step), event.cause.map(|cause| cause.0)];
        let causes = causes.into_iter().flatten().filter_map(|cause| events.get(&cause));
        let past = causes.flat_map(|cause| cause.past.iter().copied().chain([cause.step])).collect();
        let shown = field(&*run, node, name);
        let numbers = shown.split(|letter: char| !letter.is_ascii_digit());
        let stamp: Vec<u64> = numbers.filter_map(|digits| digits.parse().ok()).collect();
        assert!(!stamp.is_empty(), "{name} is {shown}");
        events.insert(step, Stamped { step, stamp, past });
    }
    events.into_values().collect()
}

/// All ordered pairs of events, each with whether the first happened before the second.
fn pairs(events: &[Stamped]) -> impl Iterator<Item = (&Stamped, &Stamped, bool)> {
    events.iter().flat_map(move |a| events.iter().map(move |b| (a, b, b.past.contains(&a.step))))
}

fn three_to_six_servers(seed: u64) -> Value {
    json!({ "nodes": 3 + seed % 4, "until": "2s" })
}

#[test]
fn a_cause_has_the_lower_lamport_time_but_a_lower_time_need_not_be_a_cause() {
    for seed in 1..=scaled(100) {
        let events = stamped("lamports-clock@3", seed, three_to_six_servers(seed), "clock");
        assert!(pairs(&events).all(|(a, b, is_before)| !is_before || a.stamp < b.stamp), "seed {seed}");
        let (a, b, _) = pairs(&events)
            .find(|(a, b, is_before)| !*is_before && a.stamp < b.stamp)
            .expect("two concurrent events have different times");
        println!(
            "seed {seed}: steps {} and {} are concurrent: {:?} < {:?}",
            a.step, b.step, a.stamp, b.stamp
        );
    }
}

#[test]
fn an_event_has_the_lower_vector_exactly_if_it_happened_before() {
    for seed in 1..=scaled(100) {
        let events = stamped("vector-clocks@3", seed, three_to_six_servers(seed), "clock");
        for (a, b, is_before) in pairs(&events) {
            let is_lower = a.stamp != b.stamp && a.stamp.iter().zip(&b.stamp).all(|(a, b)| a <= b);
            assert_eq!(is_lower, is_before, "seed {seed}: steps {} and {}", a.step, b.step);
        }
    }
}

/// From 1 s on, the clocks of n1 and n2 are 500 ms apart.
fn skewed(seed: u64) -> Value {
    let mut document = three_to_six_servers(seed);
    document["until"] = json!("3s");
    document["clocks"] = json!([{ "node": "n1", "offset": "200ms" }]);
    document["script"] = json!([{ "at": "1s", "do": { "clock_offset": { "node": "n2", "by": "-300ms" } } }]);
    document
}

#[test]
fn a_cause_has_the_lower_hybrid_time_even_if_a_clock_is_set_back() {
    for seed in 1..=scaled(50) {
        let keeps_order = |code: &str| {
            let events = stamped(code, seed, skewed(seed), "stamp");
            pairs(&events).all(|(a, b, is_before)| !is_before || a.stamp < b.stamp)
        };
        assert!(keeps_order("hybrid-clock") && !keeps_order("hybrid-clock HYBRID=false"), "seed {seed}");
    }
}

#[test]
fn a_hybrid_clock_is_ahead_of_its_own_clock_by_at_most_the_skew() {
    for seed in 1..=scaled(50) {
        let events = stamped("hybrid-clock", seed, skewed(seed), "ahead");
        let most = events.iter().map(|event| event.stamp[0]).max().expect("there are events");
        assert!((250..=500).contains(&most), "seed {seed}: {most} ms");
    }
}

#[test]
fn a_snapshot_counts_all_the_money_only_on_links_that_keep_order() {
    let is_wrong = |seed: u64, fifo: bool| {
        let link = json!({ "fifo": fifo, "delay": { "uniform": { "min": "1ms", "max": "100ms" } } });
        let document = json!({ "nodes": 3 + seed % 4, "until": "1s", "network": { "link": link } });
        violated(&*finished("snapshot@3", seed, document)).contains(&"always-all-the-money")
    };
    assert!((1..=scaled(100)).all(|seed| !is_wrong(seed, true)));
    assert!((1..=20).any(|seed| is_wrong(seed, false)));
}

/// A link with a constant delay, in microseconds.
fn link(micros: u32) -> Value {
    json!({ "delay": { "constant": format!("{micros}us") } })
}

#[test]
fn ntp_is_wrong_by_half_the_difference_of_the_two_delays() {
    for (up, down, ahead) in
        [(20_u32, 20_u32, 70_u32), (80, 20, 0), (20, 80, 500), (1, 199, 35), (150, 2, 1_000)]
    {
        let document = json!({
            "nodes": 2, "until": "1s",
            "clocks": [{ "node": "n2", "offset": format!("{ahead}ms") }],
            "network": { "link": link(down * 1_000), "links": [{ "on": "n2>n1", "link": link(up * 1_000) }] },
        });
        let run = finished("clock-sync@2", 1, document);
        let error = f64::from(ahead) + number(&*run, 2, "offset");
        assert_eq!(error, (f64::from(up) - f64::from(down)) / 2.0, "{up} ms up, {down} ms down");
        assert_eq!(number(&*run, 2, "round_trip"), f64::from(up + down));
    }
}

#[test]
fn ntp_is_wrong_by_at_most_half_the_round_trip() {
    let delay = json!({ "uniform": { "min": "1ms", "max": "200ms" } });
    for seed in 1..=scaled(300) {
        let document = json!({ "nodes": 3, "until": "1s", "network": { "link": { "delay": delay } } });
        let run = finished("clock-sync@2", seed, document);
        // All clocks are right, so a whole offset is error. One millisecond is for rounding.
        for server in [2, 3] {
            let half = number(&*run, server, "round_trip") / 2.0;
            assert!(number(&*run, server, "offset").abs() <= half + 1.0, "seed {seed}");
        }
    }
}

/// n2 is next to the time master, and 2 ms from a client that writes at random moments.
fn uncertainty_and_wait(seed: u64) -> Vec<Row> {
    let think = json!({ "uniform": { "min": "100ms", "max": "200ms" } });
    let writes = json!({ "start": "100ms", "think": think, "keys": 1, "reads": 0, "count": 100 });
    let near = ["n1>n2", "n2>n1"].map(|on| json!({ "on": on, "link": link(300) }));
    let document = json!({
        "nodes": 2, "until": "22s", "disk": { "constant": "500us" },
        "network": { "link": link(2_000), "links": near },
        "clients": [{ "home": "n2", "workload": { "closed": writes } }],
    });
    let mut run = start("truetime", seed, document);
    let mut epsilons = Vec::new();
    for millis in (605..1_805).step_by(10) {
        run.seek(SimTime::from_millis(millis)).expect("it runs");
        epsilons.push(number(&*run, 2, "epsilon"));
    }
    run.seek(run.until()).expect("it runs");
    let mut waits = Vec::new();
    for row in run.history() {
        let (returned, _) = row.returned.as_ref().expect("every write is answered");
        waits.push(returned.time.since(row.invoked.time).0 as f64 / 1e6 - 4.0);
    }
    let mean = |values: &[f64]| values.iter().sum::<f64>() / values.len() as f64;
    let least = epsilons.iter().copied().fold(f64::INFINITY, f64::min);
    let most = epsilons.iter().copied().fold(0.0, f64::max);
    vec![
        Row::new("TrueTime: least ε, in ms", "1", 1.0, least),
        Row::new("TrueTime: greatest ε, in ms", "7", 7.0, most),
        Row::new("TrueTime: mean ε, in ms", "4", 4.0, mean(&epsilons)).bias(0.05),
        // ε changes during a wait, and a client that waits longer writes less often.
        Row::new("TrueTime: mean commit wait, in ms", "2 × mean ε", 8.0, mean(&waits))
            .deviation(0.4)
            .bias(0.3),
    ]
}

#[test]
fn truetime_is_uncertain_by_a_sawtooth_and_waits_twice_its_mean() {
    check(scaled(60), &[uncertainty_and_wait]);
}

/// c1 writes at n2, whose clock is ahead by `skew`. Just after the answer, c2 reads at n3. Times are in ms.
fn is_linearizable_without_the_wait(delay: u32, skew: u32) -> bool {
    let once = |home: &str, micros: u32, op: Value| {
        let script = json!([{ "at": format!("{micros}us"), "op": op }]);
        json!({ "home": home, "workload": { "script": script } })
    };
    let writer = once("n2", 660_000, json!({ "write": { "key": 0, "value": 1 } }));
    let reader = once("n3", 660_010 + 2_000 * delay, json!({ "read": { "key": 0 } }));
    let document = json!({
        "nodes": 3, "until": "1s", "disk": { "constant": "1us" }, "network": { "link": link(delay * 1_000) },
        "clients": [writer, reader],
        "script": [{ "at": "655ms", "do": { "clock_offset": { "node": "n2", "by": format!("{skew}ms") } } }],
    });
    let run = finished("truetime COMMIT_WAIT=false", 1, document);
    let operations = history(&*run, run.step()).expect("a short run forgets nothing");
    matches!(
        judge(Consistency::Linearizable(Model::Register), &operations, Budget(1_000_000)),
        Verdict::Ok(_)
    )
}

#[test]
fn without_commit_wait_a_read_is_stale_once_the_skew_exceeds_two_one_way_delays() {
    for delay in [1, 2, 5, 10] {
        assert!(is_linearizable_without_the_wait(delay, 2 * delay), "{delay} ms");
        assert!(!is_linearizable_without_the_wait(delay, 2 * delay + 1), "{delay} ms");
    }
}
