//! The moves that are possible in a state, and where each leads.

use std::rc::Rc;

use netsplit_checkers::evidence::Answers;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_sim::history::Operation;
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::transitions::{Checked, Input, ObserverState, Output, Reaction, Transitions};
use rustc_hash::FxHashMap;

use super::bounds::Bounds;
use super::cache::Cache;
use super::clients::Clients;
use super::stale::Stale;
use super::state::{Interner, State};
use crate::find::steps::untimed::variants;

#[derive(Clone, Copy)]
pub(super) enum Move {
    Deliver { message: u32, leaves_copy: bool },
    Request { client: NodeId, server: NodeId, operation: Operation, leaves_copy: bool },
    Fire(NodeId, TimerName),
    Restart(NodeId),
}

/// The result of a move.
pub(super) struct Successor {
    pub(super) step: Move,
    pub(super) state: State,
    pub(super) server: NodeId,
    pub(super) input: Input,
    pub(super) reaction: Rc<Reaction>,
    pub(super) is_violation: bool,
}

pub(super) struct System {
    pub(super) cache: Cache,
    pub(super) stale: Stale,
    /// Whether it leaves out stale messages, moves without effect, and a history that nobody checks.
    pub(super) reduces: bool,
    operations: Vec<Operation>,
    claim: Option<Consistency>,
    /// Each message with its recipient.
    messages: Interner<(NodeId, Input)>,
    clients: Interner<Clients>,
    /// Whether each state of the clients violates the claim.
    verdicts: FxHashMap<u32, bool>,
    /// Whether a property or the checker of the history has given up.
    pub(super) is_undecided: bool,
    /// The operations of the histories that have been checked.
    pub(super) answers: Answers,
}

impl System {
    pub(super) fn new(
        protocol: Box<dyn Transitions>,
        operations: Vec<Operation>,
        claim: Option<Consistency>,
    ) -> Self {
        Self {
            cache: Cache::new(protocol),
            stale: Stale::default(),
            reduces: true,
            operations,
            claim,
            messages: Interner::new(),
            clients: Interner::new(),
            verdicts: FxHashMap::default(),
            is_undecided: false,
            answers: Answers::default(),
        }
    }

    pub(super) fn bytes(&self) -> u64 {
        self.cache.bytes()
            + self.stale.bytes()
            + 200 * self.messages.len() as u64
            + 800 * self.clients.len() as u64
    }

    pub(super) fn clear_caches(&mut self) {
        self.cache.clear();
        self.verdicts.clear();
    }

    /// The first state with this number; `None` if it is a violation.
    pub(super) fn boot(&mut self, left: Bounds, number: u64) -> Option<State> {
        let (boots, checked) = self.cache.boot(number);
        let (observer, clients) = (self.observer_after(checked)?, self.clients.intern(Clients::default()));
        let servers = boots.iter().map(|boot| boot.state).collect();
        let mut state = State { left, observer, clients, servers, network: Vec::new() };
        (0..).zip(&boots).for_each(|(index, boot)| self.route(NodeId::server(index), boot, &mut state));
        self.discard_stale(None, &mut state);
        Some(state)
    }

    fn moves(&self, state: &State) -> Vec<Move> {
        let copies: &[bool] = if state.left.duplicates > 0 { &[false, true] } else { &[false] };
        let mut moves = Vec::with_capacity(32);
        for equal in state.network.chunk_by(u32::eq) {
            // A message that a server sends to itself crosses no network.
            let is_own = matches!(self.messages[equal[0]], (to, Input::Message(from, _)) if from == to);
            let copies = if is_own { &copies[..1] } else { copies };
            moves.extend(copies.iter().map(|&leaves_copy| Move::Deliver { message: equal[0], leaves_copy }));
        }
        let number = self.clients[state.clients].requests() as i64 + 1;
        let operations = self.operations.iter().filter(|_| state.left.requests > 0);
        let operations = Vec::from_iter(operations.flat_map(|operation| variants(*operation, number)));
        for (server, local) in (0..).map(NodeId::server).zip(&state.servers) {
            for &operation in &operations {
                for client in self.clients[state.clients].idle() {
                    moves.extend(copies.iter().map(|&leaves_copy| Move::Request {
                        client,
                        server,
                        operation,
                        leaves_copy,
                    }));
                }
            }
            if state.left.timers > 0 {
                moves.extend(
                    self.cache.protocol.timers(*local).iter().map(|timer| Move::Fire(server, *timer)),
                );
            }
            moves.extend((state.left.restarts > 0).then_some(Move::Restart(server)));
        }
        moves
    }

    /// What can follow a state: each move, with each result of its draws.
    pub(super) fn successors(&mut self, before: &State) -> Vec<Successor> {
        let mut successors = Vec::with_capacity(32);
        for step in self.moves(before) {
            let mut state = before.clone();
            let (server, input) = self.start(step, &mut state);
            let reactions = Rc::clone(self.cache.react(state.servers[usize::from(server.index())], input));
            for (reaction, state) in
                reactions.iter().cloned().zip(std::iter::repeat_n(state, reactions.len()))
            {
                successors.extend(
                    self.finish(
                        before,
                        Successor { step, state, server, input, reaction, is_violation: false },
                    ),
                );
            }
        }
        successors
    }

    /// Applies the reaction. `None` if the move only uses something up. No message has to arrive and no bound has to be
    /// reached, so whatever can happen after such a move can also happen without it.
    fn finish(&mut self, before: &State, started: Successor) -> Option<Successor> {
        let Successor { step, mut state, server, input, reaction, .. } = started;
        let local = &mut state.servers[usize::from(server.index())];
        let checked = self.cache.check(before.observer, reaction.observation);
        let observer = self.observer_after(checked);
        if self.reduces
            && *local == reaction.state
            && reaction.outputs.is_empty()
            && observer == Some(before.observer)
            && state.clients == before.clients
        {
            return None;
        }
        (*local, state.observer) = (reaction.state, observer.unwrap_or(before.observer));
        self.route(server, &reaction, &mut state);
        let is_violation =
            observer.is_none() || state.clients != before.clients && self.is_inconsistent(state.clients);
        if !is_violation {
            self.discard_stale(Some(before), &mut state);
        }
        Some(Successor { step, state, server, input, reaction, is_violation })
    }

    fn discard_stale(&mut self, before: Option<&State>, state: &mut State) {
        if !self.reduces {
            return;
        }
        let Self { stale, cache, messages, .. } = self;
        for (index, &local) in state.servers.iter().enumerate() {
            let earlier = before.map(|it| (it.servers[index], it.observer));
            if earlier != Some((local, state.observer)) {
                stale.add_observer(cache, local, state.observer);
                stale.add_successor(cache, earlier.map_or(local, |(it, _)| it), local);
            }
        }
        state.network.retain(|message| {
            let (to, input) = messages[*message];
            let index = usize::from(to.index());
            let is_as_before = before
                .is_some_and(|it| it.servers[index] == state.servers[index] && it.network.contains(message));
            is_as_before || !stale.discards(cache, state.servers[index], input)
        });
    }

    /// Takes what the move uses up, and returns the server with its input.
    fn start(&mut self, step: Move, state: &mut State) -> (NodeId, Input) {
        match step {
            Move::Deliver { message, leaves_copy } => {
                if leaves_copy {
                    state.left.duplicates -= 1;
                } else {
                    state.network.remove(state.network.partition_point(|other| *other < message));
                }
                self.messages[message]
            }
            Move::Request { client, server, operation, leaves_copy } => {
                let mut clients = self.clients[state.clients].clone();
                let serial = clients.request(client, operation);
                (state.clients, state.left.requests) =
                    (self.clients.intern(clients), state.left.requests - 1);
                let message = self.send(server, Input::Request(client, serial, operation), state);
                self.start(Move::Deliver { message, leaves_copy }, state)
            }
            Move::Fire(server, timer) => {
                state.left.timers -= 1;
                (server, Input::Timer(timer))
            }
            Move::Restart(server) => {
                state.left.restarts -= 1;
                (server, Input::Restart)
            }
        }
    }

    fn send(&mut self, to: NodeId, input: Input, state: &mut State) -> u32 {
        let message = self.messages.intern((to, input));
        state.network.insert(state.network.partition_point(|other| *other < message), message);
        message
    }

    fn route(&mut self, from: NodeId, reaction: &Reaction, state: &mut State) {
        for &(to, ref output) in &reaction.outputs {
            match *output {
                Output::Message(content) => {
                    self.send(to, Input::Message(from, content), state);
                }
                Output::Redirect(serial, server) => {
                    if let Some((_, operation)) = self.clients[state.clients].open(to, serial) {
                        self.send(server, Input::Request(to, serial, operation), state);
                    }
                }
                Output::Answer(serial, ref outcome) => {
                    if let Some((position, _)) = self.clients[state.clients].open(to, serial) {
                        let mut clients = self.clients[state.clients].clone();
                        clients.answer(position, outcome.clone());
                        if self.reduces && self.claim.is_none() {
                            clients.forget_history(state.left.requests > 0);
                        }
                        state.clients = self.clients.intern(clients);
                    }
                }
            }
        }
    }

    fn observer_after(&mut self, checked: Checked) -> Option<ObserverState> {
        self.is_undecided |= matches!(checked, Checked::Undecided(_));
        match checked {
            Checked::Holds(state) | Checked::Undecided(state) => Some(state),
            Checked::Violated => None,
        }
    }

    fn is_inconsistent(&mut self, clients: u32) -> bool {
        let Some(claim) = self.claim else { return false };
        *self.verdicts.entry(clients).or_insert_with(|| {
            let (verdict, answers) = self.clients[clients].verdict(claim);
            self.answers.merge(answers);
            self.is_undecided |= matches!(verdict, Verdict::Unknown(_));
            matches!(verdict, Verdict::Violation(_))
        })
    }
}
