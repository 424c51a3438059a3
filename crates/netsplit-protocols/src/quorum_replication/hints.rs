//! Cassandra's hints, which the coordinator stores and which count towards no level; and hints that are given up.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::coordination::Task;
use super::disk::Write;
use super::job::Job;
use super::object::{Object, Reconciliation};
use super::rules;
use super::server::Context;
use super::server::Server;
use super::tombstones::is_past_grace;
use crate::quorum::ServerSet;

/// Cassandra's Hint.java: a hint that is older than the grace period could bring a deleted value back.
pub(super) fn is_expired(hint: &Object, ctx: &Context<'_>) -> bool {
    ctx.config.reconciliation == Reconciliation::LastWriterWins && is_past_grace(hint, ctx)
}

impl Server {
    /// Stores a write for the replicas that have `missed` it, unless they have been down for longer than the window.
    pub(super) fn hint(&mut self, job: &Job, missed: ServerSet, ctx: &mut Context<'_>) {
        let (Task::Write(object, _), Some(_), true) = (&job.task, &job.demand, ctx.config.hinted_handoff)
        else {
            return;
        };
        for home in missed.iter() {
            if self
                .down_since
                .get(&home)
                .is_some_and(|since| ctx.now().since(*since) > ctx.config.hint_window)
            {
                ctx.note(Note::new(rules::HINT_WINDOW_OVER, [node(ctx.me), node(home)]));
            } else {
                self.keep_hint(home, job.key, object, ctx);
            }
        }
    }

    /// Drops the hints that have expired, or whose home has been removed.
    pub(super) fn drop_useless_hints(&mut self, ctx: &mut Context<'_>) {
        let removed = self.membership().removed();
        let is_useless =
            |((home, _), hint): &(&(NodeId, u32), &Object)| removed.contains(*home) || is_expired(hint, ctx);
        for (home, key) in
            Vec::from_iter(self.kept(ctx).hints.iter().filter(is_useless).map(|(hint, _)| *hint))
        {
            let rule = if removed.contains(home) { rules::HINT_ORPHANED } else { rules::HINT_EXPIRED };
            ctx.note(Note::new(rule, [node(ctx.me), key.into(), node(home)]));
            self.keep(Write::Unhint(home, key), ctx);
        }
    }
}
