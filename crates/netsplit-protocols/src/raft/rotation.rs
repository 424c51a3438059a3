//! The endpoints of etcd's Go client (`clientv3`), whose balancer takes its open connections in turn. It has no
//! keep-alive by default, so a server that is paused or cut off keeps getting its share of the requests.

use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimDuration;

use super::choices::ClientRouting;
use super::client::Context;
use super::types::Serial;

/// `defaultBackoffWaitBetween`: the pause before another endpoint is tried.
pub(super) const BACKOFF: SimDuration = SimDuration::from_millis(25);

pub(super) fn rotates(ctx: &Context<'_>) -> bool {
    ctx.config.client_routing != ClientRouting::Leader
}

/// The servers that this client knows. A region without servers uses those of the others.
fn endpoints(ctx: &Context<'_>) -> impl Iterator<Item = NodeId> + Clone {
    let is_local = |id: &NodeId| ctx.regions().of(*id) == ctx.regions().of(ctx.place());
    let stays_local = ctx.config.client_routing == ClientRouting::LocalRoundRobin
        && ctx.topology.servers().any(|id| is_local(&id));
    ctx.topology.servers().filter(move |id| !stays_local || is_local(id))
}

/// The running endpoint whose turn it is, or else the first. The users of a load share a balancer, so they go by the
/// count of all requests.
pub(super) fn in_turn(serial: Serial, ctx: &Context<'_>) -> NodeId {
    let turn = if ctx.me.is_user() { ctx.operations() as usize } else { serial.0 as usize - 1 };
    let mut connected = endpoints(ctx).filter(|id| !ctx.refuses_connections(*id));
    let place = turn.checked_rem(connected.clone().count());
    place.map_or_else(|| endpoints(ctx).next(), |place| connected.nth(place)).expect("a run has a server")
}

/// The next running endpoint.
pub(super) fn after(server: NodeId, ctx: &Context<'_>) -> Option<NodeId> {
    let mut connected = endpoints(ctx).filter(|id| !ctx.refuses_connections(*id));
    connected.clone().find(|id| *id > server).or_else(|| connected.next())
}
