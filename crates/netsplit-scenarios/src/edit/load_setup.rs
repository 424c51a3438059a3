//! The changes that the page's forms make to a run's clients, and their defaults.

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::extension::Rate;
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::Workload;

use super::rules::{AFTERMATH, first_end};
use crate::document::run_record::RunRecord;

/// The length of a run that gets its first load. It is long enough for percentiles, and soon computed.
const DURATION: SimTime = SimTime::from_millis(30_000);
/// The rate of a new client, and of each region of a preset, in requests a second.
const USUAL_RATE: f64 = 30.0;

fn rate_of(per_second: f64) -> Rate {
    Rate::new(per_second).unwrap_or_default()
}

/// The total rate in thousandths, as it was typed: three clients share 100 a second as 33.333 each.
pub fn total_thousandths(record: &RunRecord) -> Option<u64> {
    let loads = record.scenario.extension.load.len() as u64;
    let exact = (record.rate() * 1_000.0).round() as u64;
    let whole = (exact + 500) / 1_000 * 1_000;
    (loads > 0).then_some(if whole > 0 && whole.abs_diff(exact) < loads { whole } else { exact })
}

/// Makes a change. If it gives the run its first load, the run then lasts 30 s, or as long as its faults need.
fn with_duration(record: &mut RunRecord, change: impl FnOnce(&mut RunRecord)) {
    let had_load = !record.scenario.extension.load.is_empty();
    change(record);
    if !had_load {
        let rules = &record.scenario.extension.faults;
        let faults = record.script.iter().map(|entry| entry.at).chain(rules.iter().map(first_end));
        let until = faults.map(|at| at + AFTERMATH).fold(DURATION, SimTime::max);
        record.set_until(until.min(SimTime(limits::UNTIL)));
    }
}

/// Sets the rate of all clients together.
pub fn set_total_rate(record: &mut RunRecord, total: Rate) {
    with_duration(record, |record| record.set_rate(total));
}

/// Gives a client a load in place of its workload, unless it has one.
pub fn give_load(record: &mut RunRecord, client: NodeId) {
    if record.scenario.extension.users(client).is_none() {
        let mut users = record.users_for(client);
        users.rate = rate_of(USUAL_RATE);
        with_duration(record, |record| record.set_users(users));
    }
}

/// Removes a client's load, if it has one.
pub fn remove_load(record: &mut RunRecord, client: NodeId) {
    record.change_extension(|extension| extension.load.retain(|users| users.client != client));
}

/// Adds a client like the last one. The first client of a run gets a load.
pub fn add_client(record: &mut RunRecord) {
    record.add_client();
    if record.scenario.clients.len() == 1 {
        give_load(record, NodeId::client(0));
    }
}

/// Gives all clients the load or workload, the target server and the retry policy of one.
pub fn copy_to_all(record: &mut RunRecord, from: NodeId) {
    let Some(spec) = record.scenario.clients.get(usize::from(from.index())).cloned() else { return };
    let (users, policy) = (record.scenario.extension.users(from).cloned(), record.retry_policy(from));
    record.scenario.clients.fill(spec);
    for client in record.scenario.topology().clients() {
        match users.clone() {
            Some(mut users) => {
                users.client = client;
                record.set_users(users);
            }
            None => remove_load(record, client),
        }
        record.set_condition(Condition::Retries(RetryPolicy { client, ..policy }));
    }
}

/// Spreads the run over these regions, with one load in each. The clients stay as they are if they have a load
/// or fixed operations, or if servers take time, which another rate could overload, or if a map
/// defines them.
pub fn spread_with_load(record: &mut RunRecord, regions: Regions) {
    let count = regions.0.len();
    let is_loop = |workload: &Workload| matches!(workload, Workload::Open { .. } | Workload::Closed { .. });
    let gets_load = !record.scenario.has_map()
        && record.scenario.clients.iter().all(|client| is_loop(&client.workload))
        && !record.conditions().any(|condition| matches!(condition, Condition::Capacity(_)));
    if !gets_load {
        return record.spread_over(regions);
    }
    for index in (count..record.scenario.clients.len()).rev() {
        record.remove_client(NodeId::client(index as u16));
    }
    record.spread_over(regions);
    set_total_rate(record, rate_of(USUAL_RATE * count as f64));
}
