//! The changes that the last event made on a server. Used only by the properties, which have no copy of the store.

use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

use super::coordination::Task;
use super::job::Job;
use super::level::Level;
use super::object::{Object, is_tombstone};

/// The changes made by the last event.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Trail {
    /// Incremented for every recorded change, so that none is checked twice.
    pub(super) noted: u64,
    /// Keys whose object changed, each with its previous object.
    pub(super) changed: Vec<(u32, Object)>,
    /// The hints that were deleted, by home replica and key.
    pub(super) unhinted: Vec<((NodeId, u32), Object)>,
    /// Writes that were acknowledged to a client.
    pub(super) acknowledged: Vec<Acknowledged>,
    /// What happened to each key, for the properties of deletes and of reads.
    pub(super) seen: Vec<(u32, Seen)>,
}

/// An event of one key.
#[derive(Clone, Debug, Footprint)]
pub(super) enum Seen {
    /// A read at QUORUM or above began, with this number.
    QuorumRead(u32),
    /// The read with this number ended, with its result unless it timed out.
    ReadEnded(u32, Option<Object>),
    /// This tombstone was acknowledged to a client.
    Deleted(Object),
    /// This tombstone was dropped.
    Purged(Object),
}

/// A write that was acknowledged to a client.
#[derive(Clone, Debug, Footprint)]
pub(super) struct Acknowledged {
    pub(super) key: u32,
    /// Only the version that was written.
    pub(super) object: Object,
    /// Number of replicas that have the version, as far as the coordinator knows.
    pub(super) by: u8,
}

// Except for an instant, everything that the trail holds is also held by the store.
impl Trail {
    /// Clears the trail at the start of an event.
    pub(super) fn begin(&mut self) {
        self.changed.clear();
        self.acknowledged.clear();
        self.seen.clear();
        self.unhinted.clear();
    }

    pub(super) fn unhints(&mut self, place: (NodeId, u32), hint: Object) {
        self.noted += 1;
        self.unhinted.push((place, hint));
    }

    fn sees(&mut self, key: u32, seen: Seen) {
        self.noted += 1;
        self.seen.push((key, seen));
    }

    pub(super) fn begins(&mut self, job: &Job) {
        let level = job.demand.as_ref().and_then(|demand| demand.level);
        if matches!(job.task, Task::Read { .. }) && level.is_some_and(Level::is_global_majority) {
            self.sees(job.key, Seen::QuorumRead(job.op.number));
        }
    }

    pub(super) fn ends(&mut self, job: &Job, succeeds: bool) {
        match &job.task {
            Task::Read { newest, .. } => {
                self.sees(job.key, Seen::ReadEnded(job.op.number, succeeds.then(|| newest.clone())));
            }
            Task::Write(object, _) if succeeds && is_tombstone(object) => {
                self.sees(job.key, Seen::Deleted(object.clone()));
            }
            Task::Write(..) => {}
        }
    }

    pub(super) fn purges(&mut self, key: u32, tombstone: &Object) {
        self.sees(key, Seen::Purged(tombstone.clone()));
    }

    pub(super) fn changes(&mut self, key: u32, before: Object) {
        self.noted += 1;
        self.changed.push((key, before));
    }

    pub(super) fn acknowledges(&mut self, acknowledged: Acknowledged) {
        self.noted += 1;
        self.acknowledged.push(acknowledged);
    }
}
