//! What became of an accepted order, as an outside observer sees it. No server knows: the leader that accepted a
//! change may be long gone when another commits or overwrites it.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::world::World;

use super::Raft;
use super::choices::Reconfiguration;
use super::leadership::Leadership;
use super::orders::order;
use super::rules;
use super::server::{Role, Server};
use super::types::{LogIndex, Term};

pub(super) fn follow(world: &World<Raft>, given: &GivenOrder, notes: &[Note]) -> OrderState {
    let noted = |rules: &[u16]| {
        notes.iter().copied().find(|note| rules.contains(&note.rule) && note.args[0] == node(given.server))
    };
    let term = world.disk(given.server).current_term.0;
    let next = match (given.name, given.state) {
        (order::SNAPSHOT, _) if noted(&[rules::TAKE_SNAPSHOT]).is_some() => Some(OrderState::Done),
        (order::SNAPSHOT, _) => world.server(given.server).is_none().then_some(OrderState::GivenUp(None)),
        (order::MAKE_LEADER | order::HAND_OVER, OrderState::Underway { index, version }) => {
            let abandoned = noted(&[rules::ABANDON_ORDER_TRANSFER]).map(|why| OrderState::GivenUp(Some(why)));
            abandoned.or_else(|| end_of_transfer(world, NodeId::server(index as u16), Term(version)))
        }
        (order::MAKE_LEADER | order::HAND_OVER, _) => leadership(world, given.server)
            .and_then(Leadership::successor)
            .map(|to| OrderState::Underway { index: to.index().into(), version: term }),
        (_, OrderState::Underway { index, version }) => end_of_change(world, LogIndex(index), Term(version)),
        _ if let Some(appended) = noted(&[rules::APPEND_CONFIGURATION, rules::APPEND_JOINT]) => {
            Some(OrderState::Underway { index: appended.args[1], version: term })
        }
        _ if leadership(world, given.server).and_then(Leadership::task).is_none() => {
            Some(OrderState::GivenUp(noted(&[rules::ABANDON_ORDER_PROMOTION])))
        }
        _ => None,
    };
    next.unwrap_or(given.state)
}

fn leadership(world: &World<Raft>, id: NodeId) -> Option<&Leadership> {
    if let Role::Leader(leadership) = &world.server(id)?.role { Some(leadership) } else { None }
}

/// The first leader of a later term decides.
fn end_of_transfer(world: &World<Raft>, successor: NodeId, term: Term) -> Option<OrderState> {
    let leads =
        |id: &NodeId| world.server(*id).is_some_and(Server::is_leader) && world.disk(*id).current_term > term;
    let leader = world.topology().servers().find(leads)?;
    Some(if leader == successor { OrderState::Done } else { OrderState::GivenUp(None) })
}

/// The committed log decides about the configuration that was appended with this index and term.
fn end_of_change(world: &World<Raft>, index: LogIndex, term: Term) -> Option<OrderState> {
    let running = world.topology().servers().filter_map(|id| Some((world.server(id)?.commit_index, id)));
    let (committed, id) = running.max()?;
    let log = &world.disk(id).log;
    if committed < index {
        // Terms never decrease along a log.
        return (log.term_at(committed) > Some(term)).then_some(OrderState::Overwritten);
    }
    if log.term_at(index).is_some_and(|other| other != term) {
        return Some(OrderState::Overwritten);
    }
    let is_joint = log.members_at(committed).is_some_and(|members| members.is_joint());
    (!is_joint || world.config().reconfiguration == Reconfiguration::Explicit).then_some(OrderState::Done)
}
