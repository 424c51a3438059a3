//! CheckQuorum (dissertation §6.2): a leader steps down if no majority acknowledges its heartbeats, so that
//! its clients look for another leader.

use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::Round;

impl Server {
    /// Called when a round of heartbeats starts. A majority has one election timeout to acknowledge this
    /// round or a later one, unless an earlier round is already awaited.
    pub(super) fn await_answers(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.etcd_timers {
            return self.count_answers(ctx);
        }
        let answered = self.confirmed_round(ctx);
        let Role::Leader(leadership) = &mut self.role else { return };
        if leadership.awaited.is_none() && answered < leadership.round {
            leadership.awaited = Some(leadership.round);
            ctx.set_timer(timer::QUORUM, ctx.config.election_timeout_max);
        }
    }

    /// Called when a server acknowledges a round. Only acknowledgements count: a candidate's request, for
    /// example, shows that its sender can send, not that it can receive.
    pub(super) fn count_answers(&mut self, ctx: &mut Context<'_>) {
        let answered = self.confirmed_round(ctx);
        let Role::Leader(leadership) = &mut self.role else { return };
        if leadership.awaited.is_some_and(|round| round <= answered) {
            leadership.awaited = None;
            if !ctx.config.etcd_timers {
                ctx.cancel_timer(timer::QUORUM);
            }
        }
    }

    /// etcd divides a term into periods, and requires some answer from a majority in each.
    pub(super) fn start_quorum_period(&mut self, ctx: &mut Context<'_>) {
        let answered = self.confirmed_round(ctx);
        if let Role::Leader(leadership) = &mut self.role
            && ctx.config.check_quorum
            && ctx.config.etcd_timers
        {
            leadership.awaited = Some(Round(answered.0 + 1));
            ctx.set_timer(timer::QUORUM, ctx.config.election_timeout_min);
        }
    }

    pub(super) fn on_quorum_timer(&mut self, ctx: &mut Context<'_>) {
        match &self.role {
            Role::Leader(leadership) if leadership.awaited.is_none() => self.start_quorum_period(ctx),
            _ => self.resign(ctx),
        }
    }

    /// Leader → follower in the same term: an election timeout has elapsed without a successful round of
    /// heartbeats to a majority.
    fn resign(&mut self, ctx: &mut Context<'_>) {
        let term = ctx.disk().current_term;
        ctx.note(Note::new(rules::CHECK_QUORUM, [node(ctx.me), term.0]));
        self.leader = None;
        self.become_follower(term, ctx);
    }
}
