//! Which instance of a part gets a request.

use netsplit_map::{Call, Kind, Part, Sharding};
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream, below};
use netsplit_sim::time::SimDuration;

use super::config::Config;
use super::instance::Instance;
use super::message::{Message, Request, Status};
use super::{Context, purpose};

/// The points of each owner on a ring. With this many, their shares differ by about a tenth.
const POINTS: u64 = 100;

/// Consistent hashing (Karger et al. 1997): the points of all owners, in order.
pub(super) struct Ring(Vec<(u64, u16)>);

impl Ring {
    pub(super) fn new(owners: u16) -> Self {
        let points = |owner| (0..POINTS).map(move |point| (hash(NodeId::server(owner), point), owner));
        let mut all: Vec<_> = (0..owners).flat_map(points).collect();
        all.sort_unstable();
        Self(all)
    }

    /// The owner of the first point after a key, if only the first `owners` are on the ring.
    fn owner(&self, key: u32, owners: u16) -> u16 {
        let position = hash_of(key.into());
        let (before, after) = self.0.split_at(self.0.partition_point(|(point, _)| *point < position));
        after.iter().chain(before).map(|(_, owner)| *owner).find(|owner| *owner < owners).unwrap_or(0)
    }
}

/// A hash that is the same for every seed.
fn hash(family: NodeId, value: u64) -> u64 {
    Draw::keyed(0, Stream::Node(family), Purpose::Protocol(0), value).next_u64()
}

pub(super) fn hash_of(value: u64) -> u64 {
    hash(NodeId::client(0), value)
}

/// Whether a call is made for this operation.
pub(super) fn applies(call: &Call, target: &Part, operation: &Operation) -> bool {
    call.carries(operation.is_read(), target.kind)
}

/// The call of users or of a gateway that leads to a request's route. A request that has none of this part's routes,
/// such as a job, is divided by the shares.
pub(super) fn edge_of_route(
    config: &Config,
    part: u16,
    operation: &Operation,
    route: Option<u8>,
    draw: &mut Draw,
) -> Option<usize> {
    [route, None]
        .into_iter()
        .find_map(|route| draw.weighted(config.routes.weights(part.into(), operation.is_read(), route)))
}

/// The number of a part's instances that callers use.
pub(super) fn running(settings: &Part) -> u16 {
    settings.running.unwrap_or(if settings.kind.is_broker() { settings.replicas } else { settings.instances })
}

/// The order of a request, if it must always reach the instance that remembers its idempotency key.
pub(super) fn sticky_order(target: &Part, request: &Request, call: &Call) -> Option<u64> {
    let has_key = request.has_key || call.idempotency_key;
    request.order().filter(|_| target.charges && has_key).map(|order| hash_of(order as u64))
}

/// The instance, or the shard of a database, that a request must go to; `None` if any will do.
pub(super) fn owner(
    config: &Config,
    part: u16,
    target: &Part,
    request: &Request,
    call: &Call,
) -> Option<u16> {
    let key = request.operation.key;
    let owners = match target.kind {
        Kind::Database => target.shards,
        Kind::Cache | Kind::Cdn => running(target),
        _ => {
            return sticky_order(target, request, call)
                .map(|hash| below(hash, running(target).into()) as u16);
        }
    };
    Some(match target.sharding {
        Sharding::Ring => config.wiring(part).ring.owner(key, owners),
        Sharding::Modulo => (key % u32::from(owners)) as u16,
        Sharding::Range => {
            (u64::from(key.min(config.keys - 1)) * u64::from(owners) / u64::from(config.keys)) as u16
        }
    })
}

/// Whether a request must go to its [`owner`] even if that is dead. Any instance of a cache can fetch a key, but only
/// one remembers an idempotency key.
pub(super) fn is_bound_to_owner(target: &Part) -> bool {
    target.charges || !target.discovery
}

impl Instance {
    /// The edge and the server for an attempt along `edge`. `previous` had the call's last attempt.
    pub(super) fn route(
        &mut self,
        edge: u8,
        copy: u16,
        request: &Request,
        previous: Option<NodeId>,
        ctx: &mut Context<'_>,
    ) -> (u8, NodeId) {
        let (config, settings) = (ctx.config, self.settings(ctx.config));
        if let Some(choice) =
            settings.kind.balances().then(|| self.balance(edge, request, previous, ctx)).flatten()
        {
            return choice;
        }
        let (part, target) = self.target(edge, config);
        let owner = owner(config, part, target, request, &settings.calls[usize::from(edge)]);
        // A fan-out asks the key's owner and the shards after it. An idempotency key has only one place.
        let owners = if target.kind == Kind::Database { target.shards } else { running(target) };
        let owner = owner.map(|owner| if target.charges { owner } else { (owner + copy) % owners });
        let state = self.calls.edge(edge);
        let nodes = &config.wiring(part).nodes;
        let to = match owner {
            Some(shard) if target.kind == Kind::Database => {
                let replicas = config.shard(part, shard);
                if target.read_replicas && request.operation.is_read() && !target.is_cluster() {
                    let chosen = replicas[ctx.draw(purpose::ROUTE).below(target.replicas.into()) as usize];
                    self.unless_ejected(edge, chosen, replicas, ctx)
                } else {
                    replicas[usize::from(state.primaries.get(&shard).copied().unwrap_or(0))]
                }
            }
            Some(instance) if !is_bound_to_owner(target) => {
                self.unless_ejected(edge, nodes[usize::from(instance)], &nodes[..owners.into()], ctx)
            }
            Some(instance) => nodes[usize::from(instance)],
            None => {
                let running = u32::from(running(target));
                let mut next = || {
                    state.turn = state.turn.wrapping_add(1);
                    nodes[(state.turn.wrapping_add(ctx.me.index().into()) % running) as usize]
                };
                let first = next();
                let chosen = if Some(first) == previous { next() } else { first };
                self.unless_ejected(edge, chosen, &nodes[..running as usize], ctx)
            }
        };
        (edge, to)
    }

    /// The chosen instance; or, if that is ejected, one of its peers that is not.
    pub(super) fn unless_ejected(
        &mut self,
        edge: u8,
        chosen: NodeId,
        peers: &[NodeId],
        ctx: &mut Context<'_>,
    ) -> NodeId {
        let (now, ejected) = (self.agenda.now(), &mut self.calls.edge(edge).ejected);
        let Some(checked) = ejected.get_mut(&chosen) else { return chosen };
        if now.since(*checked) >= SimDuration::from_secs(1) {
            *checked = now;
            ctx.send(chosen, Message::Probe);
        }
        let weights = peers.iter().map(|peer| u64::from(!ejected.contains_key(peer)));
        ctx.draw(purpose::ROUTE).weighted(weights).map_or(chosen, |at| peers[at])
    }

    /// Learns from the result of an attempt which replica of a database to ask next.
    pub(super) fn follow_primary(&mut self, edge: u8, to: NodeId, result: Option<Status>, config: &Config) {
        let target = self.target(edge, config).1;
        if target.kind != Kind::Database || target.is_cluster() {
            return;
        }
        let number = config.instance_number(to);
        let primary = self.calls.edge(edge).primaries.entry(number / target.replicas).or_default();
        match result {
            Some(Status::Redirect(replica)) => *primary = replica,
            None if *primary == number % target.replicas => *primary = (*primary + 1) % target.replicas,
            _ => {}
        }
    }
}
