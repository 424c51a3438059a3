//! Log replication, follower side: the receiver rules of AppendEntries (Figure 2).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::disk::Write;
use super::log::Log;
use super::membership::Seat;
use super::message::{AppendEntries, AppendEntriesReply, AppendResult, Message};
use super::rules;
use super::server::Context;
use super::server::Server;
use super::types::{LogIndex, Round, Term};

impl Server {
    /// AppendEntries, receiver (Figure 2).
    pub(super) fn on_append_entries(&mut self, from: NodeId, append: &AppendEntries, ctx: &mut Context<'_>) {
        if self.accepts_leader(from, append.term, append.round, ctx) {
            let result = self.append_entries(from, append, ctx);
            Self::reply_to_leader(from, append.round, result, ctx);
        }
    }

    /// Rule 1: rejects the leader of an older term, and recognizes that of the current one.
    pub(super) fn accepts_leader(
        &mut self,
        from: NodeId,
        term: Term,
        round: Round,
        ctx: &mut Context<'_>,
    ) -> bool {
        let current = ctx.disk().current_term;
        if term < current {
            ctx.note(Note::new(rules::REFUSE_STALE_TERM, [node(ctx.me), node(from), term.0, current.0]));
            Self::reply_to_leader(from, round, AppendResult::StaleTerm, ctx);
            return false;
        }
        if self.is_leader() {
            // Two leaders in one term are possible only with a lost disk or a flaw. A leader never overwrites
            // or deletes its own entries (§5.3).
            return false;
        }
        self.recognize_leader(from, ctx);
        true
    }

    pub(super) fn reply_to_leader(to: NodeId, round: Round, result: AppendResult, ctx: &mut Context<'_>) {
        let reply = AppendEntriesReply { term: ctx.disk().current_term, round, result };
        Self::reply(to, Message::AppendEntriesReply(reply), ctx);
    }

    /// §5.2: an AppendEntries of the current term comes from that term's leader. A candidate returns to
    /// follower, and every receiver restarts its election timer.
    fn recognize_leader(&mut self, leader: NodeId, ctx: &mut Context<'_>) {
        let term = ctx.disk().current_term;
        ctx.note(Note::new(rules::HEAR_LEADER, [node(ctx.me), node(leader), term.0]));
        self.become_follower(term, ctx);
        if ctx.config.flaws.vote_reset_in_term && ctx.disk().voted_for.is_some() {
            ctx.note(Note::new(rules::RESET_VOTE, [node(ctx.me), term.0]));
            ctx.persist(Write::Vote(None));
        }
        self.leader = Some(leader);
        self.heard_at = ctx.now();
        self.restart_election_timer(ctx);
        if ctx.config.pre_vote || ctx.config.disregards_request_vote() || self.seat != Seat::Voter {
            self.note_leader_is_near(ctx);
        }
    }

    /// Rules 2 to 5: rejects a mismatch, deletes conflicting entries, appends new ones, and updates the commit index.
    fn append_entries(
        &mut self,
        from: NodeId,
        append: &AppendEntries,
        ctx: &mut Context<'_>,
    ) -> AppendResult {
        let (prev_index, prev_term) = (append.prev_log_index, append.prev_log_term);
        if !ctx.disk().log.matches(prev_index, prev_term) {
            let values = [node(ctx.me), node(from), prev_term.0, prev_index.0];
            ctx.note(Note::new(rules::REFUSE_APPEND, values));
            return mismatch(prev_index, &ctx.disk().log);
        }
        Self::store_new_entries(from, append, ctx);
        // What a snapshot has replaced cannot be dropped.
        let kept = append.last_new_index().max(ctx.disk().log.snapshot_index());
        if ctx.config.flaws.always_truncate && ctx.disk().log.last_index() > kept {
            ctx.note(Note::new(rules::TRUNCATE_NEEDLESSLY, [node(ctx.me), kept.next().0]));
            ctx.persist(Write::TruncateFrom(kept.next()));
        }
        self.learn_commit_index(from, append, ctx);
        self.take_seat(ctx);
        AppendResult::Matched(append.last_new_index())
    }

    /// Rules 3 and 4: an existing entry that conflicts with a *new* one is deleted, along with all that
    /// follow it. Entries that are already present stay, as do entries beyond the new ones: a heartbeat or a
    /// delayed message must not delete entries that have been acknowledged since.
    fn store_new_entries(from: NodeId, append: &AppendEntries, ctx: &mut Context<'_>) {
        let known = known_entries(append, &ctx.disk().log);
        if known == append.entries.len() {
            return;
        }
        let (term, log) = (ctx.disk().current_term, &ctx.disk().log);
        let after = append.prev_log_index.plus(known);
        if log.last_index() > after {
            let values = [node(ctx.me), after.next().0, node(from), term.0];
            ctx.note(Note::new(rules::DELETE_CONFLICT, values));
            ctx.persist(Write::TruncateFrom(after.next()));
        }
        let new = append.entries.skip(known);
        let last = append.last_new_index();
        ctx.note(Note::new(rules::APPEND, [node(ctx.me), node(from), after.0, last.0]));
        ctx.persist(Write::Append(new));
    }

    /// Rule 5: if leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new
    /// entry). The log beyond that entry may be another leader's.
    fn learn_commit_index(&mut self, from: NodeId, append: &AppendEntries, ctx: &mut Context<'_>) {
        let known_equal = if ctx.config.flaws.commit_last_index {
            ctx.disk().log.last_index()
        } else {
            append.last_new_index()
        };
        let (committed, confirmed) = (append.leader_commit.min(known_equal), append.last_new_index());
        if committed > confirmed.max(self.commit_index) {
            ctx.note(Note::new(rules::COMMIT_UNCONFIRMED, [node(ctx.me), committed.0, confirmed.0]));
        }
        self.learn_committed(from, committed, ctx);
    }

    /// Applies the entries up to an index that the leader has committed.
    pub(super) fn learn_committed(&mut self, from: NodeId, committed: LogIndex, ctx: &mut Context<'_>) {
        if committed > self.commit_index {
            self.commit_index = committed;
            ctx.note(Note::new(rules::LEARN_COMMIT, [node(ctx.me), node(from), committed.0]));
            self.apply_committed(ctx);
        }
    }
}

/// The number of leading entries of the message that are already in the log.
fn known_entries(append: &AppendEntries, log: &Log) -> usize {
    let first = append.prev_log_index.next();
    let sent = append.entries.as_slice();
    let known = |position: usize| log.matches(first.plus(position), sent[position].term);
    (0..sent.len()).take_while(|&position| known(position)).count()
}

/// §5.3: a rejection reports the term of the conflicting entry and the first index of that term.
fn mismatch(prev_log_index: LogIndex, log: &Log) -> AppendResult {
    let conflict_term = log.term_at(prev_log_index);
    let conflict_index = conflict_term.map_or(log.last_index().next(), |term| log.first_index_since(term));
    AppendResult::Mismatched { prev_log_index, conflict_term, conflict_index }
}
