//! Membership changes: one server at a time (dissertation §4.1), or by joint consensus (§6).

use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::choices::Reconfiguration;
use super::disk::Write;
use super::empty_disk::{LostDisks, lost_members, stays_out};
use super::entry::{Entries, Entry, Payload};
use super::leadership::{Leadership, Progress};
use super::members::Members;
use super::orders::{Goal, Task};
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::{LogIndex, Round};

/// A server's place in the cluster, as far as it knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Footprint)]
pub(super) enum Seat {
    /// It starts elections.
    Voter,
    Learner,
    /// It was never added, or has been removed.
    Spare,
}

impl Seat {
    /// Dissertation §4.2.2: a server that loses its vote still starts elections until that change is committed,
    /// since it may be the only one whose log can win.
    pub(super) fn of(commit_index: LogIndex, ctx: &Context<'_>) -> Self {
        let (index, members) = (ctx.disk().log.configuration_index(), members(ctx));
        let votes_in = |members: Members| members.voting().contains(ctx.me) && !stays_out(members, ctx);
        if ctx.disk().log.last_index() == LogIndex::NONE && ctx.may_have_forgotten_orders() {
            // The initial configuration may be long out of date.
            Self::Spare
        } else if votes_in(members) || index > commit_index && votes_in(members_at(index.previous(), ctx)) {
            Self::Voter
        } else if members.learners.contains(ctx.me) && !stays_out(members, ctx) {
            Self::Learner
        } else {
            Self::Spare
        }
    }
}

impl Leadership {
    /// Dissertation §4.2.1: a learner has caught up once it acknowledges the entries that the leader had when the
    /// promotion began. Returns one that has not.
    fn lagging_learner(&self) -> Option<NodeId> {
        let Task { goal: Goal::Change { promoted, .. }, started: Some((round, index)) } = self.task()? else {
            return None;
        };
        promoted.iter().find(|id| self.of(*id).round < round || self.of(*id).match_index < index)
    }
}

impl Server {
    /// Follows a change of the log or the commit index. A deleted configuration restores the one before it.
    pub(super) fn take_seat(&mut self, ctx: &mut Context<'_>) {
        let seat = Seat::of(self.commit_index, ctx);
        if std::mem::replace(&mut self.seat, seat) != seat {
            let rule = match seat {
                Seat::Voter => rules::BECOME_VOTER,
                Seat::Learner => rules::BECOME_LEARNER,
                Seat::Spare => rules::BECOME_SPARE,
            };
            ctx.note(Note::new(rule, [node(ctx.me)]));
            self.restart_election_timer(ctx);
        }
    }

    pub(super) fn has_uncommitted_configuration(&self, ctx: &Context<'_>) -> bool {
        ctx.disk().log.configuration_index() > self.commit_index
    }

    /// The dissertation's errata: a leader first commits an entry of its own term. That defeats any configuration
    /// that an earlier leader left on a minority, which could differ from this leader's by two servers.
    fn may_change(&self, ctx: &Context<'_>) -> bool {
        self.has_committed_in_its_term(ctx) || ctx.config.flaws.change_before_commit
    }

    /// Makes the ordered change, or starts what it has to wait for.
    pub(super) fn start_change(&mut self, wanted: Members, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &self.role else { return };
        if !self.may_change(ctx) {
            ctx.note(Note::new(rules::CHANGE_WAITS, [node(ctx.me)]));
            if ctx.disk().log.last_term() < ctx.disk().current_term {
                Self::append_to_own_log(Payload::Noop, ctx);
            }
            self.broadcast(ctx);
        } else if let Some(learner) = leadership.lagging_learner() {
            ctx.note(Note::new(rules::PROMOTION_WAITS, [node(ctx.me), node(learner)]));
            self.broadcast(ctx);
        } else {
            self.change_when_ready(wanted, ctx);
        }
    }

    /// Dissertation §4.2.1: a voter that is down or far behind would put availability at risk.
    pub(super) fn abort_promotion(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        if let Some(learner) = leadership.lagging_learner() {
            ctx.note(Note::new(rules::ABANDON_ORDER_PROMOTION, [node(ctx.me), node(learner)]));
            leadership.duties_mut().task = None;
        }
    }

    pub(super) fn change_when_ready(&mut self, wanted: Members, ctx: &mut Context<'_>) {
        if self.may_change(ctx)
            && let Role::Leader(leadership) = &mut self.role
            && leadership.lagging_learner().is_none()
        {
            leadership.duties_mut().task = None;
            ctx.cancel_timer(timer::ORDER);
            if !self.has_committed_in_its_term(ctx) {
                ctx.note(Note::new(rules::CHANGE_EARLY, [node(ctx.me)]));
            }
            self.append_configuration(first_step(wanted, ctx), ctx);
        }
    }

    /// §6: a configuration is a log entry, and takes effect as soon as it is appended.
    fn append_configuration(&mut self, next: Members, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let (before, last) = (members(ctx), ctx.disk().log.last_index());
        let round = Round(leadership.round.0 + 1);
        for added in next.all().without(before.all()).iter() {
            *leadership.of_mut(added) = Progress::unknown(last);
            leadership.duties_mut().joined.insert(added, round);
            leadership.duties_mut().uploads.remove(&added);
        }
        leadership.duties_mut().departing = before.all().without(next.all()).without(lost_members(ctx));
        let mut entry =
            Entries::new([Entry { term: ctx.disk().current_term, payload: Payload::Noop }].into_iter());
        entry.set_configuration(0, Members { lost_disks: LostDisks::as_of(next, ctx), ..next });
        ctx.persist(Write::Append(entry));
        let rule = if next.is_joint() { rules::APPEND_JOINT } else { rules::APPEND_CONFIGURATION };
        ctx.note(Note::new(rule, [node(ctx.me), last.next().0, next.noted()]));
        for learner in next.learners.without(before.all()).iter() {
            ctx.note(Note::new(rules::ADD_LEARNER, [node(ctx.me), node(learner)]));
        }
        // A leader that is now the only voter gets no further answer.
        self.count_answers(ctx);
        self.broadcast(ctx);
    }

    /// What follows once the latest configuration is committed. `before` is the previous commit index.
    pub(super) fn complete_change(&mut self, before: LogIndex, ctx: &mut Context<'_>) {
        if self.has_uncommitted_configuration(ctx) {
            return;
        }
        let members = members(ctx);
        if ctx.disk().log.configuration_index() > before {
            ctx.note(Note::new(rules::COMMIT_CONFIGURATION, [node(ctx.me), members.noted()]));
            self.release_departing(ctx);
        }
        if !members.voting().contains(ctx.me) {
            self.retire(ctx);
        } else if members.is_joint() && ctx.config.reconfiguration != Reconfiguration::Explicit {
            // §6: neither C_old nor C_new can decide alone now, so it is safe to append C_new.
            self.append_configuration(members.without_outgoing(), ctx);
        }
    }

    /// Tells removed servers, once, that their removal is committed. One that misses it starts elections for ever.
    fn release_departing(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let mut departing = std::mem::take(&mut leadership.duties_mut().departing);
        departing.remove(ctx.me);
        departing.iter().for_each(|id| leadership.of_mut(id).in_flight = None);
        departing.iter().for_each(|id| self.send_append_entries(id, ctx));
    }

    /// Dissertation §4.2.2: a leader without a vote steps down once that configuration is committed.
    fn retire(&mut self, ctx: &mut Context<'_>) {
        self.broadcast(ctx);
        self.take_seat(ctx);
        self.leader = None;
        self.become_follower(ctx.disk().current_term, ctx);
    }
}

/// Dissertation §4.1: if the voters differ by one, any old majority overlaps any new one, so the cluster can
/// switch directly. Otherwise it goes through a joint configuration.
fn first_step(wanted: Members, ctx: &mut Context<'_>) -> Members {
    let old = members(ctx).voters;
    let changed = old.without(wanted.voters).count() + wanted.voters.without(old).count();
    let most_direct = u32::from(ctx.config.reconfiguration == Reconfiguration::Auto);
    if changed > 1 && ctx.config.flaws.direct_switch {
        ctx.note(Note::new(rules::SWITCH_DIRECTLY, [node(ctx.me)]));
    }
    if changed <= most_direct || ctx.config.flaws.direct_switch {
        wanted
    } else {
        Members { outgoing: old, ..wanted }
    }
}

/// §6: a server always uses the latest configuration in its log, whether or not it is committed.
pub(super) fn members(ctx: &Context<'_>) -> Members {
    ctx.disk().log.members().unwrap_or_else(|| ctx.config.initial_members())
}

/// The configuration as of an index that is not before the snapshot.
pub(super) fn members_at(index: LogIndex, ctx: &Context<'_>) -> Members {
    ctx.disk().log.members_at(index).unwrap_or_else(|| ctx.config.initial_members())
}
