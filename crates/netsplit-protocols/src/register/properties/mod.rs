//! The invariants checked after every event. Each applies to some of the designs.

mod answers;
mod primaries;
mod replicas;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::property::{CheckStatus, Properties};
use netsplit_sim::world::World;

use super::Register;
use super::about::property;
use super::client::LastResponse;
use super::config::{Config, Design};
use super::state::Kind;
use crate::kit::findings::{Findings, Report};

use primaries::Acknowledged;
use replicas::Replica;

/// Checks the properties during a run of the register.
#[derive(Clone, Debug, Footprint)]
pub struct RegisterProperties {
    /// The durable state of each server after its last event.
    replicas: Vec<Replica>,
    /// The last response that each client or user received.
    told: BTreeMap<NodeId, LastResponse>,
    /// The latest acknowledged update of each client. Used only with a primary.
    acknowledged: Acknowledged,
    findings: Findings,
}

impl Properties<Register> for RegisterProperties {
    fn new(_config: &Config, topology: Topology) -> Self {
        Self {
            replicas: vec![Replica::default(); usize::from(topology.servers)],
            told: BTreeMap::new(),
            acknowledged: Acknowledged::default(),
            findings: Findings::default(),
        }
    }

    fn after_step(&mut self, world: &World<Register>, touched: Option<NodeId>, found: &mut Vec<Violation>) {
        let Some(id) = touched else { return };
        let mut report = self.findings.report(found);
        if id.is_client() {
            if let Some(told) = world.client(id).told
                && self.told.insert(id, told) != Some(told)
            {
                answers::check(world, &told, &mut report);
                self.acknowledged.add(world, &told, &mut report);
            }
            return;
        }
        if primaries::leads(world, id) {
            primaries::check_only_one(world, id, &mut report);
            self.acknowledged.check(world, id, &mut report);
        }
        self.replicas[usize::from(id.index())].check(world, id, &mut report);
    }

    fn check_status(&self, world: &World<Register>, property: u16) -> CheckStatus {
        let Config { design, kind, .. } = *world.config();
        let applies = match property {
            property::ONE_PRIMARY | property::PRIMARY_HAS_ACKNOWLEDGED => design == Design::Ca,
            property::REPLICAS_ONLY_GROW => design != Design::Ca,
            property::NOTHING_INVENTED => matches!(kind, Kind::Counter | Kind::Siblings | Kind::Set),
            _ => design == Design::Cp,
        };
        if applies { self.findings.status(property) } else { CheckStatus::Inapplicable }
    }
}
