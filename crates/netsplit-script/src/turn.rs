//! The context that a handler runs in, and the effects that it requests.

use std::rc::Rc;

use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::random::Draw;
use netsplit_sim::time::SimDuration;

use crate::data::Data;

/// The context of one handler call.
#[derive(Clone, Debug)]
pub struct Turn {
    /// The server that runs the handler.
    pub me: NodeId,
    /// The number of servers.
    pub servers: u16,
    /// The number of clients.
    pub clients: u16,
    /// The server's local clock, in milliseconds.
    pub now: i64,
    /// The number of in-flight messages and pending timers across all servers.
    pub under_way: usize,
    /// The handler's source of randomness.
    pub draw: Draw,
}

/// An effect that a handler requests. Messages, timers and sentences are identified by their index in
/// [`Names`](crate::Names).
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Sends a message.
    Send {
        /// The receiver.
        to: NodeId,
        /// The index of the message's name.
        message: u8,
        /// The payload.
        body: Rc<Data>,
    },
    /// Starts or restarts a timer.
    Start {
        /// The index of the timer's name.
        timer: u8,
        /// The duration.
        after: SimDuration,
        /// Whether the timer restarts each time it fires.
        again: bool,
    },
    /// Stops a timer.
    Stop {
        /// The index of the timer's name.
        timer: u8,
    },
    /// Reports what just happened.
    Say {
        /// The index of the sentence.
        sentence: u16,
        /// The values for its placeholders.
        values: [i64; 4],
    },
    /// Responds to a client.
    Reply {
        /// The client.
        client: NodeId,
        /// The number of its request.
        number: u32,
        /// The response.
        answer: Reply,
    },
}

/// A response to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The operation succeeded. Contains the value that was read or is now stored.
    Done(Value),
    /// The operation did not take effect and never will.
    Refused,
    /// Redirects the client to another server.
    Ask(NodeId),
}

/// A client request.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    /// The requesting client.
    pub client: NodeId,
    /// The request number, which stays the same on a retry.
    pub number: u32,
    /// The requested operation.
    pub operation: Operation,
}
