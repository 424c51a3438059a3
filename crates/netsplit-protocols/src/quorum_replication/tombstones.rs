//! A delete is a write of a tombstone, which replicas purge after the grace period.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::disk::Write;
use super::object::{Object, age, is_tombstone, rank};
use super::rules;
use super::server::Context;
use super::server::Server;

/// Whether a tombstone for this object, had there been one, may have been purged by now.
pub(super) fn is_past_grace(object: &Object, ctx: &Context<'_>) -> bool {
    age(object, ctx.now()) >= ctx.config.gc_grace
}

impl Server {
    /// Schedules a compaction for the end of a tombstone's grace period, unless one comes earlier.
    pub(super) fn plan_purge(&mut self, object: &Object, ctx: &mut Context<'_>) {
        let Some((written, ..)) = is_tombstone(object).then(|| rank(object)).flatten() else { return };
        let due = LocalTime(written.0.saturating_add_unsigned(ctx.config.gc_grace.0));
        if self.purge_at.is_none_or(|planned| due < planned) {
            self.purge_at = Some(due);
            ctx.set_timer(timer::COMPACTION, due.since(ctx.now()));
        }
    }

    /// Drops the tombstones whose grace period is over, whether or not every replica has seen them.
    pub(super) fn purge(&mut self, ctx: &mut Context<'_>) {
        self.purge_at = None;
        let tombstones = self.kept(ctx).store.iter().filter(|(_, object)| is_tombstone(object));
        for (key, tombstone) in Vec::from_iter(tombstones.map(|(key, object)| (key, object.clone()))) {
            if is_past_grace(&tombstone, ctx) {
                ctx.note(Note::new(rules::PURGE, [node(ctx.me), key.into()]));
                self.trail.purges(key, &tombstone);
                self.keep(Write::Remove(key), ctx);
            } else {
                self.plan_purge(&tombstone, ctx);
            }
        }
    }
}
