//! A user: one request to the first part of the map, and its outcome. The kernel does the retries.

use std::collections::BTreeMap;

use netsplit_map::Trail;
use netsplit_sim::clock::LocalTime;
use netsplit_sim::context::ClientContext;
use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol::Client;
use netsplit_sim::time::SimTime;

use super::about::{
    USER_FAILED, USER_FRESH_READ_DONE, USER_READ, USER_READ_DONE, USER_REFUSED, USER_TIMED_OUT, USER_WRITE,
    USER_WRITE_DONE, timer,
};
use super::discovery::{HEAD_START, Lookup};
use super::message::{Message, Request, Status};
use super::meter::Flow;
use super::routing::{applies, edge_of_route, is_bound_to_owner, owner, running};
use super::{Services, purpose};

type Context<'a> = ClientContext<'a, Services>;

/// The state of a client, or of one of its users.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct User {
    /// The position of its part in the map.
    pub(super) part: u16,
    pub(super) pending: Option<Pending>,
    /// By edge.
    pub(super) flows: Vec<Flow>,
    /// By part.
    #[encode(unless_default)]
    lookups: BTreeMap<u16, Lookup>,
    /// The pending request and its preferred server, until a live server is known.
    #[encode(unless_default)]
    unsent: Option<(Request, NodeId)>,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) struct Pending {
    trace: u32,
    pub(super) operation: Operation,
    edge: u8,
    sent: i64,
}

/// A clock's reading as a time for a [`Flow`].
pub(super) fn flow_time(reading: LocalTime) -> SimTime {
    SimTime::ZERO + reading.since(LocalTime(0))
}

impl Client<Services> for User {
    fn timeout_timer() -> Option<TimerName> {
        Some(timer::CLIENT_TIMEOUT)
    }

    fn boot(_home: NodeId, ctx: &mut Context<'_>) -> Self {
        let part = ctx.config.part_of(ctx.place());
        Self {
            part,
            pending: None,
            lookups: BTreeMap::new(),
            unsent: None,
            flows: vec![Flow::default(); ctx.config.part(part).calls.len()],
        }
    }

    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut Context<'_>) {
        self.on_routed_request(operation, via, None, ctx);
    }

    /// The map decides where a request goes, so `via` is only followed among the instances that could get it.
    fn on_routed_request(
        &mut self,
        operation: Operation,
        via: Option<NodeId>,
        route: Option<u8>,
        ctx: &mut Context<'_>,
    ) {
        let (config, trace, mut draw) = (ctx.config, ctx.operations(), ctx.draw(purpose::ROUTE));
        let (calls, targets) = (&config.part(self.part).calls, &config.wiring(self.part).targets);
        let edges =
            (0..calls.len()).filter(|edge| applies(&calls[*edge], config.part(targets[*edge]), &operation));
        let edge = match route {
            Some(_) => edge_of_route(config, self.part, &operation, route, &mut draw),
            None => edges.clone().nth(draw.below(edges.count().max(1) as u64) as usize),
        };
        let Some(edge) = edge else {
            ctx.note(Note::new(USER_REFUSED, [trace.into()]));
            return ctx.complete(Outcome::Fail);
        };
        let (call, target) = (&calls[edge], config.part(targets[edge]));
        let time_left = call.deadline.then_some(call.timeout);
        let request = Request {
            attempt: trace,
            trace,
            operation,
            time_left,
            has_key: call.idempotency_key,
            route,
            trail: Trail::default(),
        };
        let instances = &config.wiring(targets[edge]).nodes[..usize::from(running(target))];
        let owner = owner(config, targets[edge], target, &request, call);
        let preferred = match owner {
            Some(owner) => instances[usize::from(owner)],
            None => via
                .filter(|via| instances.contains(via))
                .unwrap_or(instances[draw.below(instances.len() as u64) as usize]),
        };
        let to = if target.is_discovered() && !(owner.is_some() && is_bound_to_owner(target)) {
            self.lookups
                .get(&targets[edge])
                .filter(|lookup| lookup.is_fresh(ctx.now()))
                .and_then(|lookup| lookup.choose(preferred, &mut draw))
        } else {
            Some(preferred)
        };
        self.pending = Some(Pending { trace, operation, edge: edge as u8, sent: ctx.now().0 });
        self.unsent = to.is_none().then_some((request, preferred));
        self.flows[edge].attempt(flow_time(ctx.now()));
        if let Some(to) = to {
            send(to, request, ctx);
        } else {
            self.lookups.insert(targets[edge], Lookup::new(ctx.now()));
            instances.iter().for_each(|id| ctx.send(*id, Message::Probe));
        }
        ctx.set_timer(timer::CLIENT_TIMEOUT, call.timeout);
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        if matches!(message, Message::Alive) {
            return self.on_alive(from, ctx);
        }
        let Message::Reply { attempt, status, .. } = message else { return };
        let Some(pending) = self.pending.take_if(|pending| pending.trace == attempt) else { return };
        ctx.cancel_timer(timer::CLIENT_TIMEOUT);
        let Status::Done(value) = status else {
            let (rule, outcome) = if status == Status::Failed {
                (USER_FAILED, Outcome::Info)
            } else {
                (USER_REFUSED, Outcome::Fail)
            };
            return self.fail(pending, rule, outcome, ctx);
        };
        let rule = if !pending.operation.is_read() {
            USER_WRITE_DONE
        } else if ctx.config.part(self.part).calls[usize::from(pending.edge)].fresh_reads {
            USER_FRESH_READ_DONE
        } else {
            USER_READ_DONE
        };
        self.flows[usize::from(pending.edge)].answer(flow_time(ctx.now()));
        let took = ctx.now().since(LocalTime(pending.sent));
        ctx.note(Note::new(rule, [attempt.into(), pending.operation.key.into(), value_arg(value), took.0]));
        ctx.complete(Outcome::Ok(value));
    }

    fn on_timer(&mut self, name: TimerName, ctx: &mut Context<'_>) {
        if name == timer::HEAD_START {
            self.send_to_live_server(ctx);
        } else if let Some(pending) = self.pending.take() {
            self.unsent = None;
            self.fail(pending, USER_TIMED_OUT, Outcome::Info, ctx);
        }
    }
}

fn send(to: NodeId, request: Request, ctx: &mut Context<'_>) {
    let Request { trace, operation, .. } = request;
    let rule = if operation.is_read() { USER_READ } else { USER_WRITE };
    ctx.note(Note::new(rule, [trace.into(), node(to), operation.key.into(), value_arg(operation.value)]));
    ctx.send(to, Message::Request(request));
}

impl User {
    fn on_alive(&mut self, from: NodeId, ctx: &mut Context<'_>) {
        let part = ctx.config.part_of(from);
        self.lookups.entry(part).and_modify(|lookup| lookup.add(from));
        match self.unsent {
            Some((_, preferred)) if preferred == from => {
                ctx.cancel_timer(timer::HEAD_START);
                self.send_to_live_server(ctx);
            }
            Some(_) => ctx.set_timer(timer::HEAD_START, HEAD_START),
            None => {}
        }
    }

    fn send_to_live_server(&mut self, ctx: &mut Context<'_>) {
        if let Some((request, preferred)) = self.unsent
            && let Some(lookup) = self.lookups.get(&ctx.config.part_of(preferred))
            && let Some(to) = lookup.choose(preferred, &mut ctx.draw(purpose::ROUTE))
        {
            self.unsent = None;
            send(to, request, ctx);
        }
    }

    fn fail(&mut self, pending: Pending, rule: u16, outcome: Outcome, ctx: &mut Context<'_>) {
        self.flows[usize::from(pending.edge)].fail(flow_time(ctx.now()));
        ctx.note(Note::new(rule, [pending.trace.into()]));
        ctx.complete(outcome);
    }
}
