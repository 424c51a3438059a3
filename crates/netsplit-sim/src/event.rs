//! The record of what happened: one row per event or intervention, each with its cause.

use crate::copies::GivenUp;
use crate::history::{Deferred, Operation, Outcome};
use crate::id::{MessageId, NodeId, ProcessId, Step, TimerName};
use crate::intervention::NoEffect;
use crate::note::Note;
use crate::time::SimTime;

/// One event or intervention of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// Its 1-based number.
    pub step: Step,
    /// Its virtual time.
    pub time: SimTime,
    /// What happened.
    pub kind: EventKind,
    /// The event that caused this one by sending the message, setting the timer or issuing the write. `None`
    /// for interventions, workload arrivals and anything started at boot.
    pub cause: Option<Step>,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// A message arrived.
    Deliver {
        /// Identifies the message.
        message: MessageId,
        /// The protocol's number for its kind.
        kind: u8,
        /// The result of the delivery.
        arrival: Arrival,
    },
    /// A disk reported writes durable.
    Durable {
        /// The disk's server.
        node: NodeId,
    },
    /// A timer expired.
    Timer {
        /// The timer's node.
        node: NodeId,
        /// Identifies the timer.
        timer: TimerName,
        /// Whether the timer has to wait because its node was paused or busy.
        waits: bool,
    },
    /// A workload's operation arrived at its client.
    Request {
        /// The client.
        client: NodeId,
        /// The requested operation.
        operation: Operation,
        /// Whether the operation has to wait because the client was busy. The request of a user never waits, but
        /// is shed if too many are in flight.
        waits: bool,
    },
    /// An intervention from the fault schedule was applied.
    Intervene {
        /// Its index in the fault schedule.
        index: u32,
        /// The reason why it had no effect, if it had none.
        refused: Option<NoEffect>,
    },
}

/// The result for a message that reached its destination.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// The destination handled it.
    Handled,
    /// The destination is paused, so the message waits there.
    Waits,
    /// The destination is crashed, so the message is lost.
    NobodyThere,
    /// Processing takes time at the destination. A later event reports when the message has been handled.
    Queued,
    /// The destination's queue is full, so the message is lost.
    QueueFull,
}

impl EventKind {
    /// The node at which the event happened. `None` for an intervention, which names its own target.
    pub fn node(&self) -> Option<NodeId> {
        match *self {
            Self::Deliver { message, .. } => Some(message.link.to),
            Self::Durable { node } | Self::Timer { node, .. } => Some(node),
            Self::Request { client, .. } => Some(client),
            Self::Intervene { .. } => None,
        }
    }
}

/// The fate of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It will arrive.
    Deliver,
    /// It will not arrive.
    Lost(Loss),
    /// It waits for a cut to end.
    Held,
}

/// Why a message will not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Loss {
    /// Random loss on the link.
    Random,
    /// The link was cut when the message was sent, or while it was in flight.
    Cut,
    /// An intervention dropped it.
    Dropped,
}

/// A message that an event sent, or an in-flight message that an intervention changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    /// Identifies the message.
    pub id: MessageId,
    /// The protocol's number for its kind.
    pub kind: u8,
    /// When it arrives, or would have.
    pub deliver_at: SimTime,
    /// Its fate as of that step.
    pub fate: Fate,
}

/// A change of the client history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryChange {
    /// A process invoked an operation, which starts row `row`.
    Invoked {
        /// Position in the history.
        row: u32,
        /// The logical process.
        process: ProcessId,
        /// The client that runs the process.
        client: NodeId,
        /// The requested operation.
        operation: Operation,
    },
    /// The operation that was just invoked had been requested earlier.
    Deferred(Deferred),
    /// A live server received a message that the client of row `row` had sent.
    Received {
        /// Position in the history.
        row: u32,
        /// The event that sent the message. The message belongs to this operation only if the operation
        /// started no later.
        sent: Step,
    },
    /// The operation in row `row` completed.
    Returned {
        /// Position in the history.
        row: u32,
        /// Its outcome.
        outcome: Outcome,
    },
}

/// Everything that one step of the world reports. The kernel reuses one buffer for all steps.
#[derive(Clone, Debug, Default)]
pub struct StepReport {
    /// The event; `None` before the first step.
    pub event: Option<Event>,
    /// Notes on the protocol rules that were applied.
    pub notes: Vec<Note>,
    /// The messages sent.
    pub sent: Vec<Sent>,
    /// The wire size of each sent message, in bytes.
    pub sizes: Vec<u32>,
    /// The in-flight messages that an intervention changed, in their new state.
    pub changed: Vec<Sent>,
    /// The changes to the history.
    pub history: Vec<HistoryChange>,
    /// The values that the server has given up.
    pub given_up: Vec<GivenUp>,
}

impl StepReport {
    /// Records a sent message.
    pub(crate) fn tell_sent(&mut self, sent: Sent, size: u32) {
        self.sent.push(sent);
        self.sizes.push(size);
    }

    /// Clears the report, retaining its allocations.
    pub fn clear(&mut self) {
        self.event = None;
        self.notes.clear();
        self.sent.clear();
        self.sizes.clear();
        self.changed.clear();
        self.history.clear();
        self.given_up.clear();
    }
}
