//! Failure detectors, rumors and the two generals.

use std::f64::consts::TAU;

use netsplit_scenarios::expect::field;
use netsplit_seeds::scaled;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;
use serde_json::json;

use super::{finished, number, sent, start, violated};
use crate::theory::formulas::{Row, check};

/// The protocol period of `swim`, in milliseconds.
const PERIOD: u64 = 160;
/// The round of `rumor`, in milliseconds.
const ROUND: u64 = 60;

/// The probability that a standard normal variable exceeds `z`, by the midpoint rule.
fn normal_tail(z: f64) -> f64 {
    let width = 0.001;
    let density = |x: f64| (-x * x / 2.0).exp() / TAU.sqrt();
    (0..12_000_u32).map(|step| density(z + (f64::from(step) + 0.5) * width) * width).sum()
}

#[test]
fn phi_follows_the_normal_distribution() {
    // The last heartbeat arrives at 3,020 ms. All intervals are 100 ms, so the deviation is at its minimum.
    let mean_at: u64 = 3_120;
    for deviation in [10_u64, 25] {
        let document = json!({
            "nodes": 2, "until": "4s", "network": { "link": { "delay": { "constant": "20ms" } } },
            "script": [{ "at": "3010ms", "do": { "crash": "n1" } }],
        });
        let mut run = start(&format!("phi-accrual@2 CHECK_EVERY=1 MIN_DEVIATION={deviation}"), 1, document);
        for at in mean_at - 3 * deviation..=mean_at + 8 * deviation {
            run.seek(SimTime::from_millis(at)).expect("it runs");
            let milli_phi = number(&*run, 2, "milli_phi");
            let z = (at as f64 - mean_at as f64) / deviation as f64;
            let expected = -normal_tail(z).log10();
            assert!((milli_phi / 1_000.0 - expected).abs() < 0.02, "z = {z}: {milli_phi} for {expected}");
            assert!(at != mean_at || milli_phi == 301.0, "at the mean: {milli_phi}");
        }
    }
}

/// The number of periods until some member suspects n1, which crashes before the first one.
fn first_detection(what: &'static str, members: u16, seed: u64) -> Vec<Row> {
    let document = json!({ "nodes": members, "script": [{ "at": "1ms", "do": { "crash": "n1" } }] });
    let mut run = start("swim@2 ROUND_ROBIN=false", seed, document);
    let periods = (1..100_u64).find(|period| {
        // The first period begins at PERIOD.
        run.seek(SimTime::from_millis((period + 1) * PERIOD)).expect("it runs");
        (1..members).any(|index| field(&*run, NodeId::server(index), "suspects") != "[]")
    });
    let others = f64::from(members - 1);
    let chance = 1.0 - (1.0 - 1.0 / others).powf(others);
    let measured = periods.expect("the crash is detected") as f64;
    let row = Row::new(what, "1/(1−(1−1/(n−1))^(n−1))", 1.0 / chance, measured);
    vec![row.deviation((1.0 - chance).sqrt() / chance)]
}

#[test]
fn swim_first_detects_a_crash_after_the_same_time_in_small_and_large_groups() {
    check(scaled(3_000), &[|seed| first_detection("SWIM, 8 members: periods to detection", 8, seed)]);
    check(scaled(1_000), &[|seed| first_detection("SWIM, 64 members: periods to detection", 64, seed)]);
}

#[test]
fn swim_sends_two_messages_per_member_and_period_whatever_the_size() {
    for members in [2_u16, 5, 16, 64] {
        // The run ends just before the eleventh period.
        let until = format!("{}ms", 11 * PERIOD - 1);
        let run = finished("swim@2", u64::from(members), json!({ "nodes": members, "until": until }));
        let messages = sent(&*run, "ping") + sent(&*run, "ack") + sent(&*run, "ping req");
        assert_eq!(messages, 2.0 * 10.0 * f64::from(members), "{members} members");
    }
}

#[test]
fn all_of_64_members_remove_one_that_has_crashed() {
    let document =
        json!({ "nodes": 64, "until": "5s", "script": [{ "at": "1ms", "do": { "crash": "n1" } }] });
    let run = finished("swim@2", 1, document);
    for index in 1..64 {
        assert_eq!(field(&*run, NodeId::server(index), "removed"), "[1]");
    }
    assert_eq!(violated(&*run), Vec::<&str>::new());
}

/// The number of rounds until all of 100 servers know the rumor.
fn rounds(mode: &str, seed: u64) -> f64 {
    let mut run = start(&format!("rumor@2 MODE=\"{mode}\""), seed, json!({ "nodes": 100 }));
    let rounds = (1..100_u64).find(|round| {
        // The first round begins at ROUND.
        run.seek(SimTime::from_millis((round + 1) * ROUND - 1)).expect("it runs");
        (1..=100).all(|server| number(&*run, server, "knows") == 1.0)
    });
    rounds.expect("the rumor reaches every server") as f64
}

fn push(seed: u64) -> Vec<Row> {
    let row =
        Row::new("rumor, 100 servers: rounds of push", "≈ log₂ n + ln n + 1", 12.3, rounds("push", seed));
    vec![row.deviation(1.3).bias(0.05)]
}

#[test]
fn push_reaches_100_servers_in_about_twelve_rounds() {
    check(scaled(250), &[push]);
}

#[test]
fn pull_is_faster_than_push_and_both_together_are_faster_still() {
    let seeds = scaled(60);
    let mean = |mode: &str| (1..=seeds).map(|seed| rounds(mode, seed)).sum::<f64>() / seeds as f64;
    let (pull, both) = (mean("pull"), mean("push-pull"));
    assert!(both < 8.0 && both < pull && pull < 12.3, "pull: {pull}, push-pull: {both}");
}

#[test]
fn a_general_attacks_alone_exactly_if_the_last_messenger_is_lost() {
    for messengers in 1..=8_u64 {
        for lost in 1..=messengers {
            let document = json!({
                "nodes": 2, "until": "1s", "network": { "link": { "delay": { "constant": "40ms" } } },
                "script": [{
                    "at": format!("{}ms", 40 * lost - 20), "do": { "wall": { "id": 1, "cuts": ["n1|n2"] } },
                }],
            });
            let run = finished(&format!("two-generals@2 MESSENGERS={messengers}"), 1, document);
            let expected: &[&str] = if lost == messengers { &["always-agreement"] } else { &[] };
            assert_eq!(violated(&*run), expected, "messenger {lost} of {messengers}");
        }
    }
}
