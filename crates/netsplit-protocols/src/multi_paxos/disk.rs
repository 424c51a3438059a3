//! A server's persistent state: its promises and accepted proposals (§2.5), and the entries it knows are chosen.

use std::collections::BTreeMap;

use netsplit_sim::encode::{Digest, Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::protocol;

use super::ballot::Ballot;
use super::state_machine::Request;
use crate::kit::cow_vec::CowVec;

/// The content of an entry: a client request, or `None` for a no-op with which a leader filled a gap (§3).
pub(super) type Command = Option<Request>;

/// A value with the ballot in which it is proposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Proposal {
    /// The ballot.
    pub ballot: Ballot,
    /// The value.
    pub command: Command,
}

/// The state that a server stores on disk and recovers after a restart.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Disk {
    /// Proposals below this ballot are rejected. Never decreases.
    pub promised: Ballot,
    /// The last proposal accepted for each entry that is not known to be chosen.
    pub accepted: BTreeMap<u64, Proposal>,
    /// The entries known to be chosen, as a contiguous prefix of the log.
    pub chosen: Chosen,
}

/// One atomic write.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Write {
    /// Promises a ballot, or (only with a flaw) discards the promise.
    Promise(Ballot),
    /// Accepts a proposal for this entry.
    Accept(u64, Proposal),
    /// Records the chosen value of the next entry.
    Learn(Command),
}

impl protocol::Disk for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Promise(ballot) => self.promised = *ballot,
            Write::Accept(index, proposal) => drop(self.accepted.insert(*index, *proposal)),
            Write::Learn(command) => {
                self.chosen.push(*command);
                self.accepted.remove(&self.chosen.last_index());
            }
        }
    }

    fn share_with(&mut self, other: &Self) {
        self.chosen.0.share_with(&other.chosen.0, |ours, theirs| ours.hash == theirs.hash);
    }
}

/// Chosen values, indexed from one. Each has a hash of the prefix that it ends, so that digests and
/// comparisons need not scan the log.
#[derive(Clone, Debug, Default, Footprint)]
pub struct Chosen(CowVec<Entry>);

#[derive(Clone, Debug, Footprint)]
struct Entry {
    command: Command,
    hash: Digest,
}

impl Chosen {
    /// The index of the last entry; zero if there is none.
    pub fn last_index(&self) -> u64 {
        self.0.len() as u64
    }

    /// The value of an entry; `None` beyond the last.
    pub fn get(&self, index: u64) -> Option<&Command> {
        self.0.get(index.checked_sub(1)? as usize).map(|entry| &entry.command)
    }

    /// Up to `most` values after this index.
    pub fn after(&self, index: u64, most: u64) -> Vec<Command> {
        let end = self.last_index().min(index.saturating_add(most));
        (index + 1..=end).filter_map(|index| self.get(index).copied()).collect()
    }

    fn push(&mut self, command: Command) {
        let before = self.0.last().map_or(Digest::default(), |entry| entry.hash);
        self.0.push(Entry { command, hash: (before, command).digest() });
    }
}

/// The length and the last hash represent all entries.
impl Encode for Chosen {
    fn encode(&self, out: &mut Encoder) {
        self.last_index().encode(out);
        self.0.last().map(|entry| entry.hash).encode(out);
    }
}
