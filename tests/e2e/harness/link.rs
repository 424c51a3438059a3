//! Links that users might send: complete or handcrafted.

use data_encoding::BASE64URL_NOPAD;
use serde_json::{Value, json};

/// Five servers and two clients with no workload.
pub(crate) fn quiet_cluster() -> String {
    let client = json!({ "workload": { "script": [] } });
    fragment(&json!({
        "schema": 1,
        "engine": 1,
        "protocol": "raft",
        "behaviour": 2,
        "title": "A quiet cluster",
        "seed": "11",
        "until": 60_000_000_000_u64,
        "clients": [client, client],
    }))
}

/// Returns the fragment for a document, uncompressed.
pub(crate) fn fragment(document: &Value) -> String {
    format!("#s={}", sealed("j1", &document.to_string()))
}

/// Returns a payload with a valid checksum.
pub(crate) fn sealed(head: &str, text: &str) -> String {
    let payload = BASE64URL_NOPAD.encode(text.as_bytes());
    let checksum = crc32fast::hash(payload.as_bytes());
    format!("{head}.{payload}.{checksum:08x}")
}
