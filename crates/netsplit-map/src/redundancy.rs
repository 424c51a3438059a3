//! The copies of a part, which are its instances or its replicas, and what lets one stand in for another.

use crate::{Kind, Part, Replication};

/// The most servers that hold the same data.
pub(crate) const MOST_REPLICAS: u16 = 9;

impl Kind {
    /// The setting that gives a part copies; `None` if it is always one server.
    pub(crate) fn copies_setting(self) -> Option<&'static str> {
        ["instances", "replicas"].into_iter().find(|setting| self.settings().contains(setting))
    }
}

impl Part {
    /// The number of its instances, or of the replicas of each shard.
    pub fn copies(&self) -> u16 {
        self.instances.max(self.replicas)
    }

    /// Gives it this many copies, or as many as its kind can have.
    pub(crate) fn set_copies(&mut self, copies: u16) {
        match self.kind.copies_setting() {
            Some("instances") => self.instances = copies,
            Some(_) => self.replicas = copies.min(MOST_REPLICAS),
            None => {}
        }
    }

    /// Whether its callers look for a live server. The clients of a broker always do.
    pub fn is_discovered(&self) -> bool {
        (self.discovery || self.kind.is_broker()) && self.copies() > 1
    }

    /// Turns on what its copies need to take over. These settings are off by default, for the sake of stored maps.
    pub(crate) fn enable_failover(&mut self) {
        self.discovery |=
            self.instances > 1 && !self.is_cache_aside() || self.replication == Replication::Quorum;
        self.client_moves_on |= self.replication == Replication::Raft;
    }

    /// Lets its copies take over, if an edit has just made it redundant.
    pub fn complete_edit(&mut self, before: &Self) {
        if before.copies() == 1 && self.copies() > 1 || before.replication != self.replication {
            self.enable_failover();
        }
    }

    /// The entry of `assumed` by which an import says that it did not know how many servers this is.
    fn open_size(&self) -> &'static str {
        self.kind.copies_setting().unwrap_or("managed")
    }

    pub(crate) fn is_size_assumed(&self) -> bool {
        !self.managed && self.assumed.iter().any(|setting| setting == self.open_size())
    }

    pub(crate) fn assume_size(&mut self, is_assumed: bool) {
        let entry = self.open_size();
        self.assumed.retain(|setting| setting != entry);
        self.assumed.extend(is_assumed.then(|| entry.to_owned()));
    }
}
