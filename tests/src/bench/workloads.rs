//! The workloads of the simulated systems in the benchmarks.

use netsplit_protocols::raft::Raft;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::{Describe, Settings};
use netsplit_sim::execution::{Execution, configure};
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

/// A thousand requests a second through a balancer and one service.
pub fn small_map() -> RunRecord {
    let balancer = json!({ "name": "balancer", "kind": "balancer", "calls": ["api"] });
    map(1_000, vec![balancer, json!({ "name": "api", "kind": "service", "instances": 4 })])
}

/// Fifty parts on a hundred servers: users, a balancer, and twelve chains of four services behind it.
pub fn large_map() -> RunRecord {
    const CHAINS: usize = 12;
    const SERVICES: usize = 4 * CHAINS;
    let name = |number: usize| format!("service {number}");
    let service = |number: usize| {
        let calls = Vec::from_iter((number + CHAINS < SERVICES).then(|| name(number + CHAINS)));
        json!({ "name": name(number), "kind": "service", "instances": 2, "workers": 32, "calls": calls })
    };
    let first = Vec::from_iter((0..CHAINS).map(name));
    let balancer = json!({ "name": "balancer", "kind": "balancer", "instances": 4, "calls": first });
    map(5_000, [balancer].into_iter().chain((0..SERVICES).map(service)).collect())
}

/// These parts, with users who call the one named `balancer`.
fn map(rate: u32, mut parts: Vec<Value>) -> RunRecord {
    parts.push(json!({ "name": "users", "kind": "users", "calls": ["balancer"] }));
    record(&json!({
        "protocol": "services",
        "map": { "parts": parts },
        "load": [{ "client": "c1", "rate": rate }],
        "network": { "link": { "delay": { "constant": "1ms" } } },
    }))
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
    let configs = configure::<P>(&settings, setup.topology()).expect("its settings make sense");
    Execution::with(setup, configs, record.scheduled()).expect("its script names who takes part")
}

fn settings<P: Describe>(record: &RunRecord) -> Settings {
    let scenario = &record.scenario;
    let mut settings =
        P::about().settings(&scenario.params, &scenario.flaws).expect("its settings are valid");
    settings.extend(scenario.extension.clone());
    settings
}
