//! Checks responses against the stored tags: an acknowledged value is on a majority, and a failed write is
//! stored nowhere.

use netsplit_sim::history::Function;
use netsplit_sim::note::{Note, node};
use netsplit_sim::world::World;

use super::Report;
use crate::register::Register;
use crate::register::about::property;
use crate::register::client::LastResponse;
use crate::register::config::Design;
use crate::register::rules;
use crate::register::types::Tag;

/// Checks a response that a client has just received.
pub(super) fn check(world: &World<Register>, told: &LastResponse, report: &mut Report<'_>) {
    if world.config().design != Design::Cp {
        return;
    }
    match told.tag {
        Some(tag) => acknowledged_on_majority(world, told, tag, report),
        None if told.operation.function != Function::Read => failed_nowhere_stored(world, told, report),
        None => {}
    }
}

/// §3: the tag of a value that a majority wrote or read is on a majority of disks, so every later query sees
/// it. A read that requested fewer replicas has a weaker guarantee.
fn acknowledged_on_majority(world: &World<Register>, told: &LastResponse, tag: Tag, report: &mut Report<'_>) {
    let (config, key) = (world.config(), told.operation.key);
    if told.operation.function == Function::Read && config.needs(&told.operation) < config.majority() {
        return;
    }
    let holds = |id| world.durable(id).state(key, config.kind).tag() >= Some(tag);
    let disks = world.topology().servers().filter(|id| holds(*id)).count() as u32;
    report.tested(property::ACKNOWLEDGED_ON_MAJORITY);
    if disks < config.majority() {
        let values = [node(told.id.client), tag.number, key.into(), disks.into()];
        report.violated(property::ACKNOWLEDGED_ON_MAJORITY, Note::new(rules::NOT_ON_MAJORITY, values));
    }
}

/// A failed operation never takes effect, so no replica may have its value.
fn failed_nowhere_stored(world: &World<Register>, told: &LastResponse, report: &mut Report<'_>) {
    let key = told.operation.key;
    let holds = |id| {
        let tag = world.disk(id).state(key, world.config().kind).tag();
        tag.is_some_and(|tag| tag.writer == Some(told.id))
    };
    report.tested(property::FAILED_NOWHERE_STORED);
    if let Some(id) = world.topology().servers().find(|id| holds(*id)) {
        let values = [node(told.id.client), key.into(), node(id)];
        report.violated(property::FAILED_NOWHERE_STORED, Note::new(rules::FAILED_BUT_STORED, values));
    }
}
