//! The state whose types a protocol defines, and the calls of its handlers. This is compiled once per protocol,
//! so anything that does not need those types belongs in the kernel.

use std::collections::VecDeque;
use std::mem;
use std::rc::Rc;

use super::unshared::unshared;
use crate::conditions::regions::Regions;
use crate::context::{Context, Deployment, Effects, Images, Send};
use crate::encode::{Encode, Encoder};
use crate::footprint::{Footprint, RC_HEADER};
use crate::id::{NodeId, OrderName};
use crate::intervention::CrashKind;
use crate::protocol::{Client, Disk, Protocol, Server};
use crate::setup::Configs;

use super::participants::{Call, ClientInput, Output, Participants, ServerInput};
use super::payload::Envelopes;

/// The memory and disks of all participants. Clones share each participant until it changes.
pub(super) struct ProtocolState<P: Protocol> {
    pub(super) configs: Rc<Configs<P>>,
    pub(super) servers: Vec<Rc<ServerState<P::Server, P::Disk>>>,
    pub(super) clients: Vec<Rc<P::Client>>,
    pub(super) deployment: Rc<Deployment>,
    /// Empty between handlers; stored here to reuse its allocations.
    effects: Effects<P>,
    envelopes: Envelopes<P::Message>,
}

/// A server's memory and its disk.
#[derive(Clone)]
pub(super) struct ServerState<S, D: Disk> {
    /// `None` while crashed.
    pub(super) memory: Option<S>,
    /// The image with all issued writes.
    pub(super) live: D,
    /// The image that a loss of power would leave.
    pub(super) durable: D,
    /// The writes between the two images, in order.
    pub(super) unsynced: VecDeque<D::Write>,
}

impl<S, D: Disk> ServerState<S, D> {
    fn empty() -> Self {
        Self { memory: None, live: D::default(), durable: D::default(), unsynced: VecDeque::new() }
    }

    fn sync(&mut self, writes: u64) {
        for _ in 0..writes {
            self.durable.apply(&self.unsynced.pop_front().expect("every unsynced write is still stored"));
        }
    }
}

impl<P: Protocol> ProtocolState<P> {
    /// Servers with empty disks that have not booted, and no clients.
    pub(super) fn new(configs: Rc<Configs<P>>, servers: u16, regions: Regions) -> Self {
        Self {
            deployment: Rc::new(Deployment { regions, ..Deployment::default() }),
            configs,
            servers: (0..servers).map(|_| Rc::new(ServerState::empty())).collect(),
            clients: Vec::new(),
            effects: Effects::default(),
            envelopes: Envelopes::new(),
        }
    }

    /// Deduplicates equal data across disks.
    pub(super) fn share(&mut self) {
        for at in 0..self.servers.len() {
            let (before, rest) = self.servers.split_at_mut(at);
            // A server that is still shared has not changed since the last call.
            let Some(server) = rest.first_mut().and_then(Rc::get_mut) else { continue };
            if let Some(first) = before.first() {
                server.live.share_with(&first.live);
            }
            server.durable.share_with(&server.live);
        }
    }

    /// Passes the effects of the handler that just ran to the kernel.
    #[inline(always)]
    fn hand_over(&mut self, output: &mut Output) {
        for Send { to, message, after_sync } in self.effects.sends.drain(..) {
            output.sends.push(Send { to, message: self.envelopes.wrap(message), after_sync });
        }
        mem::swap(&mut output.timers, &mut self.effects.timers);
        mem::swap(&mut output.notes, &mut self.effects.notes);
        output.outcome = self.effects.outcome.take();
    }
}

fn context<'a, P: Protocol, D>(
    call: &'a mut Call<'_>,
    configs: &'a Configs<P>,
    deployment: &'a Deployment,
    effects: &'a mut Effects<P>,
    disk: D,
) -> Context<'a, P, D> {
    Context {
        me: call.me,
        config: configs.of(call.place),
        topology: call.topology,
        process: call.process,
        configs,
        now: call.now,
        under_way: call.under_way,
        operations: call.operations,
        seed: call.seed,
        draws: call.draws,
        place: call.place,
        deployment,
        draws_as: call.me,
        effects,
        disk,
    }
}

impl<P: Protocol> Participants for ProtocolState<P> {
    fn run_server(&mut self, server: usize, input: ServerInput, mut call: Call<'_>) {
        if matches!(input, ServerInput::Order(..)) {
            Rc::make_mut(&mut self.deployment).has_had_orders = true;
        } else if matches!(input, ServerInput::Boot) {
            Rc::make_mut(&mut self.deployment).crashed.retain(|id| *id != call.me);
        }
        let ServerState { memory, live, durable, unsynced } = unshared(&mut self.servers[server]);
        let ctx = &mut context(
            &mut call,
            &self.configs,
            &self.deployment,
            &mut self.effects,
            Images { live, durable },
        );
        match (input, memory) {
            (ServerInput::Boot, memory) => *memory = Some(P::Server::boot(ctx)),
            (ServerInput::Message(from, payload), Some(server)) => {
                server.on_message(from, self.envelopes.open(payload), ctx);
            }
            (ServerInput::Timer(timer), Some(server)) => server.on_timer(timer, ctx),
            (ServerInput::Order(subject, order), Some(server)) => server.on_order_about(subject, order, ctx),
            (ServerInput::Durable, Some(server)) => server.on_durable(ctx),
            (_, None) => unreachable!("a crashed server handles nothing"),
        }
        if !self.effects.writes.is_empty() {
            call.output.writes = self.effects.writes.len() as u64;
            unsynced.extend(self.effects.writes.drain(..));
        }
        if !self.effects.given_up.is_empty() {
            mem::swap(&mut call.output.given_up, &mut self.effects.given_up);
        }
        self.hand_over(call.output);
    }

    fn rank_for(&self, server: usize, subject: NodeId, order: OrderName) -> Option<u64> {
        let server = &self.servers[server];
        server.memory.as_ref()?.rank_for(subject, order, &server.live)
    }

    fn held_bytes(&self) -> usize {
        self.servers.iter().filter_map(|server| Some(server.memory.as_ref()?.held_bytes(&server.live))).sum()
    }

    fn boot_client(&mut self, home: NodeId, mut call: Call<'_>) {
        let ctx = &mut context(&mut call, &self.configs, &self.deployment, &mut self.effects, ());
        self.clients.push(Rc::new(P::Client::boot(home, ctx)));
        self.hand_over(call.output);
    }

    fn run_client(&mut self, client: usize, input: ClientInput, mut call: Call<'_>) {
        let client = unshared(&mut self.clients[client]);
        let ctx = &mut context(&mut call, &self.configs, &self.deployment, &mut self.effects, ());
        match input {
            ClientInput::Request(operation, via, route) => {
                client.on_routed_request(operation, via, route, ctx);
            }
            ClientInput::Message(from, payload) => client.on_message(from, self.envelopes.open(payload), ctx),
            ClientInput::Timer(timer) => client.on_timer(timer, ctx),
        }
        self.hand_over(call.output);
    }

    fn sync(&mut self, server: usize, writes: u64) {
        unshared(&mut self.servers[server]).sync(writes);
    }

    fn crash(&mut self, server: usize, kind: CrashKind) {
        let (id, deployment) = (NodeId::server(server as u16), Rc::make_mut(&mut self.deployment));
        deployment.crashed.push(id);
        if kind == CrashKind::LoseDisk {
            deployment.lost_disks.push(id);
            deployment.wiped.extend(deployment.has_had_orders.then_some(id));
        }
        let server = Rc::make_mut(&mut self.servers[server]);
        server.memory = None;
        match kind {
            CrashKind::KeepWritten => server.sync(server.unsynced.len() as u64),
            CrashKind::LoseUnsynced => server.live = server.durable.clone(),
            CrashKind::LoseDisk => *server = ServerState::empty(),
        }
        server.unsynced.clear();
    }

    fn encode_server(&self, server: usize, out: &mut Encoder) {
        let server = &self.servers[server];
        server.memory.encode(out);
        server.live.encode(out);
        server.durable.encode(out);
        server.unsynced.encode(out);
    }

    fn encode_client(&self, client: usize, out: &mut Encoder) {
        self.clients[client].encode(out);
    }
}

impl<P: Protocol> Footprint for ProtocolState<P> {
    /// Unchanged servers count as zero. Among the rest, the first disk is compared with its earlier version, and
    /// the other disks with the first, whose data they share.
    fn heap(&self, other: Option<&Self>) -> usize {
        let mut bytes = size_of_val(self.servers.as_slice());
        for (at, server) in self.servers.iter().enumerate() {
            let before = other.and_then(|other| other.servers.get(at));
            if before.is_some_and(|before| Rc::ptr_eq(before, server)) {
                continue;
            }
            let beside = if at == 0 { before } else { self.servers.first() };
            bytes += RC_HEADER
                + size_of_val(&**server)
                + server.memory.heap(before.map(|before| &before.memory))
                + server.live.heap(beside.map(|beside| &beside.live))
                + server.durable.heap(Some(&server.live))
                + server.unsynced.heap(None);
        }
        bytes + self.clients.heap(other.map(|other| &other.clients))
    }
}

// Implemented by hand because a derive would require `P: Clone`, and the buffers are not copied.
impl<P: Protocol> Clone for ProtocolState<P> {
    fn clone(&self) -> Self {
        Self {
            configs: Rc::clone(&self.configs),
            deployment: Rc::clone(&self.deployment),
            servers: self.servers.clone(),
            clients: self.clients.clone(),
            effects: Effects::default(),
            envelopes: Envelopes::new(),
        }
    }
}
