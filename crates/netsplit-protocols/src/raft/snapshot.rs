//! Log compaction (§7): each server replaces its applied entries with a snapshot, independently of the others.

use std::sync::Arc;

use netsplit_sim::encode::{Digest, Encode};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::disk::Write;
use super::members::Members;
use super::orders::AT_ONCE;
use super::rules;
use super::server::Context;
use super::server::Server;
use super::state_machine::StateMachine;
use super::types::{LogIndex, Term};

/// The size of a snapshot's index, term and configuration.
const METADATA: u32 = 64;

/// What a server needs instead of a prefix of its log.
#[derive(Debug, Encode, Footprint)]
pub struct Snapshot {
    /// The index and term of the last entry that it covers, and the log's hash up to there.
    pub(super) index: LogIndex,
    pub(super) term: Term,
    pub(super) hash: Digest,
    /// The configuration as of that index; `None` if it is the initial one.
    pub(super) members: Option<Members>,
    /// The values and the sessions.
    pub(super) state: StateMachine,
    pub(super) bytes: u32,
}

impl Server {
    pub(super) fn applied_since_snapshot(&self, ctx: &Context<'_>) -> u64 {
        self.state_machine.last_applied().0 - ctx.disk().log.snapshot_index().0
    }

    /// A snapshot is taken in an event of its own, so that the properties see every entry that was applied.
    pub(super) fn snapshot_if_due(&self, ctx: &mut Context<'_>) {
        let threshold = ctx.config.snapshot_threshold;
        if threshold > 0 && self.applied_since_snapshot(ctx) >= threshold {
            ctx.set_timer(timer::SNAPSHOT, AT_ONCE);
        }
    }

    /// §7: the snapshot and the discarding of entries are one write, so a crash leaves both or neither.
    pub(super) fn take_snapshot(&self, ctx: &mut Context<'_>) {
        let (log, mut state) = (&ctx.disk().log, self.state_machine.clone());
        let index = state.last_applied();
        // With a flaw, a conflict may have deleted applied entries.
        let Some((term, hash)) = log.term_at(index).zip(log.hash_at(index)) else { return };
        let members = log.members_at(index);
        if ctx.config.flaws.snapshot_without_sessions {
            ctx.note(Note::new(rules::FORGET_SESSIONS, [node(ctx.me)]));
            state.forget_sessions();
        }
        let bytes = METADATA + state.bytes() + ctx.config.snapshot_size;
        let snapshot = Snapshot { index, term, hash, members, state, bytes };
        ctx.persist(Write::Snapshot(Arc::new(snapshot), ctx.config.trailing_entries));
        ctx.note(Note::new(rules::TAKE_SNAPSHOT, [node(ctx.me), index.0, ctx.disk().log.base().next().0]));
    }
}
