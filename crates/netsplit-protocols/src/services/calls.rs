//! A call and its attempts: timeouts, deadlines, retries, hedging and connection pools.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_map::{Call, Replication};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::{SimDuration, SimTime};

use super::about::{
    CALL, CALL_ABANDONED, CALL_ANSWERED, CALL_FAILED, CALL_MISSED, CALL_REFUSED, CALL_TIMED_OUT, HEDGE,
    OUT_OF_BUDGET, RETRY,
};
use super::agenda::{Task, Ticket};
use super::breaker::Circuit;
use super::instance::Instance;
use super::jobs::Job;
use super::message::{Message, Request, Status};
use super::meter::Flow;
use super::retries::{Tokens, backoff};
use super::traces::span_ids;
use super::{Context, purpose};
use crate::quorum_replication::QuorumReplication;
use crate::raft::Raft;

/// The calls that an instance has made and that have not ended.
#[derive(Clone, Debug, Encode, Footprint)]
pub(super) struct Calls {
    /// One for each call of the map.
    pub(super) edges: Vec<Edge>,
    open: BTreeMap<u32, OpenCall>,
    attempts: BTreeMap<u32, Attempt>,
}

/// What all calls along one arrow of the map share.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Edge {
    pub(super) circuit: Circuit,
    pub(super) flow: Flow,
    tokens: Tokens,
    /// The attempts that have a connection, and those that wait for one.
    connected: u32,
    pub(super) pool_queue: VecDeque<u32>,
    /// The nanoseconds for which ended attempts have held a connection.
    #[encode(skip)]
    pub(super) connection_time: u64,
    /// Counts up for round robin.
    pub(super) turn: u32,
    /// For each shard of a database, the replica that is believed to be its primary, if not the first.
    pub(super) primaries: BTreeMap<u16, u16>,
    /// The instances that are avoided, each with the time of its last health check.
    #[encode(unless_default)]
    pub(super) ejected: BTreeMap<NodeId, SimTime>,
    /// The instances that have not answered the last check of service discovery.
    #[encode(unless_default)]
    pub(super) unanswered: BTreeSet<NodeId>,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
struct OpenCall {
    job: u32,
    /// The edge of its latest attempt. A balancer chooses anew for each.
    edge: u8,
    /// Its position in a fan-out.
    copy: u16,
    last_target: Option<NodeId>,
    /// Its attempts in flight. Only hedging makes a second one.
    attempts: (Option<u32>, Option<u32>),
    hedge: Option<Ticket>,
    retries: u32,
    was_redirected: bool,
    last_backoff: SimDuration,
    /// The tokens that its latest retry cost.
    paid: u32,
    /// Whether an attempt may have taken effect.
    is_uncertain: bool,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
struct Attempt {
    call: u32,
    edge: u8,
    to: NodeId,
    /// With the attempt's own number; `time_left` is set when it is sent.
    request: Request,
    ends: SimTime,
    timeout: Ticket,
    is_connected: bool,
    #[encode(skip)]
    connected_at: SimTime,
    is_retry: bool,
    /// The state of the circuit breaker that let it through.
    generation: u32,
}

impl Calls {
    pub(super) fn new(edges: usize) -> Self {
        Self { edges: vec![Edge::default(); edges], open: BTreeMap::new(), attempts: BTreeMap::new() }
    }

    pub(super) fn open(&self) -> usize {
        self.open.len()
    }

    pub(super) fn edge(&mut self, edge: u8) -> &mut Edge {
        &mut self.edges[usize::from(edge)]
    }
}

impl Instance {
    fn policy<'a>(&self, edge: u8, ctx: &Context<'a>) -> &'a Call {
        &self.settings(ctx.config).calls[usize::from(edge)]
    }

    /// Starts a call for a job. It ends with [`on_called`](Self::on_called), possibly at once.
    pub(super) fn start_call(&mut self, job: u32, edge: u8, copy: u16, ctx: &mut Context<'_>) {
        let id = self.next_serial();
        let hedge = self.policy(edge, ctx).hedge.map(|after| self.agenda.add(after, Task::Hedge(id)));
        let call = OpenCall {
            job,
            edge,
            copy,
            last_target: None,
            attempts: (None, None),
            hedge,
            retries: 0,
            was_redirected: false,
            last_backoff: SimDuration::ZERO,
            paid: 0,
            is_uncertain: false,
        };
        self.calls.open.insert(id, call);
        self.attempt(id, ctx);
    }

    /// Sends a second attempt beside one that is still in flight.
    pub(super) fn hedge(&mut self, id: u32, ctx: &mut Context<'_>) {
        let Some(&OpenCall { attempts: (Some(first), None), .. }) = self.calls.open.get(&id) else { return };
        ctx.note(Note::new(HEDGE, [node(ctx.me), self.calls.attempts[&first].request.trace.into()]));
        self.attempt(id, ctx);
    }

    /// Makes a call's next attempt, unless the deadline or the circuit breaker rules that out.
    pub(super) fn attempt(&mut self, id: u32, ctx: &mut Context<'_>) {
        let Some(mut call) = self.calls.open.get(&id).copied() else { return };
        let (Some(job), now) = (self.jobs.get(call.job).copied(), self.agenda.now()) else { return };
        if job.deadline().is_some_and(|deadline| deadline <= now) {
            self.meter.totals.expired += 1;
            return self.give_up(id, ctx);
        }
        let (edge, to) = self.route(call.edge, call.copy, &job.request, call.last_target, ctx);
        let policy = self.policy(edge, ctx);
        let Some(generation) = self.calls.edge(edge).circuit.admit(policy.breaker, to, now, ctx) else {
            return self.give_up(id, ctx);
        };
        let ends = job.deadline().map_or(now + policy.timeout, |deadline| deadline.min(now + policy.timeout));
        let number = self.next_serial();
        let request = Request {
            attempt: number,
            time_left: job.request.time_left.or(policy.deadline.then_some(policy.timeout)),
            has_key: job.request.has_key || policy.idempotency_key,
            ..job.request
        };
        let timeout = self.agenda.add(ends.since(now), Task::Timeout(number));
        let is_retry = call.retries > 0;
        let attempt = Attempt {
            call: id,
            edge,
            to,
            request,
            ends,
            timeout,
            is_connected: false,
            connected_at: now,
            is_retry,
            generation,
        };
        self.calls.attempts.insert(number, attempt);

        let state = self.calls.edge(edge);
        state.tokens.on_attempt(policy.budget, call.last_target.is_none(), is_retry);
        state.flow.attempt(now);
        state.pool_queue.push_back(number);
        self.meter.totals.attempts += 1;
        self.balancer.on_sent(to, edge, now);
        call.attempts = (Some(number), call.attempts.0);
        (call.edge, call.last_target) = (edge, Some(to));
        self.calls.open.insert(id, call);
        ctx.note(Note::new(
            CALL,
            [node(ctx.me), request.trace.into(), node(to), span_ids(number, job.request.attempt)],
        ));
        self.fill_pool(edge, ctx);
    }

    /// Uses the connections that a change of settings has added.
    pub(super) fn fill_pools(&mut self, ctx: &mut Context<'_>) {
        (0..self.calls.edges.len() as u8).for_each(|edge| self.fill_pool(edge, ctx));
    }

    /// Sends waiting attempts while there are free connections.
    fn fill_pool(&mut self, edge: u8, ctx: &mut Context<'_>) {
        let pool = self.policy(edge, ctx).pool.unwrap_or(u32::MAX);
        while self.calls.edge(edge).connected < pool {
            let Some(number) = self.calls.edge(edge).pool_queue.pop_front() else { return };
            // An attempt that has timed out meanwhile is gone.
            let Some(attempt) = self.calls.attempts.get_mut(&number) else { continue };
            (attempt.is_connected, attempt.connected_at) = (true, self.agenda.now());
            let Attempt { to, request, ends, .. } = *attempt;
            self.calls.edge(edge).connected += 1;
            let request =
                Request { time_left: request.time_left.map(|_| ends.since(self.agenda.now())), ..request };
            match self.target(edge, ctx.config).1.replication {
                Replication::Async => ctx.send(to, Message::Request(request)),
                Replication::Raft => self.ask_cluster::<Raft>(edge, to, &request, ctx),
                Replication::Quorum => self.ask_cluster::<QuorumReplication>(edge, to, &request, ctx),
            }
        }
    }

    /// An attempt has its result, or has timed out if there is none.
    pub(super) fn end_attempt(&mut self, number: u32, result: Option<Status>, ctx: &mut Context<'_>) {
        let rule = match result {
            Some(Status::Done(_)) => CALL_ANSWERED,
            Some(Status::Miss) => CALL_MISSED,
            Some(Status::Refused | Status::Redirect(_)) => CALL_REFUSED,
            Some(Status::Failed) => CALL_FAILED,
            None => CALL_TIMED_OUT,
        };
        let is_failure = matches!(result, None | Some(Status::Refused | Status::Failed));
        let Some(attempt) = self.close_attempt(number, rule, is_failure, ctx) else { return };
        self.follow_primary(attempt.edge, attempt.to, result, ctx.config);
        if result.is_none() && self.policy(attempt.edge, ctx).eject {
            self.calls.edge(attempt.edge).ejected.entry(attempt.to).or_default();
        }
        let Some(call) = self.calls.open.get_mut(&attempt.call) else { return };
        let other = [call.attempts.0, call.attempts.1].into_iter().flatten().find(|other| *other != number);
        call.attempts = (other, None);
        call.is_uncertain |= attempt.is_connected && matches!(result, None | Some(Status::Failed));
        match result {
            Some(status @ (Status::Done(_) | Status::Miss)) => {
                let (paid, budget) = (call.paid, self.policy(attempt.edge, ctx).budget);
                self.calls.edge(attempt.edge).tokens.on_success(budget, paid);
                other.and_then(|other| self.close_attempt(other, CALL_ABANDONED, false, ctx));
                self.end_call(attempt.call, status, ctx);
            }
            _ if other.is_some() => {}
            Some(Status::Redirect(_)) if !call.was_redirected => {
                call.was_redirected = true;
                self.attempt(attempt.call, ctx);
            }
            _ => self.retry(&attempt, result.is_none(), ctx),
        }
    }

    /// Frees everything that an attempt holds. `None` if it has ended before, as for a late reply.
    fn close_attempt(
        &mut self,
        number: u32,
        rule: u16,
        is_failure: bool,
        ctx: &mut Context<'_>,
    ) -> Option<Attempt> {
        let attempt = self.calls.attempts.remove(&number)?;
        let (Attempt { edge, to, .. }, now) = (attempt, self.agenda.now());
        ctx.note(Note::new(rule, [node(ctx.me), attempt.request.trace.into(), node(to), number.into()]));
        self.agenda.cancel(attempt.timeout);
        self.balancer.on_ended(to, edge, now);
        self.move_on(number, ctx.config);
        self.abandon::<Raft>(number, ctx);
        self.abandon::<QuorumReplication>(number, ctx);
        let policy = self.policy(edge, ctx);
        let state = self.calls.edge(edge);
        if attempt.is_connected {
            state.connected -= 1;
            state.connection_time = state.connection_time.saturating_add(now.since(attempt.connected_at).0);
        }
        state.tokens.on_end(policy.budget, attempt.is_retry, is_failure);
        state.circuit.record(policy.breaker, attempt.generation, is_failure, to, now, ctx);
        if is_failure {
            state.flow.fail(now);
        } else {
            state.flow.answer(now);
        }
        self.fill_pool(edge, ctx);
        Some(attempt)
    }

    fn retry(&mut self, failed: &Attempt, timed_out: bool, ctx: &mut Context<'_>) {
        let Some(mut call) = self.calls.open.get(&failed.call).copied() else { return };
        let (policy, trace) = (self.policy(failed.edge, ctx), u64::from(failed.request.trace));
        let deadline = self.jobs.get(call.job).and_then(Job::deadline);
        if call.retries >= policy.retries || deadline.is_some_and(|deadline| deadline <= self.agenda.now()) {
            return self.give_up(failed.call, ctx);
        }
        let Some(paid) = self.calls.edge(failed.edge).tokens.pay_for_retry(policy.budget, timed_out) else {
            ctx.note(Note::new(OUT_OF_BUDGET, [node(ctx.me), trace]));
            return self.give_up(failed.call, ctx);
        };
        let wait = backoff(policy, call.retries, call.last_backoff, &mut ctx.draw(purpose::JITTER));
        (call.retries, call.paid, call.last_backoff, call.was_redirected) =
            (call.retries + 1, paid, wait, false);
        self.calls.open.insert(failed.call, call);
        self.meter.totals.retries += 1;
        ctx.note(Note::new(RETRY, [node(ctx.me), trace, wait.0]));
        if wait == SimDuration::ZERO {
            self.attempt(failed.call, ctx);
        } else {
            self.agenda.add(wait, Task::Retry(failed.call));
        }
    }

    /// Fails a call, unless one of its attempts is still in flight.
    fn give_up(&mut self, id: u32, ctx: &mut Context<'_>) {
        if let Some(&OpenCall { attempts: (None, None), is_uncertain, .. }) = self.calls.open.get(&id) {
            self.end_call(id, if is_uncertain { Status::Failed } else { Status::Refused }, ctx);
        }
    }

    fn end_call(&mut self, id: u32, status: Status, ctx: &mut Context<'_>) {
        let Some(call) = self.calls.open.remove(&id) else { return };
        call.hedge.into_iter().for_each(|ticket| self.agenda.cancel(ticket));
        self.on_called(call.job, call.edge, call.last_target, status, ctx);
    }
}
