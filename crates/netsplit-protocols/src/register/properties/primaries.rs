//! Checks that there is only one primary, and that it has lost no acknowledged update.

use netsplit_sim::footprint::Footprint;
use std::collections::BTreeMap;

use netsplit_sim::history::Function;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::world::World;

use super::Report;
use crate::register::Register;
use crate::register::about::property;
use crate::register::client::LastResponse;
use crate::register::config::Design;
use crate::register::primary_backup::ReplicaRole;
use crate::register::rules;
use crate::register::types::Serial;

/// Whether a server acts as primary.
pub(super) fn leads(world: &World<Register>, id: NodeId) -> bool {
    world.server(id).is_some_and(|server| matches!(server.replica_role, Some(ReplicaRole::Primary(_))))
}

/// At most one server acts as primary.
pub(super) fn check_only_one(world: &World<Register>, id: NodeId, report: &mut Report<'_>) {
    report.tested(property::ONE_PRIMARY);
    if let Some(other) = world.topology().servers().find(|other| *other != id && leads(world, *other)) {
        let note = Note::new(rules::TWO_PRIMARIES, [node(other), node(id)]);
        report.violated(property::ONE_PRIMARY, note);
    }
}

/// The latest acknowledged update of each client.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Acknowledged(BTreeMap<NodeId, Serial>);

impl Acknowledged {
    /// Records a client's response, then checks every server that acts as primary.
    pub(super) fn add(&mut self, world: &World<Register>, told: &LastResponse, report: &mut Report<'_>) {
        let is_done = told.tag.is_some() && told.operation.function != Function::Read;
        if world.config().design == Design::Ca && is_done {
            self.0.insert(told.id.client, told.id.serial);
            report.tested(property::PRIMARY_HAS_ACKNOWLEDGED);
            let primaries = world.topology().servers().filter(|id| leads(world, *id));
            primaries.for_each(|id| self.check(world, id, report));
        }
    }

    /// Checks `taken` only, because an update is recorded there on the same disk and at the same time as its value.
    pub(super) fn check(&self, world: &World<Register>, primary: NodeId, report: &mut Report<'_>) {
        let taken = &world.disk(primary).taken;
        let is_gone = |(client, serial): &(&NodeId, &Serial)| taken.get(client) < Some(serial);
        if let Some((client, _)) = self.0.iter().find(is_gone) {
            let note = Note::new(rules::ACKNOWLEDGED_IS_GONE, [node(primary), node(*client)]);
            report.violated(property::PRIMARY_HAS_ACKNOWLEDGED, note);
        }
    }
}
