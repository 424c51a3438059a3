//! What waits for the leader's own disk.
//!
//! With `blocks_next`, the leader works as etcd's does (`raftNode.start` in etcdserver/raft.go): it sends a batch of
//! entries, syncs it, and only then goes on to apply, to send heartbeats and to take the next batch.

use std::mem;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

use super::choices::LeaderDisk;
use super::leadership::Leadership;
use super::message::Message;
use super::quorum::ServerSet;
use super::server::Context;
use super::server::{Role, Server};
use super::types::LogIndex;

/// The latest entries for whose sync the leader has stopped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Batch {
    last: LogIndex,
    /// The followers that are owed a message once it is durable.
    deferred: ServerSet,
}

impl Leadership {
    /// The last index of the batch that it is waiting for, if any.
    pub(super) fn syncing(&self, ctx: &Context<'_>) -> Option<LogIndex> {
        Some(self.duties()?.batch.last).filter(|last| *last > ctx.durable().log.last_index())
    }

    /// The most entries that the next AppendEntries to this follower may carry.
    pub(super) fn sendable(&self, to: NodeId, ctx: &Context<'_>) -> u64 {
        let most = u64::from(ctx.config.max_entries_per_append);
        let last = match ctx.config.leader_disk {
            LeaderDisk::BlocksEntries => Some(ctx.durable().log.last_index()),
            LeaderDisk::BlocksNext => self.syncing(ctx),
            LeaderDisk::Parallel | LeaderDisk::BlocksAll => None,
        };
        last.map_or(most, |last| most.min(last.next().0.saturating_sub(self.of(to).next_index.0)))
    }

    /// Whether a heartbeat to this follower has to wait for the disk. If so, it is sent afterwards.
    pub(super) fn defers(&mut self, to: NodeId, ctx: &Context<'_>) -> bool {
        let is_syncing = self.syncing(ctx).is_some();
        if is_syncing {
            self.duties_mut().batch.deferred.insert(to);
        }
        is_syncing
    }
}

impl Server {
    /// Sends a message that a follower takes as a sign of life.
    pub(super) fn send_as_leader(to: NodeId, message: Message, ctx: &mut Context<'_>) {
        if ctx.config.leader_disk == LeaderDisk::BlocksAll {
            ctx.send_after_sync(to, message);
        } else {
            ctx.send(to, message);
        }
    }

    /// At the end of an event, the entries that are not yet durable become the next batch.
    pub(super) fn begin_sync(&mut self, ctx: &Context<'_>) {
        if ctx.config.leader_disk == LeaderDisk::BlocksNext
            && let Role::Leader(leadership) = &mut self.role
            && leadership.syncing(ctx).is_none()
        {
            leadership.duties_mut().batch.last = ctx.disk().log.last_index();
        }
    }

    /// The leader's disk has synced.
    pub(super) fn on_own_log_durable(&mut self, ctx: &mut Context<'_>) {
        self.count_own_log(ctx);
        match ctx.config.leader_disk {
            LeaderDisk::BlocksEntries => self.replicate(ctx),
            LeaderDisk::BlocksNext => self.send_deferred(ctx),
            LeaderDisk::Parallel | LeaderDisk::BlocksAll => {}
        }
        self.continue_task(ctx);
    }

    fn send_deferred(&mut self, ctx: &mut Context<'_>) {
        let followers = self.followers(ctx);
        let Role::Leader(leadership) = &mut self.role else { return };
        let deferred = mem::take(&mut leadership.duties_mut().batch.deferred);
        let lacks_entries = |id: &NodeId| {
            leadership.of(*id).in_flight.is_none()
                && leadership.of(*id).next_index <= ctx.disk().log.last_index()
        };
        for to in
            deferred.intersection(followers).union(followers.iter().filter(lacks_entries).collect()).iter()
        {
            self.send_append_entries(to, ctx);
        }
    }
}
