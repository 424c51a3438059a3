//! The order of the lanes: each side of a wall together, and each client beside the server that it asks.

use std::collections::BTreeSet;

use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::Run;

/// `links` are those of the arrows, and `walls` have the links that each wall cuts.
pub(super) fn order(
    run: &dyn Run,
    nodes: &BTreeSet<NodeId>,
    links: &[Link],
    walls: &[&BTreeSet<Link>],
) -> Vec<NodeId> {
    let (clients, mut servers): (Vec<NodeId>, Vec<NodeId>) = nodes.iter().partition(|node| node.is_client());
    let Some(&first) = servers.first() else { return clients };
    let home = |client: NodeId| links.iter().find(|link| link.from == client).map_or(first, |link| link.to);
    // The figure of a sequence has its servers in the author's order.
    if run.names().is_some() {
        let is_left = |client: &NodeId| 2 * home(*client).index() < run.topology().servers;
        let (left, right): (Vec<_>, Vec<_>) = clients.into_iter().partition(is_left);
        return [left, servers, right].concat();
    }
    // On the stage, the first client stands on the left.
    let first = clients.first().map_or(first, |client| home(*client));
    let side = |node: NodeId| {
        let is_beyond = |wall: &&BTreeSet<Link>| {
            let is_on_no_side =
                node.is_client() && wall.iter().all(|link| link.from != node && link.to != node);
            let node = if is_on_no_side { home(node) } else { node };
            wall.contains(&Link::new(first, node)) || wall.contains(&Link::new(node, first))
        };
        Vec::from_iter(walls.iter().map(is_beyond))
    };
    let has_sides = nodes.iter().any(|node| side(*node) != side(first));
    let (mut left, mut right) = (Vec::new(), Vec::new());
    for client in clients {
        let goes_left = if has_sides { side(client) == side(first) } else { left.len() <= right.len() };
        if goes_left { left.insert(0, client) } else { right.push(client) }
    }
    let is_asked_by = |clients: &[NodeId], server| clients.iter().any(|client| home(*client) == server);
    servers.sort_by_key(|server| (side(*server), !is_asked_by(&left, *server), is_asked_by(&right, *server)));
    [left, servers, right].concat()
}
