//! The life of a request at an instance: it waits for a worker, is worked on, makes its calls and is answered.

use std::collections::BTreeMap;

use netsplit_map::{Choice, Discipline, Kind, Order, Part, Spread};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;
use netsplit_sim::latency::Delay;
use netsplit_sim::note::{Note, int, node};
use netsplit_sim::time::{SimDuration, SimTime};

use super::about::{ALREADY_CHARGED, CHARGE, EXPIRED, FINISH, QUEUE_FULL, SHED, START};
use super::agenda::Task;
use super::disk::Write;
use super::instance::Instance;
use super::message::{Message, Request, Status};
use super::routing::{applies, edge_of_route};
use super::waiting::Waiting;
use super::{Context, purpose};

/// The most jobs at a part that has no workers, such as a balancer.
const CONNECTIONS: u32 = 20_000;

/// The jobs of an instance.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Jobs {
    all: BTreeMap<u32, Job>,
    waiting: Waiting,
    /// Orders whose idempotency key is on its way to the disk.
    charging: Vec<i64>,
}

/// A request that has been accepted and not yet answered.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) struct Job {
    from: NodeId,
    pub(super) request: Request,
    arrived: SimTime,
    /// The number of steps that it has taken; see [`Phase::of`].
    steps: u16,
    /// Its calls that have not ended.
    open_calls: u32,
    /// Its answer so far.
    status: Status,
    /// Whether it may have changed something.
    has_acted: bool,
    /// Whether a cache had its key.
    pub(super) is_hit: bool,
    /// The cache that did not.
    missed: Option<NodeId>,
    /// Whether one of the calls that stand in for each other has succeeded.
    #[encode(unless_default)]
    pub(super) is_covered: bool,
}

/// A job goes through its part's calls three times, and makes each in the phase that it belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// A read looks in the caches.
    LookUp,
    Call,
    /// A write removes its key from the caches.
    Invalidate,
}

impl Phase {
    /// The phase and the call of a step; `None` after the last.
    fn of(step: u16, calls: usize) -> Option<(Self, u8)> {
        let phase =
            [Self::LookUp, Self::Call, Self::Invalidate].get(usize::from(step).checked_div(calls)?)?;
        Some((*phase, (usize::from(step) % calls) as u8))
    }
}

impl Job {
    pub(super) fn deadline(&self) -> Option<SimTime> {
        self.request.time_left.map(|left| self.arrived + left)
    }
}

impl Jobs {
    pub(super) fn get(&self, job: u32) -> Option<&Job> {
        self.all.get(&job)
    }

    pub(super) fn waiting(&self) -> u32 {
        self.waiting.len()
    }

    pub(super) fn busy(&self) -> u32 {
        self.all.len() as u32 - self.waiting()
    }
}

/// The number of a part's workers; `None` if it passes requests on without work of its own.
pub(super) fn workers(settings: &Part) -> Option<u32> {
    (settings.kind.settings().contains(&"workers") && !settings.is_cluster()).then_some(settings.workers)
}

impl Instance {
    /// Makes a job of a request, unless there is no room for it.
    pub(super) fn accept(&mut self, from: NodeId, request: Request, ctx: &mut Context<'_>) {
        let settings = self.settings(ctx.config);
        let workers = workers(settings);
        let present = self.jobs.all.len() as u32;
        if present >= workers.map_or(CONNECTIONS, |workers| workers + settings.queue) {
            self.meter.totals.dropped += 1;
            ctx.note(Note::new(QUEUE_FULL, [node(ctx.me), request.trace.into()]));
            return self.answer(from, &request, Status::Refused, ctx);
        }
        let id = self.next_serial();
        let job = Job {
            from,
            request,
            arrived: self.agenda.now(),
            steps: 0,
            open_calls: 0,
            status: Status::Done(request.operation.value),
            has_acted: false,
            is_hit: false,
            missed: None,
            is_covered: false,
        };
        self.jobs.all.insert(id, job);
        if let Some(workers) = workers {
            self.meter.totals.waited += u32::from(present >= workers);
            self.jobs.waiting.push(id);
        } else {
            note_about(START, &request, ctx);
            self.pass_on(id, ctx);
        }
    }

    /// Gives waiting jobs to idle workers.
    pub(super) fn employ_workers(&mut self, ctx: &mut Context<'_>) {
        let (settings, now) = (self.settings(ctx.config), self.agenda.now());
        while self.jobs.busy() < settings.workers {
            let Some(id) = self.jobs.waiting.pop(settings.discipline) else { return };
            let job = self.jobs.all[&id];
            let (wait, trace) = (now.since(job.arrived), u64::from(job.request.trace));
            if job.deadline().is_some_and(|deadline| deadline <= now) {
                self.meter.totals.expired += 1;
                ctx.note(Note::new(EXPIRED, [node(ctx.me), trace]));
                self.finish(id, Status::Refused, ctx);
            } else if settings.discipline == Discipline::Codel && self.jobs.waiting.sheds(wait, now) {
                ctx.note(Note::new(SHED, [node(ctx.me), trace, wait.0]));
                self.finish(id, Status::Refused, ctx);
            } else {
                note_about(START, &job.request, ctx);
                self.agenda.add(work_time(settings, ctx), Task::Worked(id));
            }
        }
    }

    /// The part's own work is done.
    pub(super) fn on_worked(&mut self, id: u32, ctx: &mut Context<'_>) {
        let Some(request) = self.jobs.get(id).map(|job| job.request) else { return };
        let settings = self.settings(ctx.config);
        match (settings.kind, request.order()) {
            (Kind::Database, _) => {
                let status = self.query(&request, ctx);
                self.finish(id, status, ctx);
            }
            (Kind::Cache | Kind::Cdn, _) => self.look_up(id, &request, ctx),
            (_, Some(order)) if settings.charges && !request.trail.is_follow_up => {
                self.charge(order, request.has_key, ctx);
                self.jobs.all.entry(id).and_modify(|job| job.has_acted = true);
                self.advance(id, ctx);
            }
            _ => self.advance(id, ctx),
        }
    }

    /// Makes the calls of a part that cannot answer by itself.
    pub(super) fn pass_on(&mut self, id: u32, ctx: &mut Context<'_>) {
        let Some(Request { operation, route, .. }) = self.jobs.get(id).map(|job| job.request) else { return };
        let (config, settings) = (ctx.config, self.settings(ctx.config));
        let takes = |call: &u8| {
            applies(&settings.calls[usize::from(*call)], self.target(*call, config).1, &operation)
        };
        let first = if settings.kind == Kind::Gateway {
            let edge = edge_of_route(ctx.config, self.part, &operation, route, &mut ctx.draw(purpose::ROUTE));
            edge.map(|edge| edge as u8).filter(takes)
        } else {
            (0..settings.calls.len() as u8).find(takes)
        };
        match first {
            None => {
                // It has no step left. A cache then ends its fetch, for which other reads would wait forever.
                self.jobs.all.entry(id).and_modify(|job| job.steps = u16::MAX);
                self.finish(id, Status::Refused, ctx);
            }
            Some(call) if settings.kind.balances() => {
                self.jobs.all.entry(id).and_modify(|job| (job.steps, job.open_calls) = (u16::MAX, 1));
                self.start_call(id, call, 0, ctx);
            }
            Some(_) => self.advance(id, ctx),
        }
    }

    /// Takes a job's next steps, until it has to wait or is finished.
    fn advance(&mut self, id: u32, ctx: &mut Context<'_>) {
        let settings = self.settings(ctx.config);
        while let Some(mut job) = self.jobs.get(id).copied().filter(|job| job.open_calls == 0) {
            let due = self.next_calls(&mut job, settings, ctx);
            if due.is_empty() {
                self.jobs.all.insert(id, job);
                return self.finish(id, job.status, ctx);
            }
            // One more, so that a call that fails at once does not advance the job from within this loop.
            job.open_calls = due.len() as u32 + 1;
            self.jobs.all.insert(id, job);
            due.into_iter().for_each(|(call, copy)| self.start_call(id, call, copy, ctx));
            self.jobs.all.entry(id).and_modify(|job| job.open_calls -= 1);
        }
    }

    /// The calls that a job makes next, all at once, each with its position in a fan-out; none if it is finished.
    fn next_calls(&self, job: &mut Job, settings: &Part, ctx: &Context<'_>) -> Vec<(u8, u16)> {
        let (mut due, operation) = (Vec::new(), job.request.operation);
        while let (Some((phase, index)), Status::Done(_)) =
            (Phase::of(job.steps, settings.calls.len()), job.status)
        {
            let is_fallback = |call: u8| settings.calls[usize::from(call)].choice == Choice::AnyOf;
            let is_in_turn = phase != Phase::Call || settings.order == Order::Sequence || index == 0;
            if due.iter().any(|(earlier, _)| is_in_turn || is_fallback(*earlier) && is_fallback(index)) {
                break;
            }
            job.steps += 1;
            let (call, target) = (&settings.calls[usize::from(index)], self.target(index, ctx.config).1);
            let is_due = match phase {
                Phase::LookUp => target.is_cache_aside() && operation.is_read() && !job.is_hit,
                Phase::Call => self.needs(job, index, ctx.config),
                Phase::Invalidate => target.is_cache_aside() && !operation.is_read(),
            };
            if is_due && applies(call, target, &operation) {
                due.extend((0..call.fan_out as u16).map(|copy| (index, copy)));
            }
        }
        due
    }

    /// One of a job's calls has ended, after its last attempt went to `to`.
    pub(super) fn on_called(
        &mut self,
        id: u32,
        call: u8,
        to: Option<NodeId>,
        status: Status,
        ctx: &mut Context<'_>,
    ) {
        let is_cache = self.target(call, ctx.config).1.is_cache_aside();
        let policy = &self.settings(ctx.config).calls[usize::from(call)];
        let is_any = policy.choice == Choice::AnyOf && !is_cache;
        let is_optional = policy.optional
            || is_any && self.jobs.get(id).is_some_and(|job| self.has_fallback(job, call, ctx.config));
        let Some(job) = self.jobs.all.get_mut(&id) else { return };
        job.open_calls -= 1;
        let is_read = job.request.operation.is_read();
        job.has_acted |= !is_read && status != Status::Refused;
        match status {
            Status::Done(value) => {
                job.is_covered |= is_any;
                job.is_hit |= is_cache && is_read;
                // A part that stores nothing answers with no value, which must not replace one.
                if is_read && job.status == Status::Done(Value::Absent) {
                    job.status = Status::Done(value);
                }
            }
            Status::Miss => job.missed = to,
            _ if is_cache || is_optional => {}
            _ if job.status == Status::Failed => {}
            _ => job.status = status,
        }
        self.advance(id, ctx);
    }

    /// Answers a job and frees its worker.
    pub(super) fn finish(&mut self, id: u32, status: Status, ctx: &mut Context<'_>) {
        let Some(job) = self.jobs.all.remove(&id) else { return };
        let status = if status == Status::Refused && job.has_acted { Status::Failed } else { status };
        if let (Some(cache), Status::Done(value)) = (job.missed, status) {
            ctx.send(cache, Message::Fill(job.request.operation.key, value));
        }
        self.answer(job.from, &job.request, status, ctx);
        if job.steps > 0 && matches!(self.settings(ctx.config).kind, Kind::Cache | Kind::Cdn) {
            self.on_read_through(&job.request, status, ctx);
        }
    }

    pub(super) fn answer(&mut self, to: NodeId, request: &Request, status: Status, ctx: &mut Context<'_>) {
        self.meter.answer(status);
        note_about(FINISH, request, ctx);
        if request.operation.is_read() {
            ctx.send(to, request.reply(status));
        } else {
            ctx.send_after_sync(to, request.reply(status));
        }
    }

    /// With a key, the charge and its record are one transaction, which takes effect when it is durable.
    fn charge(&mut self, order: i64, has_key: bool, ctx: &mut Context<'_>) {
        if !has_key {
            self.note_charge(order, ctx);
        } else if ctx.disk().charged.contains(order) {
            ctx.note(Note::new(ALREADY_CHARGED, [node(ctx.me), int(order)]));
        } else {
            ctx.persist(Write::Charge(order));
            self.jobs.charging.push(order);
        }
    }

    pub(super) fn confirm_charges(&mut self, ctx: &mut Context<'_>) {
        for order in std::mem::take(&mut self.jobs.charging) {
            if ctx.durable().charged.contains(order) {
                self.note_charge(order, ctx);
            } else {
                self.jobs.charging.push(order);
            }
        }
    }

    fn note_charge(&mut self, order: i64, ctx: &mut Context<'_>) {
        self.meter.totals.charges += 1;
        ctx.note(Note::new(CHARGE, [node(ctx.me), int(order)]));
    }
}

fn note_about(rule: u16, request: &Request, ctx: &mut Context<'_>) {
    ctx.note(Note::new(rule, [node(ctx.me), request.trace.into(), 0, request.attempt.into()]));
}

fn work_time(settings: &Part, ctx: &mut Context<'_>) -> SimDuration {
    let mut draw = ctx.draw(purpose::WORK);
    match (settings.slow, settings.spread) {
        (Some(slow), _) if draw.below(slow.one_in.into()) == 0 => slow.time,
        (_, Spread::Constant) => settings.time,
        (_, Spread::Exponential) => {
            Delay::ShiftedExponential { min: SimDuration::ZERO, mean: settings.time }.sample(&mut draw)
        }
    }
}
