//! Scenarios with a service map. Whatever names a [`Map`] links the code of maps, so the page may call it only
//! from lazily loaded parts.

mod edit;

use netsplit_map::{Map, Part, Problem};
use netsplit_protocols::services;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;

use crate::document::Scenario;
use crate::registry;

/// The longest time that a part of a scenario's map waits before it repeats a request; `None` without a valid map.
pub fn retry_wait(scenario: &Scenario) -> Option<SimDuration> {
    let read = registry::find(&scenario.protocol)?.outline?;
    read(scenario.extension.map.as_ref()?).ok().map(|outline| outline.retry_wait)
}

/// The settings of a part at the cursor: those of its last change, or else those at the start.
pub fn settings_at(map: &Map, run: &dyn Run, name: &str) -> Option<Part> {
    let part = map.part(name)?;
    let change = |index: usize| {
        let Intervention::Order(_, order) = &run.fault_schedule().get(index)?.what else { return None };
        let took_effect = run.outcome(index)?.refused.is_none();
        map.changes.get(usize::from(order.0)).filter(|change| took_effect && change.name == name)
    };
    Some(Part { at: part.at, ..(0..run.applied()).rev().find_map(change).unwrap_or(part).clone() })
}

impl Scenario {
    /// Whether it runs a service map, which then fixes its servers and clients.
    pub fn has_map(&self) -> bool {
        self.protocol == services::NAME
    }

    /// Its service map.
    pub fn map(&self) -> Option<Result<Map, Problem>> {
        self.extension.map.as_ref().map(|embedded| Map::of(embedded).cloned())
    }
}
