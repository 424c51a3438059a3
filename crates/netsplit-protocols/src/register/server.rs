//! A server: its volatile state, and the dispatch of each event to its rule.

use netsplit_sim::footprint::Footprint;
use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::context::ServerContext;
use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::history::Function;
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::Register;
use super::about::timer;
use super::coordination::Coordination;
use super::disk::Write;
use super::message::{Answer, ClientReply, Message, Refusal, Request, VersionInfo};
use super::primary_backup::ReplicaRole;
use super::rules;
use super::state::{Reading, State};
use super::types::{OpId, Place};
use crate::kit;

/// The context passed to a server's handlers.
pub(super) type Context<'a> = ServerContext<'a, Register>;

/// A server's volatile state, which is lost in a crash.
#[derive(Clone, Debug, Footprint)]
pub struct Server {
    /// The operations that this server is coordinating for clients, in order of arrival.
    pub(super) coordinations: VecDeque<Coordination>,
    /// Number of store comparisons so far, used to rotate through the peers.
    pub(super) comparisons: u32,
    /// This server's role. Used only in the design with a primary.
    pub(super) replica_role: Option<ReplicaRole>,
    /// Peers that may have missed writes, each with its last known write. On a backup, these are the peers
    /// that reported this since a primary was last heard from. On a primary, they are the peers still to be
    /// brought up to date.
    pub(super) behind: BTreeMap<NodeId, Place>,
}

impl Encode for Server {
    fn encode(&self, out: &mut Encoder) {
        self.coordinations.encode(out);
        self.comparisons.encode(out);
        self.replica_role.encode(out);
        // Encoded last and only if non-empty, so that digests are unaffected in runs where no server was ever behind.
        if !self.behind.is_empty() {
            self.behind.encode(out);
        }
    }
}

impl protocol::Server<Register> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        ctx.note(Note::new(rules::START, [node(ctx.me), ctx.disk().store.len() as u64]));
        let mut server = Self {
            coordinations: VecDeque::new(),
            comparisons: 0,
            replica_role: None,
            behind: BTreeMap::new(),
        };
        ctx.config.design.rules().boot(&mut server, ctx);
        server
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        let rules = ctx.config.design.rules();
        match message {
            Message::Query(id, key) => Self::on_query(from, id, key, ctx),
            Message::QueryReply(id, state) => self.on_query_reply(from, id, &state, ctx),
            Message::Store(id, key, state) => rules.on_store(from, id, key, &state, ctx),
            Message::StoreReply(id) => rules.on_store_reply(self, from, id, ctx),
            Message::Replicate(key, state) => Self::on_replicate(from, key, &state, ctx),
            Message::Compare(digest) => Self::on_compare(from, digest, ctx),
            Message::Exchange(exchange) => Self::on_exchange(from, &exchange, ctx),
            Message::Heartbeat(view, members) => self.on_heartbeat(from, view, members, ctx),
            Message::HeartbeatReply(view) => self.on_heartbeat_reply(from, view, ctx),
            Message::Transfer(view, all) => self.on_transfer(from, view, all, ctx),
            Message::TransferReply(view) => self.on_transfer_reply(from, view, ctx),
            Message::Forward(request) => self.on_forward(from, request, ctx),
            Message::ClientRequest(request) => self.on_request(request, ctx),
            Message::Behind(view, last) => self.on_behind(from, view, last, ctx),
            // Servers never send client requests.
            Message::ClientReply(_) => {}
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::RETRY => ctx.config.design.rules().on_silence(self, ctx),
            timer::ANTI_ENTROPY => self.compare_with_next(ctx),
            timer::HEARTBEAT => self.send_heartbeats(ctx),
            timer::FAILOVER => self.on_primary_silent(ctx),
            _ => unreachable!("a server sets no timer {timer:?}"),
        }
    }

    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        ctx.config.design.rules().on_durable(self, ctx);
    }
}

impl Server {
    /// Handles a client request. Rejects operations that the key does not support, and passes the rest to the design.
    fn on_request(&mut self, request: Request, ctx: &mut Context<'_>) {
        if ctx.config.kind.supports(request.operation.function) {
            ctx.config.design.rules().on_request(self, request, ctx);
        } else {
            Self::refuse_unsupported(&request, ctx);
        }
    }

    fn refuse_unsupported(request: &Request, ctx: &mut Context<'_>) {
        let rule = match request.operation.function {
            Function::Cas => rules::REFUSE_CAS,
            _ => rules::REFUSE_UNSUPPORTED,
        };
        let client = request.id.client;
        ctx.note(Note::new(rule, [node(ctx.me), node(client), u64::from(request.operation.key)]));
        Self::reply(request.id, Answer::Refused(Refusal::NotSupported), VersionInfo::Nothing, ctx);
    }

    /// Responds once all earlier writes are durable: a crash must not undo anything that was reported to a client.
    pub(super) fn reply(id: OpId, answer: Answer, seen: VersionInfo, ctx: &mut Context<'_>) {
        ctx.send_after_sync(id.client, Message::ClientReply(ClientReply { id, answer, seen }));
    }

    /// Joins this state into the stored one, unless that already covers it.
    pub(super) fn put(key: u32, state: &State, ctx: &mut Context<'_>) {
        let own = ctx.disk().state(key, ctx.config.kind);
        if !own.covers(state) {
            Self::replace(key, &own, own.join(state), ctx);
        }
    }

    /// Stores a state in the place of the one that this replica has.
    pub(super) fn replace(key: u32, own: &State, new: State, ctx: &mut Context<'_>) {
        if ctx.config.kind.supports(Function::Write) {
            kit::report_change(key, [&own.numbers(), &new.numbers()], ctx);
        }
        ctx.persist(Write::Put(key, new));
    }
}

/// The response to a read of this state.
pub(super) fn answer_of(state: &State) -> Answer {
    match state.reading() {
        Reading::One(value) => Answer::Done(value),
        Reading::Many(numbers) => Answer::Many(numbers),
    }
}

/// The versions that a reader of this state has seen.
pub(super) fn seen_in(state: &State) -> VersionInfo {
    match state {
        State::Tagged(tagged) => VersionInfo::Tag(tagged.tag),
        State::Siblings(siblings) => VersionInfo::Context(siblings.context()),
        State::Stamped(_) | State::Counter(_) | State::Set(_) | State::Numbered(_) => VersionInfo::Nothing,
    }
}
