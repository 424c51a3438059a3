//! A server's stored data: objects, hints and membership. It is on disk, or in memory if the write buffer of
//! §6.1 is trusted.

use std::collections::BTreeMap;
use std::iter::successors;
use std::ops::Bound::{Excluded, Unbounded};
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol;

use super::config::Config;
use super::membership::Membership;
use super::message::Ticket;
use super::object::Object;
use super::store::Store;

/// Objects held for unreachable home replicas, by home replica and key (§4.6).
pub type Hints = BTreeMap<(NodeId, u32), Object>;

/// All data that a server stores.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Kept {
    /// The objects for which this server is a home replica.
    pub store: Store,
    /// Objects held for other servers until they are back. Shared between clones until modified.
    pub hints: Rc<Hints>,
    /// The known ring membership; unset before the first change.
    pub membership: Membership,
}

/// One atomic write.
#[derive(Clone, Debug, Footprint, Encode)]
pub enum Write {
    /// Replaces the object stored under a key.
    Put(u32, Object),
    /// Removes a key that has moved to other servers, or whose tombstone has expired.
    Remove(u32),
    /// Replaces the hint held for a home replica.
    Hint(NodeId, u32, Object),
    /// Removes a hint that was handed off.
    Unhint(NodeId, u32),
    /// Discards all hints (only with a flaw).
    DropHints,
    /// Replaces the membership.
    Membership(Membership),
    /// Records that a client's write was accepted, because the network may duplicate requests.
    Take(Ticket),
}

impl protocol::Disk for Kept {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Put(key, object) => self.store.put(*key, object.clone()),
            Write::Remove(key) => self.store.remove(*key),
            Write::Hint(home, key, object) => {
                Rc::make_mut(&mut self.hints).insert((*home, *key), object.clone());
            }
            Write::Unhint(home, key) => {
                Rc::make_mut(&mut self.hints).remove(&(*home, *key));
            }
            Write::DropHints => self.hints = Rc::default(),
            Write::Membership(membership) => self.membership = membership.clone(),
            Write::Take(ticket) => self.store.take(*ticket),
        }
    }

    fn share_with(&mut self, other: &Self) {
        self.store.share_with(&other.store);
    }
}

impl Kept {
    /// What counts as this server's copy of a key. A stand-in's hints do; in Cassandra, a coordinator's do not.
    pub(super) fn readable(&self, key: u32, config: &Config) -> impl Iterator<Item = &Object> + use<'_> {
        let most =
            if config.is_cassandra() { usize::from(self.store.find(key).is_some()) } else { usize::MAX };
        self.known(key).take(most)
    }

    /// The objects that a read returns: the stored object and any hints for the key.
    pub fn known(&self, key: u32) -> impl Iterator<Item = &Object> {
        // There are few home replicas, and there may be very many hints.
        let homes = successors(self.hints.keys().next(), |(home, _)| {
            self.hints.range((Excluded((*home, u32::MAX)), Unbounded)).next().map(|(place, _)| place)
        });
        self.store
            .find(key)
            .into_iter()
            .chain(homes.filter_map(move |(home, _)| self.hints.get(&(*home, key))))
    }
}
