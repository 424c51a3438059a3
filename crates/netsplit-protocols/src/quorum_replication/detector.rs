//! §4.8.3: a server suspects a peer of being down when it does not reply, and probes it periodically. Each
//! server keeps its own list of suspects.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::config::Quorum;
use super::coordination::Task;
use super::job::Job;
use super::message::{Message, Outcome};
use super::replies::{answer, can_tell};
use super::rules;
use super::server::Context;
use super::server::Server;
use crate::quorum::ServerSet;

impl Server {
    /// Any message from a server shows that it is up.
    pub(super) fn hear_from(&mut self, from: NodeId, ctx: &mut Context<'_>) {
        self.silent_since.remove(&from);
        if !from.is_client() && self.suspected.contains(from) {
            self.suspected.remove(from);
            self.down_since.remove(&from);
            ctx.note(Note::new(rules::HEAR_AGAIN, [node(ctx.me), node(from)]));
            if self.suspected.is_empty() {
                ctx.cancel_timer(timer::PROBE);
            }
        }
    }

    /// For how long a server has been silent, now that a request to it has `waited` in vain. Without gossip, silence
    /// counts only from the first request that got no reply.
    fn silence(&mut self, silent: NodeId, waited: SimDuration, ctx: &Context<'_>) -> SimDuration {
        if ctx.config.down_after.0 == 0 {
            return waited;
        }
        let asked_at = LocalTime(ctx.now().0.saturating_sub_unsigned(waited.0));
        ctx.now().since(*self.silent_since.entry(silent).or_insert(asked_at))
    }

    fn suspect(&mut self, silent: NodeId, waited: SimDuration, ctx: &mut Context<'_>) {
        let waited = self.silence(silent, waited, ctx);
        if !ctx.config.failure_detector || self.suspected.contains(silent) || waited < ctx.config.down_after {
            return;
        }
        if self.suspected.is_empty() {
            ctx.set_timer(timer::PROBE, ctx.config.probe_interval);
        }
        self.suspected.insert(silent);
        if ctx.config.is_cassandra() {
            self.down_since.insert(silent, ctx.now());
        }
        ctx.note(Note::new(rules::SUSPECT, [node(ctx.me), waited.0, node(silent)]));
    }

    /// Suspects every server that was contacted and has not replied.
    fn suspect_silent(
        &mut self,
        coordination: &Job,
        waited: SimDuration,
        ctx: &mut Context<'_>,
    ) -> ServerSet {
        let mut silent = coordination.asked.without(coordination.answered);
        silent.remove(ctx.me);
        silent.iter().for_each(|id| self.suspect(id, waited, ctx));
        silent
    }

    /// Probes all suspected servers.
    pub(super) fn probe(&mut self, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::PROBE, [node(ctx.me), u64::from(self.suspected.count())]));
        self.suspected.iter().for_each(|id| ctx.send(id, Message::Ping));
        if !self.suspected.is_empty() {
            ctx.set_timer(timer::PROBE, ctx.config.probe_interval);
        }
    }

    /// Checks the operations that are due: suspects replicas that have timed out, and abandons operations
    /// that have taken too long.
    pub(super) fn lose_patience(&mut self, ctx: &mut Context<'_>) {
        self.is_patient = false;
        let due = self.coordinations.take_due(ctx);
        if due.is_empty() {
            ctx.note(Note::new(rules::NOTHING_OVERDUE, [node(ctx.me)]));
        }
        for mut coordination in due {
            let waited = ctx.now().since(coordination.began);
            let (replica_timeout, request_timeout) = coordination.timeouts(ctx);
            if waited >= ctx.config.speculative_retry && waited < request_timeout {
                self.speculate(&mut coordination, ctx);
            }
            if !coordination.widened && waited >= replica_timeout {
                self.widen(&mut coordination, waited, ctx);
            }
            if !coordination.told && waited >= request_timeout {
                self.suspect_silent(&coordination, waited, ctx);
                self.trail.ends(&coordination, false);
                give_up(&mut coordination, ctx);
            }
            if coordination.is_over(ctx.config) {
                self.repair(&coordination, ctx);
            } else {
                self.coordinations.put(coordination, ctx);
            }
        }
        self.wait_for_next_deadline(ctx);
    }

    pub(super) fn wait_for_next_deadline(&mut self, ctx: &mut Context<'_>) {
        if let Some(next) = self.coordinations.time_to_next_deadline(ctx.now()) {
            self.is_patient = true;
            ctx.set_timer(timer::PATIENCE, next.max(SimDuration(1)));
        }
    }

    /// §4.6: suspects the replicas that have not replied. A sloppy quorum continues with the next servers in
    /// the preference list.
    fn widen(&mut self, coordination: &mut Job, waited: SimDuration, ctx: &mut Context<'_>) {
        coordination.widened = true;
        let silent = self.suspect_silent(coordination, waited, ctx);
        self.hint(coordination, silent, ctx);
        let reads_on = matches!(coordination.task, Task::Read { .. }) && coordination.told;
        if ctx.config.quorum == Quorum::Strict || reads_on {
            return;
        }
        let homes = self.ring.homes(coordination.key, ctx.config.n);
        for home in silent.iter().filter(|id| homes.contains(*id)) {
            let Some(stand_in) = self.next_stand_in(coordination.key, coordination.asked) else { break };
            let args = [node(ctx.me), node(stand_in), node(home), u64::from(coordination.key)];
            ctx.note(Note::new(rules::STAND_IN, args));
            self.ask(coordination, stand_in, Some(home), ctx);
        }
        if can_tell(coordination, ctx) {
            self.tell(coordination, ctx);
        }
    }
}

/// Too few replicas replied in time. A read has no effect and can fail; a write has been sent, and any
/// replica that received it may keep it.
fn give_up(coordination: &mut Job, ctx: &mut Context<'_>) {
    coordination.told = true;
    coordination.widened = true;
    let (count, needed) = (u64::from(coordination.count()), u64::from(coordination.needed));
    let (rule, result) = match coordination.task {
        Task::Write(..) => (rules::GIVE_UP_WRITE, Outcome::Unknown),
        // Cassandra's clients can tell a timeout from *unavailable*.
        Task::Read { .. } if coordination.demand.is_some() => (rules::GIVE_UP_READ, Outcome::Unknown),
        Task::Read { .. } => (rules::GIVE_UP_READ, Outcome::NotDone),
    };
    let (me, key) = (node(ctx.me), u64::from(coordination.key));
    ctx.note(match coordination.task {
        Task::Write(..) if count >= needed => Note::new(rules::GIVE_UP_UNSYNCED, [me, key]),
        _ => Note::new(rule, [me, count, needed, key]),
    });
    answer(coordination, result, ctx);
}
