//! Double spends against their exact probability, and MapReduce with workers that die or are slow.

use netsplit_scenarios::expect::field;
use netsplit_script::classics;
use netsplit_seeds::scaled;
use netsplit_sim::id::NodeId;
use serde_json::{Value, json};

use super::{finished, number, violated};
use crate::theory::formulas::{Experiment, Row, check};

/// The chance that an attacker with the share `q` and one block in advance undoes `z` confirmations.
///
/// While the others find `z` blocks, it finds `m` with a negative binomial probability. If it is still behind,
/// it catches up as in the gambler's ruin. Nakamoto's table approximates `m` by a Poisson distribution.
fn exact(q: f64, z: i32) -> f64 {
    let p = 1.0 - q;
    let fails = |m: i32| {
        let orders: f64 = (1..=m).map(|k| f64::from(z - 1 + k) / f64::from(k)).product();
        orders * p.powi(z) * q.powi(m) * (1.0 - (q / p).powi(z - m))
    };
    1.0 - (0..z).map(fails).sum::<f64>()
}

/// Races between one honest miner and the attacker, without delays. The honest miner counts the reversals.
fn races(what: &'static str, percent: i32, z: i32, give_up: i32, seed: u64) -> Vec<Row> {
    let kept = z + 3;
    let script = classics::text(&format!("blockchain@2 Q={percent} Z={z} GIVE_UP={give_up} KEPT={kept}"))
        .expect("the script has these constants");
    // The properties would take two thirds of the time.
    let (protocol, _) = script.split_once("fn remember(").expect("the properties come last");
    let instant = json!({ "constant": 1 });
    let document =
        json!({ "nodes": 2, "until": "3000s", "disk": instant, "network": { "link": { "delay": instant } } });
    let run = finished(protocol, seed, document);
    assert!(violated(&*run).is_empty(), "seed {seed}");
    let (races, reversals) = (number(&*run, 2, "races"), number(&*run, 1, "reversals"));
    let q = f64::from(percent) / 100.0;
    let expected = exact(q, z);
    let row = Row::new(what, "exact race", expected, reversals / races);
    // The bias is the chance that the attacker would still have won a race that it gave up.
    let bias = (q / (1.0 - q)).powi(give_up + 1);
    vec![row.deviation((expected * (1.0 - expected) / races).sqrt()).bias(bias)]
}

#[test]
fn the_exact_race_has_the_known_probabilities() {
    assert!((exact(0.1, 1) - 0.2000).abs() < 0.00005);
    assert!((exact(0.3, 5) - 0.1976).abs() < 0.00005);
}

#[test]
fn double_spends_succeed_as_often_as_in_the_exact_race() {
    let experiments: [Experiment; 2] = [
        |seed| races("double spend, q = 0.1, z = 1", 10, 1, 2, seed),
        |seed| races("double spend, q = 0.3, z = 5", 30, 5, 6, seed),
    ];
    check(scaled(30), &experiments);
}

#[test]
fn the_word_count_is_the_same_if_all_workers_but_one_die() {
    for seed in 1..=scaled(100) {
        let nodes = 3 + seed % 6;
        let crash = |worker: u64| {
            let at = seed * 37 % 300 + worker * 40;
            json!({ "at": format!("{at}ms"), "do": { "crash": format!("n{worker}") } })
        };
        let crashes: Vec<Value> = (2..nodes).map(crash).collect();
        let run = finished("map-reduce@3", seed, json!({ "nodes": nodes, "until": "4s", "script": crashes }));
        let result = field(&*run, NodeId::server(0), "result");
        assert_eq!(result, "be 5, do 4, is 2, not 1, or 1, to 6", "seed {seed}");
    }
}

/// The straggler needs 800 ms for its first task.
#[test]
fn only_with_backup_tasks_is_the_job_done_before_the_straggler() {
    for seed in 1..=scaled(100) {
        let role = |code: &str| {
            let run = finished(code, seed, json!({ "nodes": 5 + seed % 4, "until": "850ms" }));
            field(&*run, NodeId::server(0), "role")
        };
        assert_eq!(role("map-reduce@3 SLOW=2"), "done", "seed {seed}");
        assert_eq!(role("map-reduce@3 SLOW=2 BACKUP=false"), "coordinator", "seed {seed}");
    }
}
