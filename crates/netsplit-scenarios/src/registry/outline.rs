//! A service map for code that must not link the code of maps.

use netsplit_map::Map;
use netsplit_sim::extension::Embedded;
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;

/// What validation and searches need to know about a map.
pub(crate) struct Outline {
    /// Its servers and clients.
    pub(crate) topology: Topology,
    /// The number of its changes, which are the orders that its servers take.
    pub(crate) changes: usize,
    /// The longest time that a part waits before it repeats a request.
    pub(crate) retry_wait: SimDuration,
    /// Its JSON form without defaults, in which equal settings are written alike.
    pub(crate) json: serde_json::Value,
}

/// The outline of a valid map.
pub(crate) fn outline(embedded: &Embedded) -> Result<Outline, String> {
    let map = Map::of(embedded).map_err(|problem| problem.to_string())?;
    let parts = map.parts.iter().chain(&map.changes);
    let calls = parts.clone().flat_map(|part| &part.calls).filter(|call| call.retries > 0);
    let queues = parts.filter(|part| part.kind.is_broker());
    let waits = calls.map(|call| call.timeout).chain(queues.map(|queue| queue.visibility));
    let retry_wait = waits.max().unwrap_or_default();
    Ok(Outline { topology: map.topology(), changes: map.changes.len(), retry_wait, json: map.to_json() })
}
