//! §5: read repair, which updates the stale replicas that a read has found.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::coordination::Task;
use super::job::Job;
use super::message::{Message, ReplicaWrite};
use super::object::Object;
use super::rules;
use super::server::Context;
use super::server::Server;

impl Server {
    /// §5: once no more replies are awaited, updates the replicas that replied with old versions.
    pub(super) fn repair(&mut self, coordination: &Job, ctx: &mut Context<'_>) {
        let Task::Read { newest, answers } = &coordination.task else { return };
        if coordination.demand.is_some() {
            return;
        }
        let rule = ctx.config.reconciliation;
        let homes = self.ring.homes(coordination.key, ctx.config.n);
        let blind = ctx.config.flaws.blind_repair;
        let sent = answers.first().filter(|_| blind).map_or(newest, |(_, first)| first);
        for (id, object) in answers.iter().filter(|(id, _)| homes.contains(*id)) {
            if rule.covers(object, newest) && (!blind || object == sent) {
                continue;
            }
            let key = u64::from(coordination.key);
            if *id == ctx.me {
                ctx.note(Note::new(rules::REPAIR_OWN_COPY, [node(ctx.me), key]));
                self.on_repair(ctx.me, coordination.key, sent, ctx);
            } else {
                ctx.note(Note::new(rules::READ_REPAIR, [node(ctx.me), key, node(*id)]));
                ctx.send(*id, Message::Repair(coordination.key, sent.clone()));
            }
        }
    }

    /// Cassandra's blocking read repair: if the replies differ, only the replicas that have the newest version
    /// still count, and the others are sent it. So a later quorum read finds it too. Returns whether the client has
    /// to wait for that.
    pub(super) fn repairs_first(&mut self, job: &mut Job, ctx: &mut Context<'_>) -> bool {
        let (Some(demand), Task::Read { answers, .. }) = (&mut job.demand, &mut job.coordination.task) else {
            return false;
        };
        // There are none if read repair is off, or has already begun.
        let answers = std::mem::take(answers);
        demand.is_repairing |= !answers.is_empty();
        for (id, object) in answers {
            job.answered.remove(id);
            self.bring_up_to_date(job, id, &object, ctx);
        }
        !job.has_enough()
    }

    /// Counts a replica that `has` the read's result, or else repairs it.
    pub(super) fn bring_up_to_date(
        &mut self,
        job: &mut Job,
        id: NodeId,
        has: &Object,
        ctx: &mut Context<'_>,
    ) {
        let Task::Read { newest, .. } = &job.task else { return };
        if job.told || job.answered.contains(id) || ctx.config.reconciliation.covers(has, newest) {
            return job.answered.insert(id);
        }
        ctx.note(Note::new(rules::BLOCKING_REPAIR, [node(ctx.me), node(id), job.key.into()]));
        if id != ctx.me {
            return ctx.send(
                id,
                Message::BlockingRepair(ReplicaWrite {
                    op: job.op,
                    key: job.key,
                    object: newest.clone(),
                    hint: None,
                }),
            );
        }
        self.store(id, job.key, newest, ctx);
        if ctx.config.reconciliation.covers(&self.known(job.key, ctx), newest) {
            job.answered.insert(id);
        }
    }
}
