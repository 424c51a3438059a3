//! A server: proposer, acceptor and learner in one.

use netsplit_sim::context::ServerContext;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::ballot::Ballot;
use super::disk::Write;
use super::leader::Leadership;
use super::message::Message;
use super::proposer::Campaign;
use super::state_machine::StateMachine;
use super::{MultiPaxos, rules};
use crate::kit::client::{Answer, ClientMessage};

pub(super) type Context<'a> = ServerContext<'a, MultiPaxos>;

/// A server's volatile state.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Server {
    /// The server's role in addition to accepting and learning.
    pub role: Role,
    /// The server that it believes to be the leader.
    pub leader: Option<NodeId>,
    /// The state that results from the chosen entries.
    pub machine: StateMachine,
}

/// A server's role in addition to accepting and learning. A proposer or leader has promised its own ballot,
/// and loses its role once it promises another.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Role {
    /// Only accepts and learns.
    Acceptor,
    /// Collects promises (phase 1).
    Proposer(Campaign),
    /// Proposes the values of entries (phase 2).
    Leader(Leadership),
}

impl protocol::Server<MultiPaxos> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let mut machine = StateMachine::default();
        let disk = ctx.disk();
        (1..=disk.chosen.last_index()).for_each(|index| {
            machine.apply(disk.chosen.get(index).and_then(Option::as_ref));
        });
        if ctx.config.flaws.promise_not_persisted && disk.promised > Ballot::NONE {
            ctx.note(Note::new(rules::FORGET_PROMISE, [node(ctx.me), disk.promised.round.into()]));
            ctx.persist(Write::Promise(Ballot::NONE));
        }
        let server = Self { role: Role::Acceptor, leader: None, machine };
        server.wait_for_leader(ctx);
        server
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Prepare { ballot, known } => self.on_prepare(from, ballot, known, ctx),
            Message::Promise { ballot, known, chosen, accepted } => {
                self.on_promise(from, ballot, (known, &chosen), accepted, ctx);
            }
            Message::Accept { ballot, index, command, chosen } => {
                if self.on_accept(from, ballot, index, command, ctx) {
                    self.learn_up_to(ballot, chosen, ctx);
                }
            }
            Message::Accepted { ballot, index } => self.on_accepted(from, ballot, index, ctx),
            Message::Refused { ballot, promised } => self.on_refused(ballot, promised, ctx),
            Message::Heartbeat { ballot, chosen } => self.on_heartbeat(from, ballot, chosen, ctx),
            Message::Ask(known) => {
                let chosen = ctx.disk().chosen.after(known, super::learner::MOST_TOLD);
                ctx.send(from, Message::Tell(known, chosen));
            }
            Message::Tell(known, chosen) => self.on_told(from, known, &chosen, ctx),
            Message::Client(ClientMessage::Request(serial, operation)) => {
                self.on_request(from, serial, operation, ctx);
            }
            Message::Client(ClientMessage::Reply(..)) => {}
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        match timer {
            timer::ELECTION => self.prepare(ctx),
            _ => self.on_heartbeat_due(ctx),
        }
    }

    /// A server's own promises and acceptances count like any other server's: only once they are on disk.
    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        match self.role {
            Role::Acceptor => {}
            Role::Proposer(_) => self.count_own_promise(ctx),
            Role::Leader(_) => self.count_own_acceptance(ctx),
        }
    }
}

impl Server {
    /// Promises this ballot if it is higher than the current promise. A leader or proposer steps down.
    pub(super) fn adopt(&mut self, ballot: Ballot, ctx: &mut Context<'_>) {
        if ballot <= ctx.disk().promised {
            return;
        }
        ctx.persist(Write::Promise(ballot));
        self.leader = None;
        if !matches!(self.role, Role::Acceptor) {
            if matches!(self.role, Role::Leader(_)) {
                ctx.note(Note::new(rules::STEP_DOWN, [node(ctx.me), ballot.round.into()]));
                ctx.cancel_timer(timer::HEARTBEAT);
            }
            self.role = Role::Acceptor;
            self.wait_for_leader(ctx);
        }
    }

    /// §2.4: a server tries to become leader only after hearing from no leader for a while. The timeout is
    /// randomised each time, so that two proposers do not preempt each other forever.
    pub(super) fn wait_for_leader(&self, ctx: &mut Context<'_>) {
        let (least, most) = (ctx.config.election_timeout_min.0, ctx.config.election_timeout_max.0);
        let after = SimDuration(ctx.draw(0).between(least, most));
        ctx.set_timer(timer::ELECTION, after);
    }

    pub(super) fn answer(client: NodeId, serial: u32, answer: Answer, ctx: &mut Context<'_>) {
        ctx.send(client, Message::Client(ClientMessage::Reply(serial, answer)));
    }
}
