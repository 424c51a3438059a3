//! The view of the whole store: what a side of a wall can serve, and what the replicas hold.

use std::collections::BTreeSet;

use netsplit_sim::describe::Replicas;
use netsplit_sim::describe::state_facts::{SideFacts, SideWords};
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::world::World;
use netsplit_words::say;

use crate::kit;
use crate::quorum::ServerSet;
use crate::quorum_replication::QuorumReplication;
use crate::quorum_replication::about::order;
use crate::quorum_replication::config::{Config, Quorum};
use crate::quorum_replication::level::{Level, fit_apart};
use crate::quorum_replication::object::numbers;
use crate::quorum_replication::placement::Placement;

/// What a side can serve, on the ring that its first running server knows.
pub(in crate::quorum_replication) fn side(
    world: &World<QuorumReplication>,
    side: &BTreeSet<NodeId>,
) -> SideFacts {
    let config = world.config();
    let here = ServerSet::from_iter(side.iter().copied().filter(|id| !id.is_client()));
    let first = here.iter().find_map(|id| world.server(id));
    let ring = first.map_or(ServerSet::first(config.members), |server| server.membership().members());
    if config.is_cassandra() {
        side_by_levels(config, &Placement::of(world), ring, here)
    } else {
        side_by_counts(config, homes_of_only_key(world).unwrap_or(ring), side)
    }
}

/// While a strict store has one key, only its homes decide what a side can do.
fn homes_of_only_key(world: &World<QuorumReplication>) -> Option<ServerSet> {
    let config = Some(world.config()).filter(|config| config.quorum == Quorum::Strict)?;
    let servers = || world.topology().servers().filter_map(|id| Some((id, world.server(id)?)));
    let kept = servers().map(|(id, server)| super::server::kept(config, server, world.disk(id)));
    let mut keys = kept.flat_map(|kept| kept.store.iter().map(|(key, _)| key));
    let key = keys.next().filter(|first| keys.all(|other| other == *first))?;
    Some(servers().next()?.1.ring.homes(key, config.n).set())
}

/// The levels that every coordinator here can serve for every key, and those that only some can for some.
fn side_by_levels(
    config: &Config,
    Placement { servers, factors }: &Placement,
    ring: ServerSet,
    here: ServerSet,
) -> SideFacts {
    let (mut most, mut fewest, mut locals) = (Vec::new(), Vec::new(), Vec::new());
    for (region, (servers, factor)) in servers.iter().zip(factors).enumerate() {
        let members = servers.intersection(ring);
        let (all, present) = (members.count() as u8, members.intersection(here).count() as u8);
        most.push(present.min(*factor));
        fewest.push(all.min(*factor).saturating_sub(all - present));
        locals.extend((present > 0).then_some(region));
    }
    let ever = |level: &Level| locals.iter().any(|local| fit_apart(&[(*level, *local)], factors, &most));
    let always = |level: &Level| locals.iter().all(|local| fit_apart(&[(*level, *local)], factors, &fewest));
    // In a single region, the other levels equal one of these.
    let levels =
        if factors.len() > 1 { &Level::ASCENDING[..] } else { &[Level::One, Level::Quorum, Level::All] };
    let (sure, partly): (Vec<_>, Vec<_>) = levels.iter().copied().filter(ever).partition(always);
    let named = |levels: &[Level]| Vec::from_iter(levels.iter().map(|level| level.name())).join(", ");
    let share = say!("{count} of {servers}", count = ring.intersection(here).count(), servers = ring.count());
    let served = match sure.as_slice() {
        [] if partly.is_empty() => say!("no level").to_owned(),
        [.., last] if sure.len() > 2 && levels.starts_with(&sure) => {
            say!("levels up to {level}", level = last.name())
        }
        [only] if partly.is_empty() => say!("only {level}", level = only.name()),
        _ => named(&sure),
    };
    let partly = (!partly.is_empty()).then(|| say!("partly {levels}", levels = named(&partly)));
    let text = Vec::from_iter([served].into_iter().filter(|text| !text.is_empty()).chain(partly)).join("; ");
    SideFacts::counted(share, &text, ever(&config.read_level) && ever(&config.write_level))
}

/// §4.5, §4.6: a side needs at least R or W members. If the ring has more than N members, the affected
/// keys depend on where their home replicas are.
pub(in crate::quorum_replication) fn side_by_counts(
    config: &Config,
    ring: ServerSet,
    members: &BTreeSet<NodeId>,
) -> SideFacts {
    let owns = |id: &&NodeId| !id.is_client() && ring.contains(**id);
    let here = members.iter().filter(owns).count();
    let homes = if config.quorum == Quorum::Sloppy { here } else { here.min(usize::from(config.n)) };
    let missing = ring.count() as usize - here;
    let sure = usize::from(config.n).saturating_sub(missing);
    let can = |needed: u8| {
        let needed = usize::from(needed);
        match (homes >= needed, config.quorum == Quorum::Sloppy || sure >= needed) {
            (false, _) => "no",
            (true, false) => "some",
            (true, true) => "yes",
        }
    };
    let reads = say!(
        "{reads, select, no {cannot read (R {r})} some {can read some keys (R {r})} other {can read (R {r})}}",
        reads = can(config.r),
        r = config.r
    );
    let writes = say!(
        "{writes, select, no {cannot write (W {w})} some {can write some keys (W {w})} other {can write (W {w})}}",
        writes = can(config.w),
        w = config.w
    );
    let able = homes >= usize::from(config.r) && homes >= usize::from(config.w);
    SideFacts { words: SideWords::Two(reads, writes), able }
}

/// Uses the home replicas according to the first running server.
pub(in crate::quorum_replication) fn replicas(world: &World<QuorumReplication>) -> Replicas {
    let servers = || world.topology().servers().filter_map(|id| Some((id, world.server(id)?)));
    let Some((_, judge)) = servers().next() else { return Replicas::new() };
    let config = world.config();
    let kept = |id, server| super::server::kept(config, server, world.disk(id));
    let keys = servers().flat_map(|(id, server)| kept(id, server).store.iter().map(|(key, _)| key));
    kit::replicas(keys, |key| {
        let homes = judge.ring.homes(key, config.n);
        let up = servers().filter(move |(id, _)| homes.contains(*id));
        up.map(move |(id, server)| (id, numbers(&kept(id, server).store.get(key))))
    })
}

/// An order as a menu shows it, if its name does not say enough.
pub(in crate::quorum_replication) fn order_text(id: NodeId, ordered: OrderName) -> Option<String> {
    match ordered {
        order::REMOVE => Some(say!("Remove {id} from the ring", id)),
        order::REPAIR => Some(say!("Run a repair on {id}", id)),
        order::CLEAN_UP => Some(say!("Clean up {id}", id)),
        _ => None,
    }
}
