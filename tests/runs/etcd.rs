//! The preset `etcd`: beside the recorded outcomes of the real one, in documents, and in the rules that those omit.

#[path = "../etcd/comparison/mod.rs"]
mod comparison;

use std::{env, fs};

use expect_test::expect_file;
use netsplit_scenarios::link::{self, Position};
use netsplit_seeds::{is_full, one_in};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::Outcome;
use netsplit_sim::order::OrderState;
use netsplit_sim::time::SimDuration;
use serde_json::{Value, json};

use super::availability::finished;
use comparison::table::Table;
use comparison::{Recording, Situation};

#[test]
fn the_model_has_the_recorded_outcomes_and_the_readme_their_table() {
    let updates = env::var_os("UPDATE_EXPECT").is_some();
    let situations = if updates { Situation::all() } else { one_in(4, Situation::all()).collect() };
    let table = Table::new(&situations, &Recording::stored().unwrap(), &[]).unwrap();
    let page = comparison::file("README.md");
    let text = fs::read_to_string(&page).unwrap();
    if updates || is_full() {
        let (before, rest) = text.split_once("| situation |").unwrap();
        expect_file![page]
            .assert_eq(&[before, &table.text, "\n", rest.split_once("\n\n").unwrap().1].concat());
    } else {
        assert_eq!(table.text.lines().find(|row| !text.contains(row)), None);
    }
    assert_eq!(table.differences, [""; 0]);
}

#[test]
fn without_one_of_its_switches_the_model_differs_from_etcd() {
    for (change, name) in [
        ("forward_writes=false", "write-at-follower"),
        ("batch_reads=false", "many-reads"),
        ("leader_disk=blocks_all", "slow-disks"),
        ("leader_disk=parallel", "stalled-disk"),
        ("strict_reconfiguration=false", "add-while-one-is-down"),
        ("empty_disk_stays_out=false", "empty-disk"),
        ("pre_vote=true", "follower-rejoins"),
    ] {
        let situation = Vec::from_iter(Situation::all().into_iter().filter(|it| it.name() == name));
        let table = Table::new(&situation, &Recording::stored().unwrap(), &[change.to_owned()]).unwrap();
        assert_eq!(table.differences, [name], "{change}");
    }
}

#[test]
fn an_override_that_equals_a_default_of_raft_survives_a_link() {
    let (record, _) =
        finished(&json!({ "until": "1s", "params": { "preset": "etcd", "check_quorum": false } }));
    let opened = link::load(&link::share(&record, &Position::default(), &[])).unwrap().record;
    let switches = ["check_quorum", "forward_writes"].map(|name| opened.scenario.params[name].clone());
    assert_eq!(switches, [false, true].map(ParamValue::Switch));
    assert_eq!(opened, record);
}

fn at(seconds: f64, what: Value) -> Value {
    json!({ "at": format!("{seconds}s"), "do": what })
}

fn order(seconds: f64, node: &str, name: &str) -> Value {
    at(seconds, json!({ "order": { "node": node, "order": name } }))
}

/// Whether each order is carried out by three voters that n1 leads.
fn are_done(mut script: Vec<Value>) -> Vec<bool> {
    script.insert(0, at(1.0001, json!({ "fire_timer": { "node": "n1", "timer": "election" } })));
    let params = json!({ "preset": "etcd", "members": 3 });
    let (_, run) = finished(&json!({ "nodes": 5, "until": "12s", "params": params, "script": script }));
    run.operator().orders().iter().map(|order| order.state == OrderState::Done).collect()
}

#[test]
fn a_change_of_members_needs_five_healthy_seconds() {
    let (crash, restart) = (at(2.0, json!({ "crash": "n3" })), at(3.0, json!({ "restart": "n3" })));
    let add = |seconds, node| order(seconds, node, "add-learner");
    assert_eq!(
        are_done(vec![crash.clone(), restart, add(7.0, "n4"), add(9.0, "n4"), add(10.0, "n5")]),
        [false, true, false]
    );
    assert_eq!(are_done(vec![crash, order(3.0, "n2", "remove"), order(4.0, "n3", "remove")]), [false, true]);
    let wall = at(2.0, json!({ "wall": { "id": 1, "cuts": ["n3|n1,n2"] } }));
    let behind_wall = [4.0, 8.0].map(|seconds| are_done(vec![wall.clone(), add(seconds, "n4")]));
    assert_eq!(behind_wall, [[true], [false]]);
}

#[test]
fn a_lost_disk_is_no_violation_if_its_server_is_removed_before_it_restarts() {
    let is_safe = |restart: f64, stays_out: bool| {
        let mut script = [
            at(2.0, json!({ "crash_losing_disk": "n3" })),
            order(3.0, "n3", "remove"),
            order(4.0, "n3", "add-learner"),
            at(restart, json!({ "restart": "n3" })),
            order(5.0, "n3", "promote"),
        ];
        script.sort_by_key(|entry| entry["at"].as_str().and_then(|at| at.parse::<SimDuration>().ok()));
        let (_, run) = finished(&json!({
            "nodes": 3, "until": "7s", "params": { "empty_disk_stays_out": stays_out },
            "script": script,
        }));
        run.violations().is_empty()
            && run.operator().orders().iter().all(|order| order.state == OrderState::Done)
    };
    assert!(is_safe(4.2, false) && !is_safe(2.5, false));
    assert!([2.5, 3.5, 4.2].into_iter().all(|restart| is_safe(restart, true)));
}

#[test]
fn reads_that_share_rounds_do_not_flood_a_thin_link() {
    let [single, shared] = [false, true].map(|batch_reads| {
        let (_, run) = finished(&json!({
            "nodes": 3, "until": "6s", "clients": [{}],
            "params": { "preset": "etcd", "client_retry": "1s", "batch_reads": batch_reads },
            "network": { "link": { "delay": { "constant": "20ms" }, "bandwidth": 200_000 } },
            "load": [{ "client": "c1", "rate": 1_000, "start": "2s", "reads": 500_000 }],
            "script": [at(1.0001, json!({ "fire_timer": { "node": "n1", "timer": "election" } }))],
        }));
        run.history().iter().filter(|row| matches!(row.returned, Some((_, Outcome::Ok(_))))).count()
    });
    assert!(single < 2_000 && shared > 3_700, "{single}, {shared}");
}
