//! Settings with which a model of etcd or Cassandra answers differently from the system that people run.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::registry::presets;

/// The hint for somebody who has chosen the released preset of a real system.
pub(super) fn older_preset(chosen: &str, scenario: &Scenario) -> Option<String> {
    let current = presets::current(&scenario.protocol).filter(|_| !presets::is_current(scenario))?;
    (presets::names(&scenario.protocol).last() == Some(&chosen)).then(|| {
        say!("The preset {chosen} has simpler clients than the real system, and older defaults; for today's, set preset to {current}.", chosen, current)
    })
}

/// A timeout that the distance between the regions uses up, as that of a lab does.
pub(super) fn short_timeout(record: &RunRecord) -> Option<String> {
    let trip = record.regions()?.0.iter().flat_map(|region| region.round_trips.iter().copied()).max()?;
    let preset = presets::current(&record.scenario.protocol)?;
    let timeout = |name| match record.scenario.params.get(name) {
        Some(ParamValue::Number(nanos)) => Some((SimDuration(*nanos), name)),
        _ => None,
    };
    let (timeout, name) = ["request_timeout", "client_timeout"].into_iter().filter_map(timeout).min()?;
    (timeout.0 <= trip.0.saturating_mul(2)).then(|| {
        say!(
            "{name} is {timeout}, but a request may need two round trips of {trip} between regions, so it can time out without any fault; raise it, or set preset to {preset}.",
            name,
            timeout,
            trip,
            preset
        )
    })
}

/// More replicas than servers, which only Cassandra accepts.
pub(crate) fn missing_replicas(scenario: &Scenario) -> Option<String> {
    let (Some(&ParamValue::Number(n)), servers) = (scenario.params.get("n"), scenario.nodes) else {
        return None;
    };
    (scenario.params.contains_key(presets::PARAMETER) && n > servers.into()).then(|| {
        say!(
            "n ({n}) exceeds the number of servers ({servers}); levels still count all n replicas.",
            n,
            servers
        )
    })
}
