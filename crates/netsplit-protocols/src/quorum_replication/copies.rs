//! The copies that a server has and gives up, from which the assessment decides whether a write is lost.

use netsplit_sim::copies::StoredCopy;
use netsplit_sim::id::NodeId;
use netsplit_sim::world::World;

use super::QuorumReplication;
use super::disk::Write;
use super::object::{Object, Reconciliation, numbers, rank};
use super::server::{Context, Server};
use crate::kit;

/// Hints and the copies of former homes count, since they may still be handed over. A running home without an object
/// has what a delete leaves once its tombstone is purged.
pub(super) fn copies(world: &World<QuorumReplication>, id: NodeId, keys: &[u32]) -> Vec<StoredCopy> {
    let config = world.config();
    let server = world.server(id);
    let kept = server.filter(|_| !config.sync_writes).map_or(world.disk(id), |server| &server.memory);
    let has_timestamps = config.reconciliation == Reconciliation::LastWriterWins;
    let nothing = Object::default();
    let mut copies = Vec::new();
    for &key in keys {
        let is_empty_home = kept.store.find(key).is_none()
            && server.is_some_and(|server| server.ring.homes(key, config.n).contains(id));
        for object in kept.known(key).chain(is_empty_home.then_some(&nothing)) {
            let timestamp = rank(object).filter(|_| has_timestamps).map(|(at, ..)| at.0);
            copies.extend(kit::copies(key, &numbers(object), timestamp));
        }
    }
    copies
}

impl Server {
    /// Reports the values that a write is about to replace or remove.
    pub(super) fn report_given_up(&self, write: &Write, ctx: &mut Context<'_>) {
        let kept = self.kept(ctx);
        let stored = |key| Some(kept.store.find(key).map(numbers).unwrap_or_default());
        let hinted = |home, key| kept.hints.get(&(home, key)).map(numbers);
        let (key, old, new) = match write {
            Write::Put(key, object) => (*key, stored(*key), Some(object)),
            Write::Remove(key) => (*key, stored(*key), None),
            Write::Hint(home, key, object) => (*key, hinted(*home, *key), Some(object)),
            Write::Unhint(home, key) => (*key, hinted(*home, *key), None),
            // The flaw that drops hints leaves them to nobody.
            Write::DropHints | Write::Membership(_) | Write::Take(_) => return,
        };
        let Some(old) = old else { return };
        match new {
            Some(new) => kit::report_change(key, [&old, &numbers(new)], ctx),
            None => kit::values(&old).for_each(|value| ctx.give_up(key, value, None)),
        }
    }
}
