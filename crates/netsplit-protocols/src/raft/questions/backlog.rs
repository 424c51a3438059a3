//! Explains why requests wait although nothing has failed.

use netsplit_sim::id::NodeId;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::super::Raft;
use super::super::observer::Observer;
use super::super::server::Role;

/// A follower that lacks so many full messages is held back by their size, and not by a passing burst.
const FULL_MESSAGES: u64 = 3;

/// A leader has one AppendEntries in flight to each follower, so its size limits how fast entries are committed.
pub(in crate::raft) fn reached_limit(world: &World<Raft>) -> Option<String> {
    let (leader, leadership) = world.topology().servers().find_map(|id| match &world.server(id)?.role {
        Role::Leader(leadership) => Some((id, leadership)),
        _ => None,
    })?;
    let most = u64::from(world.config_of(leader).max_entries_per_append);
    let last = world.disk(leader).log.last_index().0;
    let members = Observer::of(world).members(leader);
    let is_catching_up = |id: &NodeId| {
        let is_connected = world.server(*id).is_some_and(|follower| follower.leader == Some(leader));
        is_connected && leadership.of(*id).match_index.0 + FULL_MESSAGES * most <= last
    };
    let unhindered = members.voting().iter().filter(|id| *id == leader || !is_catching_up(id));
    let waiting = last.saturating_sub(world.server(leader)?.commit_index.0);
    (!members.quorum().is_met_by(unhindered.collect())).then(|| {
        say!(
            "The leader has {waiting} entries to commit, but sends a follower only {most} in each round trip. \
             The setting max_entries_per_append raises that limit.",
            waiting = netsplit_words::grouped(waiting),
            most
        )
    })
}
