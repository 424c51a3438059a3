//! A message queue that delivers at least once: a job stays on its disk until a consumer reports it done, and is
//! delivered again when its visibility timeout passes. A topic is such a queue for each of its subscribers.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_map::Kind;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, int, node};

use super::about::{CALL, CALL_ANSWERED, CALL_FAILED, CALL_TIMED_OUT, DEAD_LETTER, QUEUE_FULL, REDELIVER};
use super::agenda::{Task, Ticket};
use super::config::Config;
use super::disk::{Write, lane};
use super::instance::Instance;
use super::message::{Message, Request, Status};
use super::routing::{applies, owner, running};
use super::traces::span_ids;
use super::{Context, mirror};

/// A queue's volatile state. Jobs are known by their position on the disk.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Queue {
    visible: BTreeSet<u64>,
    /// The deliveries so far of each unfinished job.
    attempts: BTreeMap<u64, Vec<u32>>,
    /// Those deliveries. A late report still finishes the job.
    deliveries: BTreeMap<u32, Delivery>,
    /// The deliveries that occupy a worker of each consumer.
    occupied: BTreeMap<NodeId, u32>,
    turn: u32,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
struct Delivery {
    job: u64,
    trace: u32,
    edge: u8,
    to: NodeId,
    visibility: Ticket,
    /// Until the consumer reports, or the visibility timeout passes.
    is_open: bool,
}

impl Queue {
    /// A delivery that is still open goes on occupying its worker.
    pub(super) fn forget(&mut self, job: u64) {
        for attempt in self.attempts.remove(&job).into_iter().flatten() {
            if self.deliveries.get(&attempt).is_some_and(|delivery| !delivery.is_open) {
                self.deliveries.remove(&attempt);
            }
        }
        self.visible.remove(&job);
    }

    pub(super) fn deliveries(&self) -> usize {
        self.deliveries.len()
    }

    pub(super) fn waiting(&self) -> u32 {
        self.visible.len() as u32
    }
}

impl Instance {
    pub(super) fn start_queue(&mut self, ctx: &mut Context<'_>) {
        self.queue.visible = ctx.disk().jobs.keys().copied().collect();
        self.deliver(ctx);
    }

    /// Makes visible the jobs that this replica is in charge of. It also keeps those that it has begun to deliver.
    pub(super) fn reassign_jobs(&mut self, ctx: &mut Context<'_>) {
        for job in ctx.disk().jobs.keys().filter(|job| !self.queue.attempts.contains_key(job)) {
            if self.mirror.is_in_charge(*job, ctx) {
                self.queue.visible.insert(*job);
            } else {
                self.queue.visible.remove(job);
            }
        }
        self.deliver(ctx);
    }

    pub(super) fn enqueue(&mut self, from: NodeId, request: Request, ctx: &mut Context<'_>) {
        let settings = self.settings(ctx.config);
        if ctx.disk().jobs.len() >= settings.size as usize {
            ctx.note(Note::new(QUEUE_FULL, [node(ctx.me), request.trace.into()]));
            return self.answer(from, &request, Status::Refused, ctx);
        }
        let is_topic = settings.kind == Kind::Topic;
        let lanes = if is_topic { settings.calls.len() as u8 } else { 1 };
        let trail = match from.is_client() {
            true if is_topic => request.trail.published(None, ctx.config.wiring(self.part).nodes[0].index()),
            true => Some(request.trail),
            false => {
                ctx.config.map.trail_after(request.trail, ctx.config.part_of(from).into(), self.part.into())
            }
        };
        // Nobody waits for a job, so the request's deadline and route end here.
        if let Some(job) = trail.map(|trail| Request { time_left: None, route: None, trail, ..request }) {
            if settings.replicas > 1 {
                let positions = self.mirror_job(from, job, lanes, ctx);
                self.queue.visible.extend(positions);
                return self.deliver(ctx);
            }
            self.queue.visible.extend((0..lanes).map(|edge| lane(edge).start + ctx.disk().enqueued));
            ctx.persist(if is_topic { Write::Publish(job, lanes) } else { Write::Enqueue(job) });
        }
        self.deliver(ctx);
        self.answer(from, &request, Status::Done(request.operation.value), ctx);
    }

    /// False if this edge leads to a topic that would drop the event.
    pub(super) fn publishes(&self, edge: u8, request: &Request, config: &Config) -> bool {
        config.map.trail_after(request.trail, self.part.into(), self.target(edge, config).0.into()).is_some()
    }

    /// A subscriber that is slow or down does not hold up the others.
    pub(super) fn deliver(&mut self, ctx: &mut Context<'_>) {
        match self.settings(ctx.config).kind {
            Kind::Topic => {
                (0..self.calls.edges.len() as u8).for_each(|edge| self.deliver_to(Some(edge), ctx));
            }
            _ => self.deliver_to(None, ctx),
        }
    }

    /// Delivers the oldest visible jobs while this subscriber, or else any consumer, has an idle worker.
    fn deliver_to(&mut self, subscriber: Option<u8>, ctx: &mut Context<'_>) {
        let settings = self.settings(ctx.config);
        while let Some(job) = self.queue.visible.range(lane(subscriber.unwrap_or(0))).next().copied() {
            let stored = ctx.disk().jobs[&job];
            let Some((edge, to)) = self.idle_consumer(subscriber, &stored, ctx) else { return };
            let attempt = self.next_serial();
            let has_key = stored.has_key || settings.calls[usize::from(edge)].idempotency_key;
            let visibility = self.agenda.add(settings.visibility, Task::Visible(attempt));
            self.queue.visible.remove(&job);
            self.queue.attempts.entry(job).or_default().push(attempt);
            self.queue
                .deliveries
                .insert(attempt, Delivery { job, trace: stored.trace, edge, to, visibility, is_open: true });
            *self.queue.occupied.entry(to).or_default() += 1;
            self.calls.edge(edge).flow.attempt(self.agenda.now());
            self.meter.totals.attempts += 1;
            ctx.note(Note::new(
                CALL,
                [node(ctx.me), stored.trace.into(), node(to), span_ids(attempt, stored.attempt)],
            ));
            ctx.send_after_sync(to, Message::Request(Request { attempt, has_key, ..stored }));
        }
    }

    /// The next consumer in turn that may take this job and has an idle worker.
    fn idle_consumer(
        &mut self,
        subscriber: Option<u8>,
        job: &Request,
        ctx: &Context<'_>,
    ) -> Option<(u8, NodeId)> {
        let mut idle = Vec::new();
        for (edge, call) in (0..).zip(&self.settings(ctx.config).calls) {
            let (part, target) = self.target(edge, ctx.config);
            if subscriber.is_some_and(|subscriber| subscriber != edge)
                || !applies(call, target, &job.operation)
            {
                continue;
            }
            let owner = owner(ctx.config, part, target, job, call);
            let takes = |(number, id): &(u16, &NodeId)| {
                owner.is_none_or(|owner| owner == *number)
                    && self.queue.occupied.get(id).is_none_or(|occupied| *occupied < target.workers)
            };
            idle.extend(
                (0..running(target))
                    .zip(&ctx.config.wiring(part).nodes)
                    .filter(takes)
                    .map(|(_, id)| (edge, *id)),
            );
        }
        let turn = match subscriber {
            Some(edge) => &mut self.calls.edge(edge).turn,
            None => &mut self.queue.turn,
        };
        *turn = turn.wrapping_add(1);
        idle.get((*turn as usize).checked_rem(idle.len())?).copied()
    }

    /// A consumer reports on a delivery. After an error, the job stays invisible until its timeout.
    pub(super) fn on_receipt(&mut self, attempt: u32, status: Status, ctx: &mut Context<'_>) {
        let is_done = matches!(status, Status::Done(_));
        let rule = if is_done { CALL_ANSWERED } else { CALL_FAILED };
        let Some(delivery) = self.close_delivery(attempt, rule, ctx) else { return };
        if is_done {
            self.agenda.cancel(delivery.visibility);
            self.remove_job(delivery.job, false, ctx);
        }
        self.deliver(ctx);
    }

    pub(super) fn on_visible(&mut self, attempt: u32, ctx: &mut Context<'_>) {
        let Some(Delivery { job, .. }) = self.close_delivery(attempt, CALL_TIMED_OUT, ctx) else { return };
        if let (Some(stored), Some(attempts)) = (ctx.disk().jobs.get(&job), self.queue.attempts.get(&job)) {
            let (order, deliveries) = (int(stored.order().unwrap_or_default()), attempts.len() as u64);
            if deliveries >= u64::from(self.settings(ctx.config).deliveries) {
                ctx.note(Note::new(DEAD_LETTER, [node(ctx.me), order, deliveries]));
                self.remove_job(job, true, ctx);
            } else {
                ctx.note(Note::new(REDELIVER, [node(ctx.me), order]));
                self.meter.totals.retries += 1;
                self.queue.visible.insert(job);
            }
        }
        self.deliver(ctx);
    }

    /// Frees the worker that a delivery occupies, and forgets the delivery if its job is finished.
    fn close_delivery(&mut self, attempt: u32, rule: u16, ctx: &mut Context<'_>) -> Option<Delivery> {
        let entry = self.queue.deliveries.get_mut(&attempt)?;
        let delivery = *entry;
        entry.is_open = false;
        if delivery.is_open {
            self.queue.occupied.entry(delivery.to).and_modify(|occupied| *occupied -= 1);
            ctx.note(Note::new(
                rule,
                [node(ctx.me), delivery.trace.into(), node(delivery.to), attempt.into()],
            ));
            let (flow, now) = (&mut self.calls.edge(delivery.edge).flow, self.agenda.now());
            if rule == CALL_ANSWERED { flow.answer(now) } else { flow.fail(now) }
        }
        if !self.queue.attempts.contains_key(&delivery.job) {
            self.queue.deliveries.remove(&attempt);
        }
        Some(delivery)
    }

    fn remove_job(&mut self, job: u64, is_dead: bool, ctx: &mut Context<'_>) {
        if !self.queue.attempts.contains_key(&job) {
            return;
        }
        self.queue.forget(job);
        if self.settings(ctx.config).replicas > 1 {
            mirror::release(job, ctx);
        }
        ctx.persist(Write::Dequeue { position: job, is_dead });
    }
}
