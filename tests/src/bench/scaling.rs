//! Whether cost follows the load: the time of a run at ten times the rate, while a server is down or cut off.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use serde_json::{Value, json};

use super::{Clock, Row};

const RATE: u32 = 2_000;
const TIMES: usize = 3;

pub(super) fn measure(clock: Clock) -> Vec<Row> {
    let systems = [
        ("Cassandra", "quorum-replication", json!({ "preset": "cassandra" })),
        ("Dynamo", "quorum-replication", json!({})),
        ("Raft", "raft", json!({})),
        ("etcd", "raft", json!({ "preset": "etcd" })),
        ("Multi-Paxos", "multi-paxos", json!({})),
        ("CP register", "register", json!({ "design": "cp" })),
        ("AP register", "register", json!({ "design": "ap" })),
        ("PBFT", "pbft", json!({})),
        ("gossip", "gossip", json!({})),
    ];
    let mut rows = Vec::new();
    for (name, protocol, params) in systems {
        let wall = json!({ "wall": { "id": 1, "cuts": ["c1,n1|n2,n3,n4"] } });
        for (fault, what) in [("a crash", json!({ "crash": "n3" })), ("a wall", wall)] {
            let document = |rate: u32| {
                json!({
                    "protocol": protocol, "nodes": 4, "until": "4s", "params": params, "clients": [{}],
                    "load": [{ "client": "c1", "rate": rate, "keys": 1_000, "start": "3s" }],
                    "script": [{ "at": "3.2s", "do": what }],
                })
            };
            let ratios = (0..TIMES).map(|_| time(&document(10 * RATE), clock) / time(&document(RATE), clock));
            rows.push(Row::new(
                format!("ten times the rate: {name} under {fault}"),
                "times",
                ratios.collect(),
            ));
        }
    }
    rows
}

fn time(document: &Value, clock: Clock) -> f64 {
    let record = RunRecord::from_json(&document.to_string()).expect("it is valid");
    let (mut run, begun) = (open(&record).expect("it opens"), clock());
    run.seek(run.until()).expect("it ends");
    clock() - begun
}
