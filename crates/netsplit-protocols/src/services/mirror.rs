//! A queue or topic with replicas. Any replica takes a job, copies it to the others, and acknowledges it once a second
//! disk has it. That replica delivers the job; while it is silent, the next one in line does.
//!
//! There is no leader and no majority. A replica that hears no other goes on alone, so both sides of a partition may
//! deliver a job. Gossip repairs lost copies, and tells a replica what was finished while it was away.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, int, node};
use netsplit_sim::time::SimDuration;

use super::Context;
use super::about::{JOB_ACCEPTED, JOB_RELEASED, REPLICA_SILENT};
use super::disk::{Write, lane};
use super::instance::Instance;
use super::message::{Message, Request, Status};
use super::order_set::OrderSet;

/// The interval of gossip.
pub(super) const ROUND: SimDuration = SimDuration::from_millis(500);
/// The rounds after which a replica counts as silent. Unlike time, they do not pass during a pause.
const PATIENCE: u32 = 4;
/// The most jobs in one round's gossip.
const BATCH: usize = 200;
/// Within its lane, a job's position has the number of its disk, of its replica, and then its own.
const DISK_SHIFT: u32 = 40;
const REPLICA_SHIFT: u32 = 36;

/// Jobs with their positions, which are the same at every replica.
pub(super) type Copies = Rc<Vec<(u64, Request)>>;

/// A message between the replicas.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Mirroring {
    /// The jobs of a new write, with the number of its receipt.
    Copy(u32, Copies),
    /// The receipt: they are on the sender's disk.
    Copied(u32),
    /// The job at this position needs no further delivery.
    Finished(u64),
    /// A sign of life.
    Gossip(Rc<Gossip>),
}

#[derive(Clone, Debug, Encode, Footprint)]
pub struct Gossip {
    /// The next few of the sender's jobs.
    jobs: Copies,
    /// It follows from earlier events, and would make the digest slower as the run gets longer.
    #[encode(skip)]
    finished: OrderSet,
}

/// A replica's volatile state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Mirror {
    round: u32,
    /// The round in which each peer last gossiped.
    heard: BTreeMap<NodeId, u32>,
    /// By receipt.
    unconfirmed: BTreeMap<u32, Unconfirmed>,
    /// The position at which the next gossip begins.
    cursor: u64,
}

/// A write whose producer waits for a second copy.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
struct Unconfirmed {
    producer: NodeId,
    request: Request,
    jobs: Copies,
    round: u32,
}

impl Mirror {
    fn silence(&self, peer: NodeId) -> u32 {
        self.round - self.heard.get(&peer).copied().unwrap_or_default()
    }

    fn is_alone(&self, ctx: &Context<'_>) -> bool {
        peers(ctx).all(|peer| self.silence(peer) >= PATIENCE)
    }

    /// Whether this replica is the one to deliver a job.
    pub(super) fn is_in_charge(&self, job: u64, ctx: &Context<'_>) -> bool {
        let origin = (job % (1 << DISK_SHIFT)) >> REPLICA_SHIFT;
        let line = ctx.config.shard_of(ctx.me).0.iter().cycle().skip(origin as usize);
        line.take_while(|id| **id != ctx.me).all(|id| self.silence(*id) >= PATIENCE)
    }
}

impl Instance {
    /// Stores a job in each of the first `lanes`, and answers when that is safe. Returns their positions.
    pub(super) fn mirror_job(
        &mut self,
        producer: NodeId,
        request: Request,
        lanes: u8,
        ctx: &mut Context<'_>,
    ) -> Vec<u64> {
        let disk = ctx.lost_disks().iter().filter(|id| **id == ctx.me).count() as u16;
        let replica = ctx.config.instance_number(ctx.me);
        let number =
            u64::from(disk) << DISK_SHIFT | u64::from(replica) << REPLICA_SHIFT | ctx.disk().enqueued;
        let positions = Vec::from_iter((0..lanes).map(|edge| lane(edge).start + number));
        let jobs: Copies = Rc::new(positions.iter().map(|position| (*position, request)).collect());
        let receipt = self.next_serial();
        ctx.persist(Write::Store { jobs: Rc::clone(&jobs), is_own: true });
        broadcast(&Mirroring::Copy(receipt, Rc::clone(&jobs)), ctx);
        self.mirror
            .unconfirmed
            .insert(receipt, Unconfirmed { producer, request, jobs, round: self.mirror.round });
        if self.mirror.is_alone(ctx) {
            self.confirm(receipt, ctx);
        }
        positions
    }

    fn confirm(&mut self, receipt: u32, ctx: &mut Context<'_>) {
        let Some(Unconfirmed { producer, request, jobs, .. }) = self.mirror.unconfirmed.remove(&receipt)
        else {
            return;
        };
        jobs.iter().for_each(|(job, _)| note_job(JOB_ACCEPTED, *job, ctx));
        self.answer(producer, &request, Status::Done(request.operation.value), ctx);
    }

    pub(super) fn gossip(&mut self, ctx: &mut Context<'_>) {
        self.mirror.round += 1;
        for peer in peers(ctx).filter(|peer| self.mirror.silence(*peer) == PATIENCE) {
            ctx.note(Note::new(REPLICA_SILENT, [node(ctx.me), node(peer)]));
        }
        let mut rest = ctx.disk().jobs.range(self.mirror.cursor..).map(|(job, request)| (*job, *request));
        let jobs = Rc::new(rest.by_ref().take(BATCH).collect());
        self.mirror.cursor = rest.next().map_or(0, |(job, _)| job);
        broadcast(&Mirroring::Gossip(Rc::new(Gossip { jobs, finished: ctx.disk().finished.clone() })), ctx);

        let is_alone = self.mirror.is_alone(ctx);
        for (receipt, write) in self.mirror.unconfirmed.clone() {
            if is_alone {
                self.confirm(receipt, ctx);
            } else if self.mirror.round - write.round > PATIENCE {
                self.mirror.unconfirmed.remove(&receipt);
                self.answer(write.producer, &write.request, Status::Failed, ctx);
            }
        }
        // After a restart, the others may have finished its jobs.
        if is_alone || !self.mirror.heard.is_empty() {
            self.reassign_jobs(ctx);
        }
    }

    pub(super) fn on_mirroring(&mut self, from: NodeId, message: Mirroring, ctx: &mut Context<'_>) {
        match message {
            Mirroring::Copy(receipt, jobs) => {
                store(&jobs, ctx);
                ctx.send_after_sync(from, Message::Mirror(Mirroring::Copied(receipt)));
            }
            Mirroring::Copied(receipt) => self.confirm(receipt, ctx),
            Mirroring::Finished(job) => self.drop_copy(job, ctx),
            Mirroring::Gossip(gossip) => {
                self.mirror.heard.insert(from, self.mirror.round);
                store(&gossip.jobs, ctx);
                let own = ctx.disk().jobs.keys().copied();
                for job in Vec::from_iter(own.filter(|job| gossip.finished.contains(*job as i64))) {
                    self.drop_copy(job, ctx);
                }
            }
        }
    }

    fn drop_copy(&mut self, job: u64, ctx: &mut Context<'_>) {
        self.queue.forget(job);
        ctx.persist(Write::Release { position: job, is_own: false });
    }
}

/// Tells the others that this replica has finished a job, or has given up on it.
pub(super) fn release(job: u64, ctx: &mut Context<'_>) {
    note_job(JOB_RELEASED, job, ctx);
    ctx.persist(Write::Release { position: job, is_own: true });
    broadcast(&Mirroring::Finished(job), ctx);
}

fn note_job(rule: u16, job: u64, ctx: &mut Context<'_>) {
    if let Some(request) = ctx.disk().jobs.get(&job) {
        ctx.note(Note::new(rule, [node(ctx.me), int(request.order().unwrap_or_default()), job]));
    }
}

fn store(jobs: &Copies, ctx: &mut Context<'_>) {
    let new = Vec::from_iter(jobs.iter().copied().filter(|(job, _)| !ctx.disk().knows_job(*job)));
    if !new.is_empty() {
        ctx.persist(Write::Store { jobs: Rc::new(new), is_own: false });
    }
}

fn peers<'a>(ctx: &Context<'a>) -> impl Iterator<Item = NodeId> + use<'a> {
    let me = ctx.me;
    ctx.config.shard_of(me).0.iter().copied().filter(move |id| *id != me)
}

/// Only what is durable leaves, or a crash would give the same position to a second job.
fn broadcast(message: &Mirroring, ctx: &mut Context<'_>) {
    peers(ctx).for_each(|peer| ctx.send_after_sync(peer, Message::Mirror(message.clone())));
}
