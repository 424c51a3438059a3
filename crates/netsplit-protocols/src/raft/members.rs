//! A configuration (§6), and the majorities that it requires.

use std::fmt;

use netsplit_sim::describe::node_names::NodeNames;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note;

use super::empty_disk::LostDisks;
use super::quorum::{self, ServerSet};

/// The servers of a configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Members {
    /// C_new. Never empty.
    pub(super) voters: ServerSet,
    /// C_old in a joint configuration, and otherwise empty.
    pub(super) outgoing: ServerSet,
    /// They receive the log and count towards no majority (dissertation §4.2.1). Disjoint from `voters`.
    pub(super) learners: ServerSet,
    #[encode(unless_default)]
    pub(super) lost_disks: LostDisks,
}

impl Members {
    /// The first `count` servers, as voters.
    pub(super) fn first(count: u16) -> Self {
        Self { voters: ServerSet::first(count), ..Self::default() }
    }

    pub(super) fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// The voters as the argument of a note.
    pub(super) fn noted(&self) -> u64 {
        // A note outlives the names that are in use.
        let _ids = NodeNames::IDS.enter();
        let old = if self.is_joint() { listed(self.outgoing) + " → " } else { String::new() };
        note::text(&format!("{old}{}", listed(self.voters)))
    }

    /// The configuration that follows a joint one.
    pub(super) fn without_outgoing(self) -> Self {
        Self { outgoing: ServerSet::default(), ..self }
    }

    /// The servers whose votes count.
    pub(super) fn voting(&self) -> ServerSet {
        self.voters.union(self.outgoing)
    }

    /// The servers that receive the log.
    pub(super) fn all(&self) -> ServerSet {
        self.voting().union(self.learners)
    }

    /// §6: agreement requires separate majorities from both the old and the new configuration.
    pub(super) fn quorum(&self) -> Quorum {
        self.quorum_among(self.voting())
    }

    /// The quorum if only these servers existed.
    pub(super) fn quorum_among(&self, existing: ServerSet) -> Quorum {
        let majority =
            |of: ServerSet| Majority { of, needed: quorum::majority(of.intersection(existing).count()) };
        Quorum { new: majority(self.voters), old: self.is_joint().then(|| majority(self.outgoing)) }
    }
}

/// `n1, n2, n3`.
pub(super) fn listed(servers: ServerSet) -> String {
    Vec::from_iter(servers.iter().map(|id| format!("{id:#}"))).join(", ")
}

/// The voters: `{n1, n2}`, or `{n1, n2} → {n2, n3}` if the configuration is joint.
impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{{{}}} → ", listed(self.outgoing))?;
        }
        write!(f, "{{{}}}", listed(self.voters))
    }
}

/// So many of these servers.
#[derive(Clone, Copy)]
pub(super) struct Majority {
    pub(super) of: ServerSet,
    pub(super) needed: u32,
}

impl Majority {
    /// How many of the servers count towards it.
    pub(super) fn count(&self, servers: ServerSet) -> u32 {
        self.of.intersection(servers).count()
    }
}

/// What an election, a commit and the confirmation of a leader require.
#[derive(Clone, Copy)]
pub(super) struct Quorum {
    pub(super) new: Majority,
    pub(super) old: Option<Majority>,
}

impl Quorum {
    /// A majority that these servers do not make up; `None` if they are a quorum.
    pub(super) fn lacking(&self, servers: ServerSet) -> Option<Majority> {
        self.old.into_iter().chain([self.new]).find(|majority| majority.count(servers) < majority.needed)
    }

    pub(super) fn is_met_by(&self, servers: ServerSet) -> bool {
        self.lacking(servers).is_none()
    }

    /// The largest value that a quorum has reached, if that is above `floor`. Usually it is not, which is quick to see.
    pub(super) fn reached_above<T: Copy + Ord + Default>(
        &self,
        floor: T,
        value: impl Fn(NodeId) -> T,
    ) -> Option<T> {
        let voters = self.old.map_or(self.new.of, |old| old.of.union(self.new.of));
        let above = ServerSet::from_iter(voters.iter().filter(|id| value(*id) > floor));
        let among = |Majority { of, needed }| Majority { of: of.intersection(above), needed };
        let ahead = Self { new: among(self.new), old: self.old.map(among) };
        self.is_met_by(above).then(|| ahead.reached(value)).filter(|reached| *reached > floor)
    }

    /// The largest value that a quorum has reached.
    pub(super) fn reached<T: Copy + Ord + Default>(&self, value: impl Fn(NodeId) -> T) -> T {
        let by =
            |Majority { of, needed }| quorum::reached_by(of.iter().map(&value), needed).unwrap_or_default();
        let new = by(self.new);
        self.old.map_or(new, |old| by(old).min(new))
    }
}
