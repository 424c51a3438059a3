//! The classics on time, order and peers against the numbers in their papers. To print them:
//!
//! ```sh
//! cargo test --test cross_crate time_and_spreading:: -- --nocapture
//! ```

mod blockchain;
mod broadcast;
mod causal;
mod clocks;
mod detectors;
mod peers;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::expect::field;
use netsplit_scenarios::open::open;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use serde_json::{Value, json};

/// The start of a run of a classic, such as `chord` or `swim K=0`, with these further fields in its document.
fn start(code: &str, seed: u64, mut document: Value) -> Box<dyn Run> {
    document["protocol"] = json!("script");
    document["params"]["code"] = json!(code);
    document["seed"] = json!(seed.to_string());
    let record = RunRecord::from_json(&document.to_string()).unwrap_or_else(|error| panic!("{error}"));
    open(&record).unwrap_or_else(|error| panic!("{error}"))
}

/// The same run at its end.
fn finished(code: &str, seed: u64, document: Value) -> Box<dyn Run> {
    let mut run = start(code, seed, document);
    run.seek(run.until()).expect("the run ends");
    run
}

/// A numeric field of a server. Servers are numbered from 1, as in scripts.
fn number(run: &dyn Run, server: u16, name: &str) -> f64 {
    let shown = field(run, NodeId::server(server - 1), name);
    shown.parse().unwrap_or_else(|_| panic!("{name} of n{server} is {shown}"))
}

/// How many messages of this name have been sent. Names have spaces for underscores.
fn sent(run: &dyn Run, name: &str) -> f64 {
    let kind = run.about().messages.iter().position(|kind| kind.name == name).expect(name);
    run.sent_by_kind().get(kind).map_or(0.0, |count| f64::from(*count))
}

/// The names of the properties that have been violated.
fn violated(run: &dyn Run) -> Vec<&'static str> {
    let name = |property: u16| run.about().properties[usize::from(property)].name;
    run.violations().iter().map(|(_, found)| name(found.property)).collect()
}
