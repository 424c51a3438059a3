//! What became of an accepted order, as an outside observer sees it.

use netsplit_sim::id::NodeId;
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::run::Status;
use netsplit_sim::world::World;

use super::about::{order, timer};
use super::membership::Phase;
use super::variant::Variant;

pub(super) fn follow<V: Variant>(world: &World<V>, given: &GivenOrder) -> OrderState {
    match (given.name, given.state, world.server(given.server)) {
        (order::CLEAN_UP, ..) => OrderState::Done,
        (_, OrderState::Underway { version, .. }, _) => ring_change(world, given, version),
        (_, _, None) => OrderState::GivenUp(None),
        (order::REPAIR, _, Some(server)) => repair(world, given.server, server.membership().members().iter()),
        (_, _, Some(server)) if server.removing.contains(given.subject) => OrderState::Accepted,
        (_, _, Some(server)) => OrderState::Underway {
            index: given.subject.index().into(),
            version: server.membership().of(given.subject).changes.into(),
        },
    }
}

/// Nobody acknowledges a repair. It counts as done if every member could be reached until its second pass started.
fn repair<V: Variant>(world: &World<V>, id: NodeId, mut members: impl Iterator<Item = NodeId>) -> OrderState {
    if members
        .any(|other| world.status(other) == Status::Crashed || other != id && world.are_parted(id, other))
    {
        OrderState::GivenUp(None)
    } else if world.timers(id).any(|it| it.timer == timer::REPAIR) || world.status(id) == Status::Paused {
        OrderState::Accepted
    } else {
        OrderState::Done
    }
}

/// The latest status on any disk decides, since gossip spreads that one. The order made change number `changes`.
fn ring_change<V: Variant>(world: &World<V>, given: &GivenOrder, changes: u64) -> OrderState {
    let durable = world.topology().servers().map(|id| world.durable(id).membership.status(given.subject));
    match durable.max().filter(|status| u64::from(status.entry.changes) >= changes) {
        Some(status) if status.phase != Phase::Settled => given.state,
        Some(status) if status.entry.member == (given.name == order::JOIN) => OrderState::Done,
        Some(_) => OrderState::Overwritten,
        None => given.state,
    }
}
