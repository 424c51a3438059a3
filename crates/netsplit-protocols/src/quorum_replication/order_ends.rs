//! What became of an accepted order, as an outside observer sees it.

use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::world::World;

use super::QuorumReplication;
use super::about::order;
use super::membership::Phase;
use super::server::Server;
use super::views::server::kept;

pub(super) fn follow(world: &World<QuorumReplication>, given: &GivenOrder) -> OrderState {
    match (given.name, given.state, world.server(given.server)) {
        (order::CLEAN_UP, ..) => OrderState::Done,
        (order::REPAIR, _, None) => OrderState::GivenUp(None),
        (order::REPAIR, OrderState::Underway { index, .. }, Some(server)) => {
            repair(world, server, index as u32)
        }
        (order::REPAIR, _, Some(server)) => repair(world, server, 0),
        (_, OrderState::Underway { version, .. }, _) => ring_change(world, given, version),
        (_, _, None) => OrderState::GivenUp(None),
        (_, _, Some(server)) if server.removing.contains(given.subject) => OrderState::Accepted,
        (_, _, Some(server)) => OrderState::Underway {
            index: given.subject.index().into(),
            version: server.membership().of(given.subject).changes.into(),
        },
    }
}

/// Nobody acknowledges a repair. It is done once the homes of each of its server's keys have agreed. Under load they
/// never agree on all keys at once, so the keys are ticked off in order; `next` is the first that is left.
fn repair(world: &World<QuorumReplication>, server: &Server, next: u32) -> OrderState {
    let config = world.config();
    let store = |id| &world.server(id).map_or(world.disk(id), |it| kept(config, it, world.disk(id))).store;
    let differs = |key: &u32| {
        let (homes, own) = (server.ring.homes(*key, config.n), store(server.me).get(*key));
        homes.contains(server.me)
            && world.topology().servers().any(|home| homes.contains(home) && store(home).get(*key) != own)
    };
    let keys = world.topology().servers().flat_map(|id| store(id).iter().map(|(key, _)| key));
    let left = Some(next).filter(differs).or_else(|| keys.filter(|key| *key > next).filter(differs).min());
    left.map_or(OrderState::Done, |key| OrderState::Underway { index: key.into(), version: 0 })
}

/// The latest status on any disk decides, since gossip spreads that one. The order made change number `changes`.
fn ring_change(world: &World<QuorumReplication>, given: &GivenOrder, changes: u64) -> OrderState {
    let durable = world.topology().servers().map(|id| world.durable(id).membership.status(given.subject));
    match durable.max().filter(|status| u64::from(status.entry.changes) >= changes) {
        Some(status) if status.phase != Phase::Settled => given.state,
        Some(status) if status.entry.member == (given.name == order::JOIN) => OrderState::Done,
        Some(_) => OrderState::Overwritten,
        None => given.state,
    }
}
