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
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// The random draws that lead to it.
    pub draws: Draws,
}

/// The random draws of one handler call.
#[derive(Clone, Debug, Default)]
pub struct Draws {
    /// How many earlier calls of this server have drawn. With the seed, it determines the values in a run.
    pub index: u64,
    /// In the order in which they were made.
    pub values: Vec<Drawn>,
}

/// One random draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Drawn {
    /// The number of values that it can have.
    pub span: u64,
    /// Counted from zero.
    pub value: u64,
    /// Whether another value that was tried gives another reaction.
    pub matters: bool,
}

/// A draw with at most this many values takes each. A larger one takes both ends, and the value that the seed gives.
pub const SMALL_SPAN: u64 = 10;

/// How the draws so far were explored, from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum DrawCoverage {
    /// There were none, except for the durations of timers.
    #[default]
    Irrelevant,
    /// All were small.
    EveryValue,
    /// Some were large.
    Ends,
    /// A handler has more combinations of draws than are tried.
    Incomplete,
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
    /// The ways in which each server can boot.
    fn boots(&mut self) -> Vec<Vec<Reaction>>;
    /// Runs the properties on one boot of each server.
    fn check_boot(&mut self, boots: &[Observation]) -> Checked;
    /// From now on, draws take only the values that the seed gives.
    fn fix_draws(&mut self);
    /// How draws have been explored.
    fn draw_coverage(&self) -> DrawCoverage;
    /// The timers that run in this state.
    fn timers(&self, state: LocalState) -> &[TimerName];
    /// The number of the name of a message, from the number of its content.
    fn name(&self, content: u32) -> u8;
    /// Runs a handler, and returns each different result of its draws. The first is that of the seed.
    fn react(&mut self, state: LocalState, input: Input) -> Vec<Reaction>;
    /// Runs the properties.
    fn check(&mut self, before: ObserverState, observation: Observation) -> Checked;
    /// An estimate of the memory that the interned values take, which is the same on every machine.
    fn bytes(&self) -> u64;
}
