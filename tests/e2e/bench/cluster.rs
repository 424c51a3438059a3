//! Benchmark clusters: five nodes, fifty nodes, and fifty nodes with two thousand messages in flight.

use netsplit_scenarios::registry;
use serde_json::{Value, json};

use crate::harness::link;

/// A run length that exceeds any measurement.
const UNTIL: u64 = 7_200_000_000_000;

/// Five servers, and two clients that send occasional requests.
pub(super) fn five() -> String {
    let client = json!({ "workload": { "closed": {
        "start": 500_000_000, "think": { "constant": 200_000_000 }, "keys": 3, "reads": 300_000, "count": 1_000_000,
    } } });
    opened(&json!({ "nodes": 5, "clients": [client, client] }), 2)
}

/// Five servers without clients.
pub(super) fn idle() -> String {
    opened(&json!({ "nodes": 5, "clients": [] }), 2)
}

/// Fifty servers.
pub(super) fn fifty() -> String {
    opened(&json!({ "nodes": 50 }), 2)
}

/// Fifty servers whose messages take a second, so that two thousand are in flight once there is a leader.
pub(super) fn crowded() -> String {
    opened(
        &json!({
            "nodes": 50,
            "network": { "link": { "delay": { "constant": 1_000_000_000 } } },
            "params": { "election_timeout_min": 5_000_000_000_u64, "election_timeout_max": 9_000_000_000_u64 },
        }),
        30,
    )
}

/// Returns the fragment that opens the document `seconds` into the run.
fn opened(document: &Value, seconds: u64) -> String {
    let mut document = document.clone();
    document["schema"] = 1.into();
    // Otherwise a notice that the run may differ would take space from the stage.
    document["behaviour"] = registry::behaviour("raft").into();
    document["until"] = UNTIL.into();
    format!("{}&t={}", link::fragment(&document), seconds * 1_000_000)
}
