//! A scenario without time.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::stepping::idle_client;
use netsplit_sim::extension::Extension;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::limits;
use netsplit_sim::network::LinkModel;
use netsplit_sim::time::{SimDuration, SimTime};

/// No timer of a script is shorter.
const END: SimTime = SimTime::from_millis(1);
/// How many operations of each workload show what it asks for.
const SAMPLED: u32 = 16;

/// The scenario with idle clients, an instant disk and a network that delivers nothing by itself.
pub(in crate::find) fn record(base: &RunRecord, servers: u16, clients: usize) -> RunRecord {
    let mut record = base.clone();
    record.script.clear();
    record.set_servers(servers);
    record.change_extension(|extension| *extension = Extension::default());
    let scenario = &mut record.scenario;
    scenario.clients = vec![idle_client(None); clients];
    scenario.network.link =
        LinkModel { delay: Delay::Constant(SimDuration(limits::DURATION)), ..LinkModel::default() };
    scenario.network.links.clear();
    scenario.network.kinds.clear();
    scenario.clocks.clear();
    (scenario.disk, scenario.until) = (Delay::Constant(SimDuration(1)), END);
    record
}

/// The different operations that the scenario's clients ask for, apart from the values that they write.
pub(in crate::find) fn operations(base: &RunRecord) -> Vec<Operation> {
    let (scenario, topology) = (&base.scenario, base.scenario.topology());
    let extension = &scenario.extension;
    let mut asked = Vec::new();
    for (id, client) in topology.clients().zip(&scenario.clients) {
        for index in 0..SAMPLED {
            asked.extend(client.workload.operation(scenario.seed, id, topology.clients, index));
            asked.extend(
                extension
                    .users(id)
                    .map(|users| users.mix().operation(scenario.seed, id, topology.clients, index)),
            );
        }
    }
    asked.extend(base.script.iter().filter_map(|entry| match entry.what {
        Intervention::Request { operation, .. } => Some(operation),
        _ => None,
    }));
    BTreeSet::from_iter(asked.into_iter().flat_map(|operation| variants(operation, 1))).into_iter().collect()
}

/// What the operation can be as the request with this number, counted from one. No value is written twice, and a
/// compare-and-set expects any earlier value or none, so that two of them can compete.
pub(in crate::find) fn variants(operation: Operation, number: i64) -> Vec<Operation> {
    match operation.function {
        Function::Write if !operation.is_delete() => vec![Operation::write(operation.key, number)],
        Function::Cas => {
            let earlier = [Value::Absent].into_iter().chain((1..number).map(Value::Number));
            earlier.map(|expected| Operation::cas(operation.key, expected, number)).collect()
        }
        _ => vec![operation],
    }
}
