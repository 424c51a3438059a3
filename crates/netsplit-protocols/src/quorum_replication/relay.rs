//! Cassandra sends one copy of a write to each other region (`sendMessagesToNonlocalDC` in StorageProxy.java). So a
//! dead replica there fails some writes until it is known to be down, although the others could serve them.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::coordination::Task;
use super::job::Job;
use super::message::{Message, ReplicaWrite};
use super::replica::acknowledge;
use super::rules;
use super::server::Context;
use super::server::{RELAY_DRAW, Server};
use crate::quorum::ServerSet;

impl Server {
    /// Sends a write to a random one of these replicas in each other region. Returns those that are left to ask.
    pub(super) fn relay(&self, job: &mut Job, replicas: ServerSet, ctx: &mut Context<'_>) -> ServerSet {
        let (Task::Write(object, _), Some(placement), true) =
            (&job.coordination.task, &self.ring.placement, ctx.config.relay_writes)
        else {
            return replicas;
        };
        let write = ReplicaWrite { op: job.op, key: job.key, object: object.clone(), hint: None };
        for region in &placement.servers {
            let mut others = region.intersection(replicas);
            if region.contains(ctx.me) || others.count() < 2 {
                continue;
            }
            job.asked = job.asked.union(others);
            let place = ctx.draw(RELAY_DRAW).below(others.count().into()) as usize;
            let relay = others.iter().nth(place).expect("the draw is below the count");
            others.remove(relay);
            ctx.send(relay, Message::Relay { write: write.clone(), coordinator: ctx.me, others });
        }
        replicas.without(job.asked)
    }

    /// Each replica acknowledges to the coordinator itself.
    pub(super) fn on_relay(
        &mut self,
        write: &ReplicaWrite,
        coordinator: NodeId,
        others: ServerSet,
        ctx: &mut Context<'_>,
    ) {
        for id in others.iter() {
            ctx.note(Note::new(rules::RELAY, [node(ctx.me), write.key.into(), node(id)]));
            ctx.send(id, Message::Relay { write: write.clone(), coordinator, others: ServerSet::default() });
        }
        self.store(coordinator, write.key, &write.object, ctx);
        acknowledge(coordinator, Message::Ack(write.op), ctx);
    }
}
