//! The causal store against the causal checker, and the text CRDT under many orders of delivery.

use std::collections::BTreeSet;

use netsplit_checkers::search::{Budget, judge_with};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::expect::field;
use netsplit_scenarios::registry::judge::{history, sessions};
use netsplit_seeds::scaled;
use netsplit_sim::run::Run;
use netsplit_tests::parallel::on_all_cores;
use serde_json::{Value, json};

use super::{finished, violated};

const EVENTUAL: &str = "causal-store@3 CHECK_DEPENDENCIES=false";
const CONVERGENT: &str = "causal-store@3 LAST_WRITER_WINS=true";

/// Three to six servers on links that lose, repeat and reorder messages.
fn unreliable(seed: u64) -> Value {
    let delay = json!({ "uniform": { "min": "1ms", "max": "60ms" } });
    let link = json!({ "delay": delay, "loss": 20_000, "duplicate": 50_000 });
    json!({ "nodes": 3 + seed % 4, "until": "8s", "network": { "link": link } })
}

/// The same with three clients that ask random servers, and a slow link that other paths overtake.
fn with_clients(seed: u64) -> Value {
    let think = json!({ "constant": "5ms" });
    let closed = json!({ "start": 0, "think": think, "keys": 6, "reads": 700_000, "count": 40 });
    let client = json!({ "roaming": true, "workload": { "closed": closed } });
    let mut document = unreliable(seed);
    document["clients"] = json!([client, client, client]);
    document["network"]["links"] = json!([{ "on": "n1>n3", "link": { "delay": { "constant": "2s" } } }]);
    document
}

fn is_causal(run: &dyn Run) -> bool {
    let history = history(run, run.step()).expect("a short run forgets nothing");
    match judge_with(Consistency::Causal, &history, &sessions(run), Budget(50_000_000)) {
        Verdict::Ok(_) => true,
        Verdict::Violation(_) => false,
        Verdict::Unknown(_) => panic!("the checker did not decide"),
    }
}

/// The different values that the servers have in a field.
fn values(run: &dyn Run, name: &str) -> BTreeSet<String> {
    run.topology().servers().map(|id| field(run, id, name)).collect()
}

#[test]
fn every_history_of_the_causal_store_is_causal() {
    on_all_cores(1..=scaled(100).max(4), |seed| {
        let run = finished("causal-store@3", seed, with_clients(seed));
        assert!(violated(&*run).is_empty(), "seed {seed}: {:?}", violated(&*run));
        assert!(is_causal(&*run), "seed {seed}");
    });
}

#[test]
fn the_checker_rejects_histories_of_the_eventual_store() {
    let has_anomaly = |seed: u64| !is_causal(&*finished(EVENTUAL, seed, with_clients(seed)));
    assert!((1..=40).any(has_anomaly));
}

/// This is why last-writer-wins is not the default. Once c2 has read C, the write of B lies between its own
/// write and its last read, but B has the lower version.
#[test]
fn last_writer_wins_converges_but_is_not_causal_memory() {
    let write = |at: &str, key: u32, value: i64| json!({ "at": at, "op": { "write": { "key": key, "value": value } } });
    let read = |at: &str, key: u32| json!({ "at": at, "op": { "read": { "key": key } } });
    let first = [write("0ms", 1, 1), write("100ms", 0, 2), write("200ms", 1, 3)];
    let second =
        [write("0ms", 0, 4), write("100ms", 0, 5), read("200ms", 1), read("900ms", 1), read("1s", 0)];
    let document = json!({
        "nodes": 2, "until": "2s",
        "network": { "links": [{ "on": "n1>n2", "link": { "delay": { "constant": "500ms" } } }] },
        "clients": [
            { "home": "n1", "workload": { "script": first } },
            { "home": "n2", "workload": { "script": second } },
        ],
    });
    let convergent = finished(CONVERGENT, 1, document.clone());
    assert!(violated(&*convergent).is_empty());
    assert!(!is_causal(&*convergent));
    assert!(is_causal(&*finished("causal-store@3", 1, document)));
}

#[test]
fn the_text_is_the_same_everywhere_after_any_order_of_delivery() {
    on_all_cores(1..=scaled(100).max(4), |seed| {
        let run = finished("text-crdt@2 RANDOM_KEYS=6", seed, unreliable(seed));
        assert!(violated(&*run).is_empty(), "seed {seed}: {:?}", violated(&*run));
        let texts = values(&*run, "text");
        assert!(texts.len() == 1 && !texts.contains("no field text"), "seed {seed}: {texts:?}");
    });
}

#[test]
fn edits_by_index_leave_different_texts() {
    let diverges = |seed: &u64| {
        let run = finished("text-crdt@2 RANDOM_KEYS=6 BY_INDEX=true", *seed, unreliable(*seed));
        values(&*run, "text").len() > 1
    };
    assert!((1..=4).filter(diverges).count() >= 3);
}
