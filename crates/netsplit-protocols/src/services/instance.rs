//! A server: one instance of a part. Its handlers pass each event to the file that deals with it.

use std::collections::BTreeMap;

use netsplit_map::{Kind, Part};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, OrderName, TimerName};
use netsplit_sim::limits::HELD_BYTES;
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol::Server;

use super::about::RECONFIGURE;
use super::agenda::{Agenda, Routine, Task};
use super::balancer::Balancer;
use super::cache::Cache;
use super::calls::Calls;
use super::cluster::Guests;
use super::config::Config;
use super::database::Replica;
use super::disk::{Disk, Write};
use super::jobs::Jobs;
use super::limiter::Bucket;
use super::log::View;
use super::message::{Message, Request, Status};
use super::meter::Meter;
use super::mirror::{self, Mirror};
use super::queue::Queue;
use super::{Context, Services, purpose};
use crate::quorum_replication::{self, QuorumReplication};
use crate::raft::{self, Raft};

/// The volatile state. The fields for other kinds of parts stay empty.
#[derive(Clone, Encode, Footprint)]
pub struct Instance {
    /// The position of its part in the map.
    pub(super) part: u16,
    /// A copy of [`Disk::changes`].
    changes: BTreeMap<u16, u8>,
    /// The last number that it gave to a job, a call or an attempt.
    serial: u32,
    pub(super) role: u16,
    pub(super) agenda: Agenda,
    pub(super) meter: Meter,
    pub(super) jobs: Jobs,
    pub(super) calls: Calls,
    pub(super) balancer: Balancer,
    pub(super) bucket: Bucket,
    pub(super) cache: Cache,
    pub(super) replica: Replica,
    pub(super) queue: Queue,
    #[encode(unless_default)]
    pub(super) mirror: Mirror,
    pub(super) view: View,
    pub(super) raft: Guests<raft::Server, raft::Client>,
    pub(super) quorum: Guests<quorum_replication::Server, quorum_replication::Client>,
}

impl Server<Services> for Instance {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let part = ctx.config.part_of(ctx.me);
        let mut instance = Self {
            part,
            changes: ctx.disk().changes.clone(),
            // A random start, so that a reply from before a crash matches no attempt after it. The upper half of
            // the numbers, since users take the lower ones.
            serial: ctx.draw(purpose::IDENTITY).between(1 << 31, 3 << 30) as u32,
            role: super::about::role::INSTANCE,
            agenda: Agenda::new(ctx.now()),
            meter: Meter::default(),
            jobs: Jobs::default(),
            calls: Calls::new(ctx.config.part(part).calls.len()),
            balancer: Balancer::default(),
            bucket: Bucket::default(),
            cache: Cache::default(),
            replica: Replica::default(),
            queue: Queue::default(),
            mirror: Mirror::default(),
            view: View::default(),
            raft: Guests::default(),
            quorum: Guests::default(),
        };
        instance.start(ctx);
        instance.start_routines(ctx.config);
        instance.end_handler(ctx);
        instance
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        self.begin_handler(ctx);
        self.meter.totals.messages += 1;
        let is_queue = self.settings(ctx.config).kind.is_broker();
        match message {
            Message::Request(request) => self.on_request(from, request, ctx),
            Message::Reply { attempt, status, .. } if is_queue => self.on_receipt(attempt, status, ctx),
            Message::Reply { attempt, status, .. } => self.end_attempt(attempt, Some(status), ctx),
            Message::Fill(key, value) => self.fill(key, Status::Done(value), ctx),
            Message::Probe => ctx.send(from, Message::Alive),
            Message::Alive => self.on_alive(from, ctx),
            Message::Replication(message) => self.on_replication(from, message, ctx),
            Message::Mirror(message) => self.on_mirroring(from, message, ctx),
            Message::Fetch(position) => self.on_fetch(from, position, ctx),
            Message::Events(events) => self.on_events(events, ctx),
            Message::Raft(envelope) => self.on_envelope::<Raft>(from, &envelope, ctx),
            Message::Quorum(envelope) => self.on_envelope::<QuorumReplication>(from, &envelope, ctx),
        }
        self.end_handler(ctx);
    }

    fn on_timer(&mut self, _timer: TimerName, ctx: &mut Context<'_>) {
        self.agenda.tick(ctx.now());
        self.agenda.fire();
        self.meter.advance(self.agenda.now());
        // After a pause, thousands of jobs can fan out at once. The kernel must get its chance to stop the run.
        while self.held_bytes(ctx.disk()) <= HELD_BYTES
            && let Some(task) = self.agenda.due()
        {
            self.perform(task, ctx);
        }
        self.end_handler(ctx);
    }

    fn on_order(&mut self, OrderName(change): OrderName, ctx: &mut Context<'_>) {
        // A map has no more changes than one byte can number.
        let Ok(change) = u8::try_from(change) else { return };
        let map = &ctx.config.map;
        let Some(part) = map.changes.get(usize::from(change)).and_then(|new| map.position(&new.name)) else {
            return;
        };
        self.begin_handler(ctx);
        ctx.note(Note::new(RECONFIGURE, [node(ctx.me)]));
        ctx.persist(Write::Change { part: part as u16, change });
        self.changes.insert(part as u16, change);
        self.agenda.cancel_routines();
        self.start_routines(ctx.config);
        self.fill_pools(ctx);
        self.deliver(ctx);
        self.end_handler(ctx);
    }

    /// The sizes are those on a 64-bit machine, with half-empty B-tree nodes and both images of the disk.
    fn held_bytes(&self, disk: &Disk) -> usize {
        let jobs =
            (self.jobs.busy() + self.jobs.waiting()) as usize + self.queue.deliveries() + disk.jobs.len();
        700 * self.calls.open() + 400 * jobs + 50 * disk.events.len()
    }

    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        self.begin_handler(ctx);
        self.confirm_charges(ctx);
        self.confirm_writes(ctx);
        self.guest_durable::<Raft>(ctx);
        self.guest_durable::<QuorumReplication>(ctx);
        self.end_handler(ctx);
    }
}

impl Instance {
    /// The current settings of its part.
    pub(super) fn settings<'a>(&self, config: &'a Config) -> &'a Part {
        self.settings_of(self.part, config)
    }

    /// The settings of any part, as far as this instance has been told.
    pub(super) fn settings_of<'a>(&self, part: u16, config: &'a Config) -> &'a Part {
        self.changes.get(&part).map_or(config.part(part), |change| &config.map.changes[usize::from(*change)])
    }

    /// The position of the part that one of its calls goes to, and that part's settings.
    pub(super) fn target<'a>(&self, call: u8, config: &'a Config) -> (u16, &'a Part) {
        let part = config.wiring(self.part).targets[usize::from(call)];
        (part, self.settings_of(part, config))
    }

    pub(super) fn next_serial(&mut self) -> u32 {
        self.serial = self.serial.wrapping_add(1);
        self.serial
    }

    fn start(&mut self, ctx: &mut Context<'_>) {
        // Before the first request there is no state that a restart could have lost.
        let is_restart = ctx.operations() > 0;
        let settings = self.settings(ctx.config);
        match settings.kind {
            Kind::Balancer | Kind::Gateway => self.balancer = Balancer::new(self.part, ctx.config),
            Kind::Limiter => self.bucket = Bucket::new(settings, is_restart),
            Kind::Database if settings.is_cluster() => {
                self.start_guest::<Raft>(ctx);
                self.start_guest::<QuorumReplication>(ctx);
            }
            Kind::Database => self.start_replica(is_restart, ctx),
            // Gossip decides which jobs a replica delivers.
            Kind::Queue | Kind::Topic if settings.replicas > 1 => {}
            Kind::Queue | Kind::Topic => self.start_queue(ctx),
            Kind::View => self.start_view(is_restart, ctx),
            Kind::Users | Kind::Service | Kind::Worker | Kind::Cache | Kind::Cdn | Kind::Log => {}
        }
    }

    fn begin_handler(&mut self, ctx: &Context<'_>) {
        self.agenda.tick(ctx.now());
        self.meter.advance(self.agenda.now());
    }

    fn end_handler(&mut self, ctx: &mut Context<'_>) {
        self.employ_workers(ctx);
        self.meter
            .set_levels(self.jobs.busy(), self.jobs.waiting() + self.queue.waiting() + self.view.backlog());
        self.agenda.arm(ctx);
    }

    fn on_request(&mut self, from: NodeId, request: Request, ctx: &mut Context<'_>) {
        self.meter.receive();
        let status = match self.settings(ctx.config).kind {
            Kind::Limiter if !self.admit(&request, ctx) => Status::Refused,
            Kind::Queue | Kind::Topic => return self.enqueue(from, request, ctx),
            Kind::Log => Self::append(&request, ctx),
            Kind::View => self.view.read(request.operation.key),
            _ => return self.accept(from, request, ctx),
        };
        self.answer(from, &request, status, ctx);
    }

    fn perform(&mut self, task: Task, ctx: &mut Context<'_>) {
        match task {
            Task::Worked(job) => self.on_worked(job, ctx),
            Task::Timeout(attempt) => self.end_attempt(attempt, None, ctx),
            Task::Retry(call) => self.attempt(call, ctx),
            Task::Hedge(call) => self.hedge(call, ctx),
            Task::LeaseExpires(key) => self.fill(key, Status::Miss, ctx),
            Task::Visible(attempt) => self.on_visible(attempt, ctx),
            Task::Applied => self.on_applied(ctx),
            Task::Started(call, instances) => self.on_started(call, instances),
            Task::RaftTimer(guest, timer) => self.guest_timer::<Raft>(guest, timer, ctx),
            Task::QuorumTimer(guest, timer) => self.guest_timer::<QuorumReplication>(guest, timer, ctx),
            Task::Every(routine) => {
                match routine {
                    Routine::CheckHealth => self.check_health(ctx),
                    Routine::RefreshLoads => self.balancer.refresh_loads(),
                    Routine::Autoscale(call) => self.autoscale(call, ctx),
                    Routine::Replicate => self.replicate(ctx),
                    Routine::PollLog => self.poll_log(ctx),
                    Routine::Discover => self.discover(ctx),
                    Routine::Gossip => self.gossip(ctx),
                }
                self.schedule(routine, ctx.config);
            }
        }
    }

    fn start_routines(&mut self, config: &Config) {
        let autoscalers = (0..self.settings(config).calls.len() as u8).map(Routine::Autoscale);
        let others = [
            Routine::CheckHealth,
            Routine::RefreshLoads,
            Routine::Replicate,
            Routine::PollLog,
            Routine::Discover,
            Routine::Gossip,
        ];
        others.into_iter().chain(autoscalers).for_each(|routine| self.schedule(routine, config));
    }

    /// Schedules the next round of a routine, if this part has it.
    fn schedule(&mut self, routine: Routine, config: &Config) {
        let settings = self.settings(config);
        let interval = match (routine, settings.kind) {
            (Routine::CheckHealth, Kind::Balancer | Kind::Gateway) => settings.health_check,
            (Routine::RefreshLoads, Kind::Balancer | Kind::Gateway) => settings.stale,
            (Routine::Autoscale(call), Kind::Balancer | Kind::Gateway) => {
                self.target(call, config).1.autoscale.map(|rule| rule.every)
            }
            (Routine::Replicate, Kind::Database) if !settings.is_cluster() && settings.replicas > 1 => {
                Some(settings.lag)
            }
            (Routine::PollLog, Kind::View) => Some(super::log::POLL),
            (Routine::Discover, _) => self.discovered(config).next().map(|_| super::discovery::TIME_TO_LIVE),
            (Routine::Gossip, Kind::Queue | Kind::Topic) if settings.replicas > 1 => Some(mirror::ROUND),
            _ => None,
        };
        if let Some(interval) = interval {
            self.agenda.add(interval, Task::Every(routine));
        }
    }
}
