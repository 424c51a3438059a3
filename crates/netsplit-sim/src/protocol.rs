//! The kernel's interface to protocols: sans-IO state machines that record effects.
//!
//! A protocol consists of five types and their handlers. A handler receives an event and a
//! [`Context`](crate::context::Context); it updates its own state and *records* the effects that it wants. It
//! never blocks, reads only its local clock, and draws randomness only by key. Servers and clients are
//! `Clone` so that a run can go back in time, which is why nothing here is `async`. They report their
//! [`Footprint`] so that the retained snapshots can have a memory budget.

use crate::context::{ClientContext, ServerContext};
use crate::encode::Encode;
use crate::footprint::Footprint;
use crate::history::Operation;
use crate::id::{NodeId, OrderName, TamperName, TimerName};

/// A distributed protocol.
pub trait Protocol: Sized + 'static {
    /// Its parameters, constant during a run; see [`Configs`](crate::setup::Configs).
    type Config: 'static;
    /// The messages that servers and clients exchange.
    type Message: Message;
    /// A server's persistent state.
    type Disk: Disk;
    /// A server's in-memory state, lost in every crash.
    type Server: Server<Self>;
    /// A client's state machine: redirects, retries, sessions.
    type Client: Client<Self>;
}

/// A message of a protocol.
pub trait Message: Clone + Encode + Footprint + 'static {
    /// Bytes on the wire, for bandwidth and cost.
    fn wire_size(&self) -> u32;
    /// The index of this message's kind in the protocol's description.
    fn kind(&self) -> u8;
    /// Tampers with the message in flight, as its protocol [describes](crate::describe::About::tampers).
    /// Returns whether there was anything to change. The receiver cannot detect the change.
    fn tamper(&mut self, _how: TamperName) -> bool {
        false
    }
}

/// The persistent state of a server. `Default` is an empty disk.
pub trait Disk: Clone + Default + Encode + Footprint + 'static {
    /// A single write, small enough to be applied atomically.
    type Write: Clone + Encode + Footprint + 'static;
    /// Performs the write.
    fn apply(&mut self, write: &Self::Write);
    /// Optionally shares storage with the other disk where their contents are equal. Called periodically,
    /// since replicas tend to be equal.
    fn share_with(&mut self, _other: &Self) {}
}

/// The volatile state of a server, and its handlers.
pub trait Server<P: Protocol>: Clone + Encode + Footprint + 'static {
    /// Starts from the disk's contents, at the start of the run and after every crash.
    fn boot(ctx: &mut ServerContext<'_, P>) -> Self;
    /// Handles a message.
    fn on_message(&mut self, from: NodeId, message: P::Message, ctx: &mut ServerContext<'_, P>);
    /// Handles the expiry of a timer that this server set.
    fn on_timer(&mut self, timer: TimerName, ctx: &mut ServerContext<'_, P>);
    /// Handles an operator's order, one of those that the protocol [describes](crate::describe::About::orders).
    fn on_order(&mut self, _order: OrderName, _ctx: &mut ServerContext<'_, P>) {}
    /// How suitable this server is to carry out an order about `subject`. The running server with the highest
    /// rank gets it; if none has a rank, the server that the order names does.
    fn rank_for(&self, _subject: NodeId, _order: OrderName, _disk: &P::Disk) -> Option<u64> {
        None
    }
    /// Handles an order about the server `subject`, which may be down.
    fn on_order_about(&mut self, _subject: NodeId, order: OrderName, ctx: &mut ServerContext<'_, P>) {
        self.on_order(order, ctx);
    }
    /// A quick estimate of the memory for its unfinished work. It must be the same on every platform.
    fn held_bytes(&self, _disk: &P::Disk) -> usize {
        0
    }
    /// The disk reports that some writes are durable; see
    /// [`ServerContext::durable`](crate::context::Context::durable).
    fn on_durable(&mut self, _ctx: &mut ServerContext<'_, P>) {}
}

/// The state of a client, and its handlers.
pub trait Client<P: Protocol>: Clone + Encode + Footprint + 'static {
    /// The timer whose expiry makes the client give up on an operation. Declaring it enables a [per-client
    /// timeout](crate::conditions::retries::RetryPolicy::timeout).
    fn timeout_timer() -> Option<TimerName> {
        None
    }
    /// Starts the client. `home` is the server to contact first.
    fn boot(home: NodeId, ctx: &mut ClientContext<'_, P>) -> Self;
    /// Handles an operation from the workload or the user, to be sent to the server `via` if one is given.
    /// The client has no other operation in flight. The operation ends with a call to
    /// [`complete`](crate::context::Context::complete).
    fn on_request(&mut self, operation: Operation, via: Option<NodeId>, ctx: &mut ClientContext<'_, P>);
    /// The same, with the operation's route if the system has routes.
    fn on_routed_request(
        &mut self,
        operation: Operation,
        via: Option<NodeId>,
        _route: Option<u8>,
        ctx: &mut ClientContext<'_, P>,
    ) {
        self.on_request(operation, via, ctx);
    }
    /// Handles a message.
    fn on_message(&mut self, from: NodeId, message: P::Message, ctx: &mut ClientContext<'_, P>);
    /// Handles the expiry of a timer that this client set.
    fn on_timer(&mut self, timer: TimerName, ctx: &mut ClientContext<'_, P>);
}
