//! Latency: queues, load balancing, fan-out and distance.

use netsplit_sim::run::Run;
use serde_json::{Value, json};

use super::{Row, count, finished, measure, reads};

/// A call whose timeout cuts off no latency.
fn patient(to: &str) -> Value {
    json!({ "to": to, "timeout": "60s" })
}

/// 100,000 requests to a service that is 80 % busy.
fn one_service(seed: u64, workers: u32, time: &str) -> Box<dyn Run> {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": [patient("api")] },
        { "name": "api", "kind": "service", "workers": workers, "time": time },
    ]);
    finished(seed, &parts, reads(800, "125s"))
}

pub(super) fn one_fast_server(seed: u64) -> Vec<Row> {
    let run = one_service(seed, 1, "1ms");
    let [mean, p99] = ["mean", "p99"].map(|name| 1_000.0 * measure(&*run, name));
    vec![
        Row::new("M/M/1, 1 ms, ρ = 0.8: mean wait, ms", "ρ/(1 − ρ)", 4.0, mean - 1.0).deviation(0.19),
        Row::new("M/M/1: p99 in the system, ms", "4.605/(1 − ρ)", 23.026, p99).deviation(1.75).bias(0.3),
        Row::new("M/M/1: mean time in the system, ms", "1/(1 − ρ)", 5.0, mean).deviation(0.19),
    ]
}

pub(super) fn two_slow_servers(seed: u64) -> Vec<Row> {
    let run = one_service(seed, 2, "2ms");
    let waited = count(&*run, 0, "waited") / count(&*run, 0, "received");
    let mean = 1_000.0 * measure(&*run, "mean");
    vec![
        Row::new("M/M/2, 2 ms, ρ = 0.8: mean time in the system, ms", "2/(1 − ρ²)", 5.556, mean)
            .deviation(0.19),
        Row::new("M/M/2: P(wait)", "2ρ²/(1 + ρ)", 0.711, waited).deviation(0.006),
    ]
}

/// The mean time in the system of 99 servers that are 90 % busy, in service times of 100 ms.
fn balanced(seed: u64, strategy: &str, warm_up: &str, until: &str) -> f64 {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": [patient("balancer")] },
        { "name": "balancer", "kind": "balancer", "strategy": strategy, "health_check": null, "calls": [patient("api")] },
        { "name": "api", "kind": "service", "instances": 99, "workers": 1, "time": "100ms" },
    ]);
    let mut document = reads(891, until);
    document["warm_up"] = json!(warm_up);
    10.0 * measure(&*finished(seed, &parts, document), "mean")
}

pub(super) fn random_balancing(seed: u64) -> Vec<Row> {
    // These queues need hundreds of service times to fill, and the slowest requests are in flight at the end.
    let mean = balanced(seed, "random", "60s", "160s");
    let what = "99 servers, λ = 0.9, at random: service times";
    vec![Row::new(what, "1/(1 − λ)", 10.0, mean).deviation(0.5).bias(0.3)]
}

pub(super) fn best_of_two(seed: u64) -> Vec<Row> {
    // The sum is the limit for many servers. With about 100, the time is about 2.65.
    let mean = balanced(seed, "best_of_two", "10s", "70s");
    let what = "99 servers, λ = 0.9, best of two: service times";
    vec![Row::new(what, "Σ λ^(2^i − 2) = 2.614", 2.65, mean).deviation(0.08)]
}

pub(super) fn tail_at_scale(seed: u64) -> Vec<Row> {
    // A page that waits for a slow answer times out.
    let slow_pages = |hedge: Option<&str>| {
        let parts = json!([
            { "name": "users", "kind": "users", "calls": [{ "to": "page", "timeout": "50ms" }] },
            { "name": "page", "kind": "service", "time": "1ms", "spread": "constant",
              "calls": [{ "to": "index", "fan_out": 100, "hedge": hedge }] },
            { "name": "index", "kind": "service", "instances": 50, "time": "1ms", "spread": "constant",
              "slow": { "one_in": 100, "time": "100ms" } },
        ]);
        measure(&*finished(seed, &parts, reads(10, "100s")), "failed")
    };
    vec![
        Row::new("100 calls, 1 % slow: slow pages", "1 − 0.99^100", 0.634, slow_pages(None)).deviation(0.015),
        Row::new("the same, hedged", "1 − 0.9999^100", 0.01, slow_pages(Some("5ms"))).deviation(0.004),
    ]
}

pub(super) fn distance(seed: u64) -> Vec<Row> {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": ["api"] },
        { "name": "api", "kind": "service", "time": "1ms", "spread": "constant" },
    ]);
    // Light in fiber along the great circle: 16,500 km each way.
    let regions = json!([
        { "name": "Frankfurt", "members": ["n1"], "round_trips": ["2ms"] },
        { "name": "Sydney", "members": ["c1"], "round_trips": ["165ms", "2ms"] },
    ]);
    let mut document = reads(100, "10s");
    document["script"] = json!([{ "at": 0, "do": { "set": { "regions": regions } } }]);
    let mean = 1_000.0 * measure(&*finished(seed, &parts, document), "mean");
    let what = "1 ms of work, 16,500 km away: latency, ms";
    vec![Row::new(what, "1 ms + 2 · 5 µs/km", 166.0, mean).deviation(0.11)]
}
