//! What an instance keeps across crashes. Each kind of part uses some of the fields.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use netsplit_sim::context::guest::Contains;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::protocol;

use super::database::{Table, TableWrite};
use super::log::Projection;
use super::message::Request;
use super::mirror::Copies;
use super::order_set::OrderSet;
use crate::kit::cow_vec::CowVec;
use crate::{quorum_replication, raft};

/// The persistent state.
#[derive(Clone, Default, Encode, Footprint)]
pub struct Disk {
    /// For each part whose settings have changed, the position of the latest change in the map.
    pub(super) changes: BTreeMap<u16, u8>,
    /// The idempotency keys of the orders that a service has charged for.
    pub(super) charged: OrderSet,
    pub(super) table: Table,
    /// A queue's unfinished jobs, by their position in it. A topic has a [range](lane) for each subscriber.
    pub(super) jobs: BTreeMap<u64, Request>,
    /// The number of jobs so far. Never decreases.
    pub(super) enqueued: u64,
    pub(super) dead_letters: u32,
    /// A log's writes, each as its key and value.
    pub(super) events: CowVec<(u32, Value)>,
    pub(super) snapshot: Rc<Projection>,
    raft: raft::Disk,
    quorum: quorum_replication::Kept,
    /// At a replica of a broker, the positions of the jobs that need no further delivery.
    #[encode(unless_default)]
    pub(super) finished: OrderSet,
    /// How many of them it has ended itself.
    #[encode(unless_default)]
    pub(super) released: u64,
}

impl Disk {
    /// Whether a replica of a broker holds this job, or knows that it is finished.
    pub(super) fn knows_job(&self, position: u64) -> bool {
        self.jobs.contains_key(&position) || self.finished.contains(position as i64)
    }
}

/// The positions of the jobs for the subscriber along this edge. All jobs of a queue are in the first range.
pub(super) fn lane(edge: u8) -> Range<u64> {
    u64::from(edge) << 56..(u64::from(edge) + 1) << 56
}

/// A write to the disk.
#[derive(Clone, Encode, Footprint)]
pub enum Write {
    Change {
        part: u16,
        change: u8,
    },
    Charge(i64),
    Table(TableWrite),
    Enqueue(Request),
    Dequeue {
        position: u64,
        is_dead: bool,
    },
    Append(u32, Value),
    Snapshot(Rc<Projection>),
    Raft(raft::Write),
    Quorum(quorum_replication::Write),
    /// An event, for this many subscribers.
    Publish(Request, u8),
    /// Jobs at a replica of a broker: of one producer's write, or else from another replica.
    Store {
        jobs: Copies,
        is_own: bool,
    },
    /// The end of such a job, here or at another replica.
    Release {
        position: u64,
        is_own: bool,
    },
}

impl protocol::Disk for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Change { part, change } => {
                self.changes.insert(*part, *change);
            }
            Write::Charge(order) => {
                self.charged.insert(*order);
            }
            Write::Table(write) => self.table.apply(write),
            Write::Enqueue(request) => {
                self.jobs.insert(self.enqueued, *request);
                self.enqueued += 1;
            }
            Write::Publish(request, subscribers) => {
                self.jobs.extend((0..*subscribers).map(|edge| (lane(edge).start + self.enqueued, *request)));
                self.enqueued += u64::from(*subscribers);
            }
            Write::Dequeue { position, is_dead } => {
                self.jobs.remove(position);
                self.dead_letters += u32::from(*is_dead);
            }
            Write::Store { jobs, is_own } => {
                self.jobs.extend(jobs.iter().copied());
                self.enqueued += u64::from(*is_own);
            }
            Write::Release { position, is_own } => {
                self.jobs.remove(position);
                self.finished.insert(*position as i64);
                self.released += u64::from(*is_own);
            }
            Write::Append(key, value) => self.events.push((*key, *value)),
            Write::Snapshot(projection) => self.snapshot = Rc::clone(projection),
            Write::Raft(write) => self.raft.apply(write),
            Write::Quorum(write) => self.quorum.apply(write),
        }
    }

    fn share_with(&mut self, other: &Self) {
        self.raft.share_with(&other.raft);
    }
}

impl Contains<raft::Disk> for Disk {
    fn part(&self) -> &raft::Disk {
        &self.raft
    }

    fn part_mut(&mut self) -> &mut raft::Disk {
        &mut self.raft
    }

    fn wrap(write: raft::Write) -> Write {
        Write::Raft(write)
    }
}

impl Contains<quorum_replication::Kept> for Disk {
    fn part(&self) -> &quorum_replication::Kept {
        &self.quorum
    }

    fn part_mut(&mut self) -> &mut quorum_replication::Kept {
        &mut self.quorum
    }

    fn wrap(write: quorum_replication::Write) -> Write {
        Write::Quorum(write)
    }
}
