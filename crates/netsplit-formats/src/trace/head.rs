//! The header line: the run itself, how far it was recorded, and its digest at that point.

use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::run::Run;
use serde::Serialize;
use serde_json::Value;

use super::VERSION;
use crate::to_json;

#[derive(Serialize)]
struct Header {
    trace: u64,
    steps: u64,
    time: u64,
    digest: String,
    run: Value,
}

/// The header line for the run up to the cursor.
pub(super) fn line(record: &RunRecord, run: &dyn Run) -> String {
    to_json(&Header {
        trace: VERSION,
        steps: run.step().0,
        time: run.now().0,
        digest: run.digest().to_string(),
        run: serde_json::from_str(&record.to_json()).expect("a document is JSON"),
    })
}
