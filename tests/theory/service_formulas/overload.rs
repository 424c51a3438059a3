//! Overload: retries that multiply, the token bucket, and a retry storm.

use netsplit_scenarios::measure::{Measurements, Period, Selection};
use netsplit_sim::time::SimTime;
use serde_json::{Value, json};

use super::{Row, count, finished, reads, start};

pub(super) fn retries_in_three_layers(seed: u64) -> Vec<Row> {
    let at_the_bottom = |budget: Value, until: &str| {
        let layer = |name: &str, to: &str| {
            let call = json!({ "to": to, "retries": 3, "budget": budget });
            json!({ "name": name, "kind": "service", "time": 1, "spread": "constant", "calls": [call] })
        };
        let parts = json!([
            { "name": "users", "kind": "users", "calls": ["web"] },
            layer("web", "api"),
            layer("api", "orders"),
            layer("orders", "bottom"),
            // It calls nothing, so every request fails.
            { "name": "bottom", "kind": "balancer" },
        ]);
        let run = finished(seed, &parts, reads(100, until));
        count(&*run, 3, "received") / count(&*run, 0, "received")
    };
    let (plain, limited) =
        (at_the_bottom(Value::Null, "1s"), at_the_bottom(json!({ "percent": 10 }), "100s"));
    vec![
        Row::new("3 layers of 4 attempts: attempts at the bottom", "4³", 64.0, plain),
        // Each budget starts with ten retries.
        Row::new("the same, with budgets of 10 %", "1.1³", 1.331, limited).bias(0.005),
    ]
}

pub(super) fn token_bucket(seed: u64) -> Vec<Row> {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": ["limiter"] },
        { "name": "limiter", "kind": "limiter", "rate": 100, "burst": 50, "calls": ["api"] },
        { "name": "api", "kind": "service" },
    ]);
    let passed = count(&*finished(seed, &parts, reads(2_000, "5s")), 1, "received");
    // The last token is not yet whole.
    vec![
        Row::new("100 tokens/s, burst 50: requests passed in 5 s", "burst + rate·t", 550.0, passed).bias(1.5),
    ]
}

/// The example of Marc Brooker's Stability Sim: one of two servers, which are 70 % busy, is down for 5 s.
pub(super) fn retry_storm(seed: u64) -> Vec<Row> {
    let later_goodput = |retries: u32| {
        let parts = json!([
            { "name": "users", "kind": "users", "calls": ["balancer"] },
            { "name": "balancer", "kind": "balancer", "health_check": "100ms", "calls": ["api"] },
            { "name": "api", "kind": "service", "instances": 2, "workers": 5, "time": "100ms", "queue": 10_000 },
        ]);
        let policy =
            json!({ "client": "c1", "timeout": "1s", "retries": retries, "backoff": 0, "jitter": 0 });
        let mut document = reads(70, "60s");
        document["script"] = json!([{ "at": 0, "do": { "set": { "retries": policy } } }]);
        document["faults"] = json!([{ "do": "crash", "target": "n2", "at": "5s", "for": "5s" }]);
        let mut run = start(seed, &parts, document);
        let [before, after] = [40_000, 60_000].map(|millis| {
            run.seek(SimTime::from_millis(millis)).expect("the run goes on");
            Measurements::of(&*run).summary(&Selection::default(), Period::Whole).answered()
        });
        (after - before) as f64 / 20.0
    };
    vec![
        Row::new(
            "Stability Sim: goodput 30 s after the fault, per s",
            "never recovers",
            0.0,
            later_goodput(3),
        ),
        Row::new("the same, without retries", "the offered load", 70.0, later_goodput(0)).deviation(1.9),
    ]
}
