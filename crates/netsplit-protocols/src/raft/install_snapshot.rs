//! InstallSnapshot, follower side (Figure 13).

use std::sync::Arc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::disk::Write;
use super::message::{AppendResult, Chunk, Message, Receipt};
use super::rules;
use super::server::Context;
use super::server::Server;
use super::snapshot::Snapshot;
use super::types::{LogIndex, Term};

/// The part of a snapshot that has arrived. A crash loses it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Download {
    /// The sender's term and the snapshot's index. Chunks of different snapshots must not be mixed.
    of: (Term, LogIndex),
    pub(super) received: u32,
    pub(super) bytes: u32,
}

impl Download {
    /// Takes a chunk if it is the next of the newest snapshot. Returns how much of the chunk's snapshot is there.
    fn add(&mut self, term: Term, chunk: &Chunk) -> u32 {
        let of = (term, chunk.snapshot.index);
        if of > self.of {
            *self = Self { of, received: 0, bytes: chunk.snapshot.bytes };
        }
        if (of, chunk.offset) == (self.of, self.received) {
            self.received += chunk.length;
        }
        if of == self.of { self.received } else { 0 }
    }

    /// Whether it would bring news to a server that has committed up to this index.
    pub(super) fn is_beyond(&self, commit_index: LogIndex) -> bool {
        self.of.1 > commit_index
    }
}

impl Server {
    /// InstallSnapshot, receiver. A server that has the snapshot's last entry keeps its log, since it may have
    /// acknowledged entries after that one.
    pub(super) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        term: Term,
        chunk: &Chunk,
        ctx: &mut Context<'_>,
    ) {
        if !self.accepts_leader(from, term, chunk.round, ctx) {
            return;
        }
        let Chunk { snapshot, round, .. } = chunk;
        if snapshot.index <= self.commit_index || ctx.disk().log.matches(snapshot.index, snapshot.term) {
            self.learn_committed(from, snapshot.index, ctx);
        } else {
            let received = self.download.add(term, chunk);
            if received < snapshot.bytes {
                let receipt = Receipt { index: snapshot.index, received, round: *round };
                return Self::reply(from, Message::InstallSnapshotReply(term, receipt), ctx);
            }
            self.install(from, snapshot, ctx);
        }
        self.take_seat(ctx);
        Self::reply_to_leader(from, *round, AppendResult::Matched(self.commit_index), ctx);
    }

    /// Rules 7 and 8: discards the entire log, and takes the state and the configuration from the snapshot.
    fn install(&mut self, from: NodeId, snapshot: &Arc<Snapshot>, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::INSTALL_SNAPSHOT, [node(ctx.me), node(from), snapshot.index.0]));
        ctx.persist(Write::Snapshot(Arc::clone(snapshot), 0));
        (self.commit_index, self.state_machine) = (snapshot.index, snapshot.state.clone());
        self.answer_follower_reads(ctx);
    }
}
