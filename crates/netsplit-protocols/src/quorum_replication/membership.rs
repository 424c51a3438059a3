//! §4.8.1: ring membership, and how changes to it spread to all servers.

use std::rc::Rc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

use crate::quorum::ServerSet;

/// One server's knowledge of the membership. Each server changes only its own entry, so the later of two
/// entries is correct. Clones share the data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Footprint)]
pub struct Membership(Option<Rc<Vec<Entry>>>);

/// The known status of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Entry {
    /// Number of times that the server has joined or left. Never decreases.
    pub changes: u32,
    /// Whether the server is a member.
    pub member: bool,
}

impl Encode for Membership {
    fn encode(&self, out: &mut Encoder) {
        self.entries().encode(out);
    }
}

impl Membership {
    /// The first `members` of `servers` own the ring.
    pub fn first(members: u16, servers: u16) -> Self {
        let entry = |index| Entry { changes: 0, member: index < members };
        Self(Some(Rc::new((0..servers).map(entry).collect())))
    }

    fn entries(&self) -> &[Entry] {
        self.0.as_ref().map_or(&[], |entries| entries)
    }

    /// Returns whether the membership is still unset.
    pub fn is_unknown(&self) -> bool {
        self.0.is_none()
    }

    /// The entry for a server.
    pub fn of(&self, id: NodeId) -> Entry {
        let entry = self.entries().get(usize::from(id.index()));
        entry.copied().unwrap_or(Entry { changes: 0, member: false })
    }

    /// All members.
    pub fn members(&self) -> ServerSet {
        let servers = (0..).map(NodeId::server).zip(self.entries());
        servers.filter(|(_, entry)| entry.member).map(|(id, _)| id).collect()
    }

    /// The membership after a server has joined or left.
    #[must_use]
    pub fn with(&self, id: NodeId, member: bool) -> Self {
        let mut entries = self.entries().to_vec();
        if let Some(entry) = entries.get_mut(usize::from(id.index())) {
            *entry = Entry { changes: entry.changes + 1, member };
        }
        Self(Some(Rc::new(entries)))
    }

    /// Merges two memberships, keeping the later entry for each server.
    #[must_use]
    pub fn merge(&self, other: &Self) -> Self {
        let pairs = self.entries().iter().zip(other.entries());
        Self(Some(Rc::new(pairs.map(|(own, other)| *own.max(other)).collect())))
    }
}
