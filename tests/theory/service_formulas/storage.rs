//! Stored data: keys that move, jobs that run twice, replays, and disks that die.

use netsplit_sim::time::{SimDuration, SimTime};
use serde_json::{Value, json};

use super::{Row, count, finished, reads, start};

pub(super) fn moved_keys(seed: u64) -> Vec<Row> {
    // In 2 s, each of the 1,000 keys is read ten times on average.
    let moved = |sharding: &str| {
        let cache = |running: u16| json!({ "name": "cache", "kind": "cache", "instances": 5, "running": running, "sharding": sharding, "time": 1 });
        let parts = json!([
            { "name": "users", "kind": "users", "calls": ["api"] },
            { "name": "api", "kind": "service", "time": 1, "calls": ["cache", "db"] },
            cache(4),
            { "name": "db", "kind": "database", "time": 1 },
        ]);
        let order =
            |server| json!({ "at": "2s", "do": { "order": { "node": format!("n{server}"), "order": 0 } } });
        let mut document = reads(5_000, "4s");
        document["map"] = json!({ "changes": [cache(5)] });
        document["script"] = (1..=6_u16).map(order).collect();
        let mut run = start(seed, &parts, document);
        let [before, after] = [2_000, 4_000].map(|millis| {
            run.seek(SimTime::from_millis(millis)).expect("the run goes on");
            (1..=5).map(|server| count(&*run, server, "misses")).sum::<f64>()
        });
        (after - before) / 1_000.0
    };
    vec![
        Row::new("a fifth cache server, modulo: keys that move", "N/(N + 1)", 0.8, moved("modulo"))
            .bias(0.005),
        // The arcs of a ring are only roughly equal, and they are the same in every run.
        Row::new("a fifth cache server, ring: keys that move", "1/(N + 1)", 0.2, moved("ring")).bias(0.04),
    ]
}

pub(super) fn redelivery(seed: u64) -> Vec<Row> {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": ["jobs"] },
        { "name": "jobs", "kind": "queue", "visibility": "1s", "deliveries": 2, "calls": ["worker"] },
        { "name": "worker", "kind": "worker", "workers": 1_000, "time": "500ms" },
    ]);
    let document = json!({ "until": "200s", "load": [{ "client": "c1", "rate": 25, "reads": 0 }] });
    let run = finished(seed, &parts, document);
    let twice = count(&*run, 1, "received") / count(&*run, 0, "received") - 1.0;
    let what = "0.5 s jobs, visibility 1 s, no fault: run twice";
    vec![Row::new(what, "e^(−visibility/time)", (-2.0_f64).exp(), twice).deviation(0.005).bias(0.001)]
}

pub(super) fn replay(seed: u64) -> Vec<Row> {
    const EVENTS: u32 = 1_050;
    let millis = |snapshot: Option<u32>| {
        let parts = json!([
            { "name": "users", "kind": "users", "calls": ["events"] },
            { "name": "events", "kind": "log", "calls": ["table"] },
            { "name": "table", "kind": "view", "time": "1ms", "snapshot": snapshot },
        ]);
        // They are slow enough to be applied one by one, so snapshots are exactly 500 events apart.
        let writes =
            json!({ "start": 0, "gap": { "constant": "200ms" }, "keys": 100, "reads": 0, "count": EVENTS });
        let document = json!({
            "until": "225s", "clients": [{ "workload": { "open": writes } }],
            "faults": [{ "do": "crash", "target": "n2", "at": "219s", "for": "1s" }],
        });
        let (mut run, restart) = (start(seed, &parts, document), SimTime::from_millis(220_000));
        let is_rebuilt = |millis: &u32| {
            run.seek(restart + SimDuration::from_millis((*millis).into())).expect("the run goes on");
            count(&*run, 1, "applied") >= f64::from(EVENTS)
        };
        (1..5_000).find(is_rebuilt).map_or(f64::INFINITY, f64::from)
    };
    vec![
        Row::new("replay of 1,050 events of 1 ms, ms", "n · time", 1_050.0, millis(None)).bias(2.0),
        Row::new("the same, with a snapshot every 500", "(n mod 500) · time", 50.0, millis(Some(500)))
            .bias(2.0),
    ]
}

/// When one of three disks has died, the data is lost if both others die before it is rebuilt. With a failure rate
/// of λ, data is thus lost at 3λ times this probability. Here the repair time R is the mean life of a disk.
pub(super) fn durability(seed: u64) -> Vec<Row> {
    const STEPS: u32 = 11;
    let parts = json!([
        { "name": "users", "kind": "users", "calls": ["api"] },
        { "name": "api", "kind": "service", "calls": ["db"] },
        { "name": "db", "kind": "database", "replicas": 3, "lag": "50ms", "failover": "100ms", "rebuild": "5s" },
    ]);
    // Equally likely lives of an exponential distribution, in milliseconds. They need far fewer runs than random ones.
    let life = |step: u32| (-5_000.0 * (1.0 - (f64::from(step) + 0.5) / f64::from(STEPS)).ln()) as u64;
    let is_lost = |trial: &u32| {
        let mut deaths = [(0, "n4"), (life(trial / STEPS), "n3"), (life(trial % STEPS), "n2")];
        deaths.sort_unstable();
        let replace = |(after, node): (u64, &str)| {
            let at = format!("{}ms", 1_000 + after);
            [
                json!({ "at": at, "do": { "crash_losing_disk": node } }),
                json!({ "at": at, "do": { "restart": node } }),
            ]
        };
        let script: Value = deaths.into_iter().flat_map(replace).collect();
        let write = json!({ "start": 0, "gap": { "constant": "5ms" }, "keys": 1, "reads": 0, "count": 1 });
        let until = format!("{}ms", 2_000 + deaths[2].0);
        let document =
            json!({ "until": until, "clients": [{ "workload": { "open": write } }], "script": script });
        !finished(seed, &parts, document).violations().is_empty()
    };
    let lost = (0..STEPS * STEPS).filter(is_lost).count() as f64 / f64::from(STEPS * STEPS);
    let expected = (1.0 - (-1.0_f64).exp()).powi(2);
    vec![Row::new("3 replicas, λR = 1: losses per dead disk", "(1 − e^(−λR))²", expected, lost).bias(0.02)]
}
