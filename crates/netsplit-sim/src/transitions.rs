//! A protocol as a transition system without time, for a search of all its schedules.
//!
//! States and messages are interned: equal values have equal numbers. Both methods that run the protocol's code
//! depend only on their arguments, so a caller can cache them.

use crate::history::{Operation, Outcome};
use crate::id::{NodeId, TimerName};

/// The memory, disk, timers and draws of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalState(pub u32);

/// What the properties can see of a server and of the step that it has taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observation(pub u32);

/// The memory of the properties, and what they last saw of each server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ObserverState(pub u32);

/// What a server reacts to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Input {
    /// A message from this server, by the number of its content.
    Message(NodeId, u32),
    /// The request of this client with this serial number.
    Request(NodeId, u32, Operation),
    /// A running timer fires.
    Timer(TimerName),
    /// The server crashes, and starts again from its disk.
    Restart,
}

/// What a server sends.
#[derive(Clone, Debug)]
pub enum Output {
    /// A message for a server, by the number of its content.
    Message(u32),
    /// The outcome of the request with this serial number.
    Answer(u32, Outcome),
    /// The client is to send that request to another server.
    Redirect(u32, NodeId),
}

/// The result of one input.
#[derive(Clone, Debug)]
pub struct Reaction {
    /// The server's state afterwards.
    pub state: LocalState,
    /// What it sent and to whom, in order.
    pub outputs: Vec<(NodeId, Output)>,
    /// What the properties see of this.
    pub observation: Observation,
}

/// What the properties say about a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checked {
    /// All of them hold.
    Holds(ObserverState),
    /// None is violated, but one gave up.
    Undecided(ObserverState),
    /// One is violated, or code has failed with an error.
    Violated,
}

/// The servers and the safety properties of one scenario.
pub trait Transitions {
    /// Boots every server.
    fn boot(&mut self) -> (Vec<Reaction>, Checked);
    /// The timers that run in this state.
    fn timers(&self, state: LocalState) -> &[TimerName];
    /// The number of the name of a message, from the number of its content.
    fn name(&self, content: u32) -> u8;
    /// Runs a handler.
    fn react(&mut self, state: LocalState, input: Input) -> Reaction;
    /// Runs the properties.
    fn check(&mut self, before: ObserverState, observation: Observation) -> Checked;
    /// An estimate of the memory that the interned values take, which is the same on every machine.
    fn bytes(&self) -> u64;
}
