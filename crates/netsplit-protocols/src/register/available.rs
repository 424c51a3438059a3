//! Available replicas: each responds from its own store, replicates afterwards, and periodically compares its
//! store with the others, so that they converge once they can communicate.

use std::rc::Rc;

use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::{Digest, Encode};
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, int, node};
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::design::Rules;
use super::message::{Answer, Exchange, Message, Request, VersionInfo};
use super::rules;
use super::server::{Context, Server, answer_of, seen_in};
use super::state::{Stamped, State};
use super::types::Stamp;
use crate::version_vector::{Dot, Siblings};

/// Purpose of the only random draw: the time of a server's first comparison, so that the servers are staggered.
const FIRST_COMPARISON_DRAW: u8 = 0;

/// The rules of `ap`.
pub(super) struct Available;

impl Rules for Available {
    fn boot(&self, server: &mut Server, ctx: &mut Context<'_>) {
        server.start_comparing(ctx);
    }

    fn serve(&self, server: &mut Server, request: &Request, ctx: &mut Context<'_>) {
        match ctx.config.needs(&request.operation) {
            1 if request.operation.is_read() => Server::answer_locally(request, ctx),
            needs if request.operation.is_read() => server.query(request, needs, ctx),
            _ => server.take_update(request, ctx),
        }
    }
}

impl Server {
    /// Serves a read from this replica's durable state, regardless of the other replicas.
    pub(super) fn answer_locally(request: &Request, ctx: &mut Context<'_>) {
        let key = request.operation.key;
        let state = ctx.durable().state(key, ctx.config.kind);
        let (client, shown) = (node(request.id.client), u64::from(key));
        let (rule, what) = match (&state, answer_of(&state)) {
            (State::Counter(counter), _) => (rules::ANSWER_LOCALLY_COUNT, int(counter.total())),
            (_, Answer::Done(value)) => (rules::ANSWER_LOCALLY, value_arg(value)),
            _ => (rules::ANSWER_LOCALLY_MANY, state.numbers().len() as u64),
        };
        ctx.note(Note::new(rule, [node(ctx.me), client, shown, what]));
        Self::reply(request.id, answer_of(&state), seen_in(&state), ctx);
    }

    /// Accepts an update immediately and sends it to the other replicas. The client gets a response as soon
    /// as this replica, or the number of replicas it requested, has stored the update.
    pub(super) fn take_update(&mut self, request: &Request, ctx: &mut Context<'_>) {
        let operation = request.operation;
        let own = ctx.disk().state(operation.key, ctx.config.kind);
        let (state, seen) = updated(&own, request, ctx);
        ctx.note(take_note(request, &state, &own, ctx));
        if state != own {
            Self::replace(operation.key, &own, state.clone(), ctx);
        }
        if ctx.config.needs(&operation) > 1 {
            return self.store_at_more(request, state, seen, ctx);
        }
        for peer in ctx.peers() {
            ctx.send_after_sync(peer, Message::Replicate(operation.key, state.clone()));
        }
        Self::reply(request.id, Answer::Done(operation.value), seen, ctx);
    }

    pub(super) fn on_replicate(from: NodeId, key: u32, state: &State, ctx: &mut Context<'_>) {
        Self::join_in(from, key, state, false, ctx);
    }

    /// Joins another replica's state into this one's. `late` is set if the state comes from a comparison, in
    /// which case a note reports any older value that is discarded.
    pub(super) fn join_in(from: NodeId, key: u32, told: &State, late: bool, ctx: &mut Context<'_>) {
        let own = ctx.disk().state(key, ctx.config.kind);
        if own == *told {
            return ctx.note(Note::new(rules::NO_NEWS, [node(ctx.me), node(from), u64::from(key)]));
        }
        let joined = match (&own, told) {
            (State::Counter(own), State::Counter(told)) if ctx.config.flaws.merge_by_sum => {
                ctx.note(Note::new(rules::ADD_COUNTS, [node(ctx.me), node(from)]));
                State::Counter(Rc::new(own.sum(told)))
            }
            _ => own.join(told),
        };
        ctx.note(join_note([ctx.me, from], key, [&own, told, &joined], late));
        if joined != own {
            Self::replace(key, &own, joined, ctx);
        }
    }

    /// Starts anti-entropy at a random time.
    pub(super) fn start_comparing(&mut self, ctx: &mut Context<'_>) {
        let interval = ctx.config.anti_entropy_interval.0;
        let first = ctx.draw(FIRST_COMPARISON_DRAW).between(interval / 2, interval);
        ctx.set_timer(timer::ANTI_ENTROPY, SimDuration(first));
    }

    /// Compares the digest of this store with that of the next replica in turn.
    pub(super) fn compare_with_next(&mut self, ctx: &mut Context<'_>) {
        ctx.set_timer(timer::ANTI_ENTROPY, ctx.config.anti_entropy_interval);
        let others = u32::from(ctx.topology.servers) - 1;
        let Some(turn) = self.comparisons.checked_rem(others) else { return };
        self.comparisons = self.comparisons.wrapping_add(1);
        let index = (u32::from(ctx.me.index()) + 1 + turn) % (others + 1);
        let peer = NodeId::server(index as u16);
        ctx.note(Note::new(rules::COMPARE, [node(ctx.me), node(peer)]));
        ctx.send(peer, Message::Compare(ctx.durable().store.digest()));
    }

    pub(super) fn on_compare(from: NodeId, digest: Digest, ctx: &mut Context<'_>) {
        let store = Rc::clone(&ctx.durable().store);
        if store.digest() == digest {
            return ctx.note(Note::new(rules::SAME_STORE, [node(ctx.me), node(from)]));
        }
        ctx.note(Note::new(rules::DIFFERING_STORE, [node(ctx.me), node(from)]));
        ctx.send(from, Message::Exchange(Exchange { store, wants_reply: true }));
    }

    /// Joins another replica's whole store, and replies with this store if the other lacks anything.
    pub(super) fn on_exchange(from: NodeId, exchange: &Exchange, ctx: &mut Context<'_>) {
        for (key, state) in exchange.store.iter() {
            Self::join_in(from, *key, state, true, ctx);
        }
        if exchange.wants_reply && ctx.disk().store != exchange.store {
            let store = Rc::clone(&ctx.disk().store);
            ctx.send_after_sync(from, Message::Exchange(Exchange { store, wants_reply: false }));
        }
    }
}

/// The replica's state after an update, and the versions that the client has then seen.
fn updated(own: &State, request: &Request, ctx: &Context<'_>) -> (State, VersionInfo) {
    let Operation { function, value, .. } = request.operation;
    let number = number_in(value);
    match own {
        State::Stamped(_) => (own.join(&State::Stamped(stamped(own, value, ctx))), VersionInfo::Nothing),
        State::Siblings(siblings) => written(siblings, number, request, ctx.me),
        State::Counter(counter) => {
            (State::Counter(Rc::new(counter.add(ctx.me, number))), VersionInfo::Nothing)
        }
        State::Set(set) if function == Function::Remove => {
            (State::Set(Rc::new(set.remove(number))), VersionInfo::Nothing)
        }
        State::Set(set) => (State::Set(Rc::new(set.add(ctx.me, number))), VersionInfo::Nothing),
        State::Tagged(_) | State::Numbered(_) => unreachable!("available replicas keep no such state"),
    }
}

/// The number to write, add or remove. Documents always specify a number.
fn number_in(value: Value) -> i64 {
    match value {
        Value::Number(number) => number,
        Value::Absent => 0,
    }
}

/// Timestamps a write with the clock of the server that accepts it. Two writes on one server never have the
/// same timestamp.
fn stamped(own: &State, value: Value, ctx: &Context<'_>) -> Stamped {
    let now = Stamp { time: ctx.now(), node: ctx.me };
    let stamp = match own {
        State::Stamped(Stamped { stamp: Some(last), .. }) if *last == now => {
            let mut next = now;
            next.time.0 = next.time.0.saturating_add(1);
            next
        }
        _ => now,
    };
    Stamped { stamp: Some(stamp), value }
}

/// A write replaces the versions that its client has seen and becomes a sibling of all others. The client's
/// context includes its own write only if that has no siblings: a vector that covers the write would claim
/// that the client had seen them too.
fn written(siblings: &Siblings<i64>, number: i64, request: &Request, me: NodeId) -> (State, VersionInfo) {
    let actor = Dot::new(me, 0).actor;
    let latest = siblings.context().counter(actor).max(request.context.counter(actor));
    let written = siblings.write(&request.context, Dot::new(me, latest + 1), number);
    let seen = if written.versions().len() == 1 {
        VersionInfo::Context(written.context())
    } else {
        VersionInfo::Nothing
    };
    (State::Siblings(written), seen)
}

fn take_note(request: &Request, state: &State, own: &State, ctx: &Context<'_>) -> Note {
    let Operation { function, key, value, .. } = request.operation;
    let (me, client) = (node(ctx.me), node(request.id.client));
    match (function, state) {
        (_, State::Stamped(_)) if state == own => {
            Note::new(rules::DROP_OLDER_OWN, [me, client, value_arg(value), u64::from(key)])
        }
        (_, State::Siblings(siblings)) if siblings.versions().len() > 1 => {
            let count = siblings.versions().len() as u64;
            Note::new(rules::KEEP_SIBLINGS, [me, count, u64::from(key)])
        }
        (Function::Add, _) => Note::new(rules::TAKE_ADD, [me, int(number_in(value)), key.into(), client]),
        (Function::Remove, _) => {
            Note::new(rules::TAKE_REMOVE, [me, int(number_in(value)), key.into(), client])
        }
        _ => Note::new(rules::TAKE_LOCALLY, [me, client, u64::from(key), value_arg(value)]),
    }
}

/// The note for `me` joining its own state with the state it received.
fn join_note([me, from]: [NodeId; 2], key: u32, [own, told, joined]: [&State; 3], late: bool) -> Note {
    let (me, from, key) = (node(me), node(from), u64::from(key));
    match (own, told, joined) {
        (State::Stamped(own), State::Stamped(told), _) => {
            let (kept, dropped) = if own.stamp >= told.stamp { (own, told) } else { (told, own) };
            if dropped.stamp.is_some() && (late || kept.stamp == own.stamp) {
                Note::new(rules::LAST_WRITER_WINS, [me, from, key, value_arg(dropped.value)])
            } else {
                Note::new(rules::TAKE_OVER, [me, from, key, value_arg(kept.value)])
            }
        }
        (_, _, State::Siblings(siblings)) if siblings.versions().len() > 1 => {
            Note::new(rules::KEEP_SIBLINGS, [me, siblings.versions().len() as u64, key])
        }
        (_, _, State::Counter(counter)) => {
            Note::new(rules::JOIN_COUNTER, [me, from, key, int(counter.total())])
        }
        (_, _, State::Set(set)) => Note::new(rules::JOIN_SET, [me, from, key, set.elements().len() as u64]),
        _ => {
            let value = joined.numbers().first().copied().map_or(Value::Absent, Value::Number);
            Note::new(rules::TAKE_OVER, [me, from, key, value_arg(value)])
        }
    }
}
