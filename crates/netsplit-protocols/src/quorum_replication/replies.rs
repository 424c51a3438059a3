//! §4.5: a coordinator counts the replies of replicas, and responds to its client.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::coordination::{Coordination, Task};
use super::job::Job;
use super::message::{Answer, Message, OpId, Outcome, Ticket};
use super::object::{Object, Stored, noted};
use super::rules;
use super::server::Context;
use super::server::Server;
use super::trail::Acknowledged;
use crate::version_vector::{Dot, Siblings, Version};

impl Server {
    /// Tracks an operation until enough replicas have replied. One timer covers all operations. It keeps
    /// running when none remain, which is cheaper than cancelling it.
    pub(super) fn wait_for(&mut self, mut coordination: Job, ctx: &mut Context<'_>) {
        if can_tell(&coordination, ctx) {
            self.tell(&mut coordination, ctx);
        }
        if self.ends(&coordination, ctx) {
            return;
        }
        let may_speculate = coordination.demand.as_ref().is_some_and(|demand| demand.may_speculate);
        self.coordinations.put(coordination, ctx);
        // The running timer may be that of an operation with a longer timeout.
        if may_speculate || ctx.config.own_read_timeout().is_some() {
            self.wait_for_next_deadline(ctx);
        } else if !self.is_patient {
            self.is_patient = true;
            ctx.set_timer(timer::PATIENCE, ctx.config.replica_timeout);
        }
    }

    /// Leg A: a replica has stored the write.
    pub(super) fn on_ack(&mut self, from: NodeId, op: OpId, ctx: &mut Context<'_>) {
        let Some(mut job) = self.take(op, ctx) else { return };
        if job.told {
            ctx.note(Note::new(rules::LATE_ACK, [node(ctx.me), node(from), u64::from(job.key)]));
        }
        job.answered.insert(from);
        note_count(&job, rules::ACK, ctx);
        self.go_on(job, ctx);
    }

    /// Leg S: a replica returns its versions.
    pub(super) fn on_reply(&mut self, from: NodeId, op: OpId, object: Object, ctx: &mut Context<'_>) {
        let Some(mut job) = self.take(op, ctx) else { return };
        if job.is_repairing() {
            self.bring_up_to_date(&mut job, from, &object, ctx);
        } else {
            count_answer(&mut job, from, object, ctx);
        }
        note_count(&job, rules::READ_REPLY, ctx);
        self.go_on(job, ctx);
    }

    /// The coordinator's own replica counts once its disk has this write or a later one. The client gets no
    /// response until the request's acceptance is recorded on disk.
    pub(super) fn count_own_disk(&mut self, ctx: &mut Context<'_>) {
        let mut number = 0;
        while let Some(mut job) = self.coordinations.take_awaiting_disk(number, ctx) {
            number = job.op.number;
            if own_disk_has(&job, ctx) {
                job.answered.insert(ctx.me);
                note_count(&job, rules::ACK, ctx);
            }
            self.go_on(job, ctx);
        }
    }

    fn take(&mut self, op: OpId, ctx: &Context<'_>) -> Option<Job> {
        if op.epoch == self.epoch { self.coordinations.take(op.number, ctx) } else { None }
    }

    /// Responds to the client if enough replicas have replied, and puts the operation back unless it is complete.
    fn go_on(&mut self, mut job: Job, ctx: &mut Context<'_>) {
        if can_tell(&job, ctx) {
            self.tell(&mut job, ctx);
        }
        if !self.ends(&job, ctx) {
            self.coordinations.put(job, ctx);
        }
    }

    /// Returns whether an operation is complete and, if so, performs its final step: read repair.
    fn ends(&mut self, coordination: &Job, ctx: &mut Context<'_>) -> bool {
        let over = coordination.is_over(ctx.config);
        if over {
            self.repair(coordination, ctx);
        }
        over
    }

    /// Responds to the client once W replicas have acknowledged or R have replied.
    pub(super) fn tell(&mut self, coordination: &mut Job, ctx: &mut Context<'_>) {
        if self.repairs_first(coordination, ctx) {
            return;
        }
        coordination.told = true;
        self.trail.ends(coordination, true);
        let key = u64::from(coordination.key);
        let (me, count) = (node(ctx.me), u64::from(coordination.count()));
        let done = match &coordination.task {
            Task::Write(object, dot) => {
                ctx.note(Note::new(rules::WRITE_DONE, [me, count, key, node(coordination.client)]));
                if ctx.config.sync_writes {
                    let (key, by) = (coordination.key, coordination.count());
                    let object = version_alone(object, *dot, *dot);
                    self.trail.acknowledges(Acknowledged { key, object, by });
                }
                version_alone(object, *dot, as_its_client_may_know_it(object, *dot))
            }
            Task::Read { newest, .. } => {
                ctx.note(read_note(me, count, key, newest));
                newest.clone()
            }
        };
        answer(coordination, Outcome::Done(done), ctx);
    }
}

/// Returns whether enough replicas have replied and the write is recorded on disk, so that no duplicate of
/// its request is accepted after a crash.
pub(super) fn can_tell(coordination: &Job, ctx: &Context<'_>) -> bool {
    let Ticket { process, serial } = coordination.ticket;
    let remembered = || ctx.durable().store.taken().get(&process).is_some_and(|last| *last >= serial);
    let waits = ctx.config.sync_writes && !ctx.config.flaws.ack_before_durable;
    let needs_disk = waits && matches!(coordination.task, Task::Write(..));
    coordination.has_enough() && (!needs_disk || remembered())
}

fn own_disk_has(job: &Job, ctx: &Context<'_>) -> bool {
    let object = match &job.task {
        Task::Write(object, _) => object,
        Task::Read { newest, .. } if job.is_repairing() => newest,
        Task::Read { .. } => return false,
    };
    let waits = job.asked.contains(ctx.me) && !job.answered.contains(ctx.me);
    let rule = ctx.config.reconciliation;
    waits && ctx.durable().readable(job.key, ctx.config).any(|known| rule.covers(known, object))
}

/// Emits a note for a counted reply.
fn note_count(job: &Job, rule: u16, ctx: &mut Context<'_>) {
    if !job.told {
        ctx.note(Note::new(rule, [node(ctx.me), job.count().into(), job.needed.into(), job.key.into()]));
    }
}

/// Counts a replica's reply to a read.
pub(super) fn count_answer(coordination: &mut Coordination, from: NodeId, object: Object, ctx: &Context<'_>) {
    if let Task::Read { newest, answers } = &mut coordination.task
        && !coordination.answered.contains(from)
    {
        coordination.answered.insert(from);
        *newest = ctx.config.reconciliation.join(newest, &object);
        if ctx.config.read_repair {
            answers.push((from, object));
        }
    }
}

fn read_note(me: u64, count: u64, key: u64, newest: &Object) -> Note {
    match newest.versions() {
        [] | [_] => Note::new(rules::READ_DONE, [me, count, key, noted(newest)]),
        several => Note::new(rules::READ_DONE_SIBLINGS, [me, count, key, several.len() as u64]),
    }
}

/// Extracts the client's version from all versions of a key that the coordinator holds, and gives it the dot `name`.
fn version_alone(object: &Object, dot: Dot, name: Dot) -> Object {
    match object.versions() {
        [_] => object.clone(),
        several => {
            let written = several.iter().find(|version| version.dot == dot).cloned();
            written.map(|version| Siblings::single(Version { dot: name, ..version })).unwrap_or_default()
        }
    }
}

/// §4.4: a context that contains a dot implies all earlier dots of the same server. If one of those is a
/// sibling of this write, the client has not read it and would overwrite it unseen with its next write. The
/// client then gets a dot that implies nothing.
fn as_its_client_may_know_it(object: &Object, dot: Dot) -> Dot {
    let is_unread = |other: &Version<Stored>| other.dot != dot && other.dot.actor == dot.actor;
    let counter = if object.versions().iter().any(is_unread) { 0 } else { dot.counter };
    Dot { counter, ..dot }
}

/// Sends the client the outcome of its operation.
pub(super) fn answer(coordination: &Job, result: Outcome, ctx: &mut Context<'_>) {
    let answer = Answer { ticket: coordination.ticket, result };
    ctx.send(coordination.client, Message::Answer(answer));
}
