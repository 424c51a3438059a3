//! Log replication, leader side (§5.3): sending AppendEntries and handling the replies.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::choices::{Backtracking, ReadMode};
use super::disk::Write;
use super::empty_disk::lost_members;
use super::entry::{Entries, Entry, Payload};
use super::lease::shortest_lease;
use super::log::Log;
use super::membership::members;
use super::message::{AppendEntries, AppendEntriesReply, AppendResult, Message};
use super::quorum::ServerSet;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::{LogIndex, Round, Term};

impl Server {
    /// The servers to which a leader replicates its log.
    pub(super) fn followers(&self, ctx: &Context<'_>) -> ServerSet {
        let Role::Leader(leadership) = &self.role else { return ServerSet::default() };
        let departing = leadership.duties().map(|duties| duties.departing).unwrap_or_default();
        let mut followers = members(ctx).all().union(departing).without(lost_members(ctx));
        followers.remove(ctx.me);
        followers
    }

    /// Whether a reply comes from a follower. A server that was removed and added again may have been wiped in
    /// between, so its earlier replies do not count.
    pub(super) fn is_from_follower(&self, from: NodeId, round: Round, ctx: &Context<'_>) -> bool {
        let Role::Leader(leadership) = &self.role else { return false };
        let joined = leadership.duties().and_then(|duties| duties.joined.get(&from));
        self.followers(ctx).contains(from) && joined.is_none_or(|joined| round >= *joined)
    }

    /// §5.2: to maintain its authority, a leader sends a heartbeat to all other servers on election and after
    /// every heartbeat interval. The heartbeat is empty unless entries need to be sent or resent.
    pub(super) fn broadcast(&mut self, ctx: &mut Context<'_>) {
        if !self.is_leader() {
            return;
        }
        self.start_round(ctx);
        ctx.set_timer(timer::HEARTBEAT, ctx.config.heartbeat_interval);
        if ctx.config.check_quorum {
            self.await_answers(ctx);
        }
        self.check_connections(ctx);
    }

    pub(super) fn start_round(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        leadership.round = Round(leadership.round.0 + 1);
        if ctx.config.read_mode == ReadMode::Lease {
            leadership.lease.begin(leadership.round, ctx.now(), shortest_lease(ctx));
        }
        for peer in self.followers(ctx).iter() {
            self.send_append_entries(peer, ctx);
        }
        let term = ctx.disk().current_term;
        ctx.note(Note::new(rules::BROADCAST, [node(ctx.me), term.0]));
    }

    /// §5.3: a leader sends new entries immediately to every server that has acknowledged the previous ones.
    /// The other servers get them when they reply.
    pub(super) fn replicate(&mut self, ctx: &mut Context<'_>) {
        for peer in self.followers(ctx).iter() {
            let Role::Leader(leadership) = &self.role else { return };
            let progress = leadership.of(peer);
            if progress.in_flight.is_none() && leadership.sendable(peer, ctx) > 0 {
                self.send_append_entries(peer, ctx);
            }
        }
    }

    /// §5.3: sends AppendEntries with the entries from next_index on, and the index and term of the preceding
    /// entry. It may be sent before the entries are on the leader's own disk: the leader counts itself only
    /// once they are durable.
    pub(super) fn send_append_entries(&mut self, to: NodeId, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let round = leadership.round;
        let most = if leadership.of(to).may_send(round) { leadership.sendable(to, ctx) } else { 0 };
        if most == 0 && leadership.defers(to, ctx) {
            return;
        }
        let progress = leadership.of_mut(to);
        if progress.next_index <= ctx.disk().log.base() {
            return self.send_snapshot(to, ctx);
        }
        let disk = ctx.disk();
        let entries = disk.log.slice(progress.next_index, most as usize);
        if !entries.is_empty() {
            progress.in_flight = Some(round);
        }
        let prev_log_index = progress.next_index.previous();
        let append = AppendEntries {
            term: disk.current_term,
            prev_log_index,
            prev_log_term: disk.log.term_at(prev_log_index).unwrap_or_default(),
            entries,
            leader_commit: self.commit_index,
            round,
        };
        Self::send_as_leader(to, Message::AppendEntries(append), ctx);
    }

    /// §5.3: a command from a client becomes an entry of the leader's log.
    pub(super) fn append_to_own_log(payload: Payload, ctx: &mut Context<'_>) -> LogIndex {
        let entry = Entry { term: ctx.disk().current_term, payload };
        ctx.persist(Write::Append(Entries::new([entry].into_iter())));
        ctx.disk().log.last_index()
    }

    /// AppendEntries, leader (Figure 2): on success update next_index and match_index, on a log
    /// inconsistency move next_index back and retry.
    pub(super) fn on_append_entries_reply(
        &mut self,
        from: NodeId,
        reply: &AppendEntriesReply,
        ctx: &mut Context<'_>,
    ) {
        if self.is_stale_reply(from, reply.term, ctx) || !self.is_from_follower(from, reply.round, ctx) {
            return;
        }
        match reply.result {
            AppendResult::Matched(index) => {
                self.on_answered_round(from, reply.round, ctx);
                self.on_matched(from, index, ctx);
                self.continue_task(ctx);
            }
            AppendResult::Mismatched { prev_log_index, conflict_term, conflict_index } => {
                self.on_answered_round(from, reply.round, ctx);
                let hint = (conflict_term, conflict_index);
                self.on_mismatched(from, prev_log_index, hint, ctx);
            }
            // The follower rejects a message that this server sent as leader of an earlier term. That term's
            // rounds were numbered separately and prove nothing about this term.
            AppendResult::StaleTerm => {}
        }
    }

    /// Records that the follower has recognized this server as leader since this round started.
    pub(super) fn on_answered_round(&mut self, from: NodeId, round: Round, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = leadership.of_mut(from);
        progress.round = progress.round.max(round);
        leadership.hear_from(from, ctx);
        if ctx.config.check_quorum {
            self.count_answers(ctx);
        }
        self.confirm_leadership(ctx);
    }

    /// §5.3: the follower's log matches the leader's up to `index`. Late or duplicate replies are ignored.
    fn on_matched(&mut self, from: NodeId, index: LogIndex, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = leadership.of_mut(from);
        // next_index exceeds match_index, except for a follower that lost its disk and is catching up.
        if index <= progress.match_index && index < progress.next_index {
            return;
        }
        let (committed, was_behind_commit) = (self.commit_index, progress.match_index < self.commit_index);
        progress.match_index = progress.match_index.max(index);
        progress.next_index = progress.next_index.max(index.next());
        progress.in_flight = None;
        let goes_on = progress.next_index <= ctx.disk().log.last_index();
        if leadership.upload(from).is_some() {
            leadership.duties_mut().uploads.remove(&from);
        }
        ctx.note(Note::new(rules::ACKNOWLEDGED, [node(ctx.me), node(from), index.0]));
        self.advance_commit_index(ctx);
        // With forwarding, a commit is announced at once, but a follower with entries in flight has missed that.
        let is_due = if ctx.config.forward_writes {
            self.commit_index == committed && (goes_on || was_behind_commit)
        } else {
            goes_on
        };
        if is_due {
            self.send_append_entries(from, ctx);
        }
    }

    /// §5.3: after a rejection, the leader decrements next_index and retries. Only a rejection of the most
    /// recent message counts.
    fn on_mismatched(
        &mut self,
        from: NodeId,
        rejected: LogIndex,
        hint: (Option<Term>, LogIndex),
        ctx: &mut Context<'_>,
    ) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = leadership.of_mut(from);
        if rejected == LogIndex::NONE || rejected != progress.next_index.previous() {
            return;
        }
        let log = &ctx.disk().log;
        // Dissertation §4.2.1: finding the end of a new server's log must not take a round trip for each entry.
        let skips_to_end = hint.0.is_none() && (log.members().is_some() || log.snapshot().is_some());
        progress.next_index = match ctx.config.backtracking {
            Backtracking::One if !skips_to_end => rejected,
            _ => bypass_conflict(log, hint).min(rejected),
        };
        progress.in_flight = None;
        ctx.note(Note::new(rules::BACKTRACK, [node(ctx.me), node(from), progress.next_index.0]));
        self.send_append_entries(from, ctx);
    }

    /// Whether the flaw `reply-before-durable` applies to the leader itself, since no follower has to reply.
    pub(super) fn skips_own_sync(ctx: &Context<'_>) -> bool {
        ctx.config.flaws.reply_before_durable && Self::other_voters(ctx).is_empty()
    }

    /// §5.3: a leader's own log, like any other, counts only as far as it is durable.
    pub(super) fn count_own_log(&mut self, ctx: &mut Context<'_>) {
        let disk = if Self::skips_own_sync(ctx) { ctx.disk() } else { ctx.durable() };
        let durable = disk.log.last_index();
        let Role::Leader(leadership) = &mut self.role else { return };
        let own = leadership.of_mut(ctx.me);
        // A leader only appends, so its durable log is a prefix of its log.
        if durable > own.match_index {
            own.match_index = durable;
            ctx.note(Note::new(rules::OWN_LOG_DURABLE, [node(ctx.me), durable.0]));
            self.advance_commit_index(ctx);
        }
    }
}

/// §5.3: decrements next_index to bypass all of the follower's entries in the conflicting term.
fn bypass_conflict(log: &Log, (conflict_term, conflict_index): (Option<Term>, LogIndex)) -> LogIndex {
    match conflict_term.and_then(|term| log.last_index_of(term)) {
        Some(last_of_term) => last_of_term.next(),
        None => conflict_index,
    }
}
