//! The workloads of the simulated systems in the benchmarks.

use netsplit_protocols::raft::Raft;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::describe::{Describe, Settings};
use netsplit_sim::execution::Execution;
use netsplit_sim::property::Properties;
use netsplit_sim::world::World;
use serde_json::{Value, json};

/// A run length that exceeds any measurement.
const UNTIL: u64 = 7_200_000_000_000;

/// Five servers that agree on the writes of four clients, each of which writes again as soon as it has a response.
pub fn steady() -> RunRecord {
    let client = json!({ "workload": { "closed": {
        "start": 1_000_000_000, "think": { "constant": 1_000 }, "keys": 16, "reads": 0, "count": 1_000_000,
    } } });
    record(&json!({
        "network": { "link": { "delay": { "uniform": { "min": 500_000, "max": 1_500_000 } } } },
        "disk": { "constant": 200_000 },
        "clients": [client, client, client, client],
    }))
}

/// The same five servers without requests: only heartbeats, which are fixed-size messages.
pub fn quiet() -> RunRecord {
    record(
        &json!({ "network": { "link": { "delay": { "uniform": { "min": 500_000, "max": 1_500_000 } } } } }),
    )
}

/// Five servers on a network that loses 60 % of messages, so that no leader lasts.
pub fn elections() -> RunRecord {
    record(&json!({ "network": { "link": {
        "delay": { "uniform": { "min": 15_000_000, "max": 25_000_000 } }, "loss": 600_000,
    } } }))
}

fn record(document: &Value) -> RunRecord {
    let mut document = document.clone();
    document["schema"] = 1.into();
    document["until"] = UNTIL.into();
    RunRecord::from_json(&document.to_string()).expect("a workload is a valid document")
}

/// The bare world of a record.
pub fn world(record: &RunRecord) -> World<Raft> {
    let setup = record.scenario.setup();
    let settings = settings::<Raft>(record);
    let config = Raft::configure(&settings, setup.topology()).expect("its settings make sense");
    World::new(setup, config, &mut Default::default())
}

/// Lamport's clock on five servers, as a script.
pub fn clocks() -> RunRecord {
    record(&json!({ "protocol": "script", "params": { "code": "lamports-clock" } }))
}

/// Creates a run from a record, observed by `O`.
pub fn run<O: Properties<Raft>>(record: &RunRecord) -> Execution<Raft, O> {
    run_of(record)
}

/// Like `run`, for any protocol.
pub fn run_of<P: Describe, O: Properties<P>>(record: &RunRecord) -> Execution<P, O> {
    let setup = record.scenario.setup();
    let settings = settings::<P>(record);
    let config = P::configure(&settings, setup.topology()).expect("its settings make sense");
    Execution::new(setup, config, record.scheduled()).expect("its script names who takes part")
}

fn settings<P: Describe>(record: &RunRecord) -> Settings {
    P::about().settings(&record.scenario.params, &record.scenario.flaws).expect("its settings are valid")
}
