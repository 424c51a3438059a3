//! Plain messages: processes that do, send and receive, as in Lamport's "Time, clocks, and the ordering of events in a
//! distributed system" (1978).
//!
//! | step | module |
//! |---|---|
//! | from a line to a statement | `statement`, with `inquiry` for questions and expectations |
//! | from statements to events and their clocks | `recorder` |
//! | happened-before and cuts | `answers` |
//! | FIFO, causal and total order | `orders` |
//! | examples and completion | `help` |

mod answers;
mod help;
mod inquiry;
mod orders;
mod recorder;
mod statement;

use std::collections::BTreeSet;

use netsplit_sim::id::Link;

pub(super) use help::{completions, topics};
pub(super) use recorder::read;

/// The position of an event in [`Execution::events`].
pub type EventId = usize;
/// The position of a process in the first line.
pub type ProcessId = usize;

/// All that happens in a text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Execution {
    /// The names of the processes.
    pub processes: Vec<String>,
    /// The clocks that are written at the events.
    pub clocks: Clocks,
    /// The events in the order of the lines. So each comes after all that happened before it.
    pub events: Vec<Event>,
    /// One message for each receiver of each send.
    pub messages: Vec<Message>,
    /// The events and the faults, in the order of the lines.
    pub entries: Vec<Entry>,
    /// The cuts that lines ask about.
    pub cuts: Vec<Cut>,
}

/// A kind of logical clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clocks {
    /// No clock is shown.
    #[default]
    None,
    /// One number.
    Lamport,
    /// One number for each process.
    Vector,
}

/// Something that a process does. Its clocks tick.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// Its process.
    pub process: ProcessId,
    /// The number of the line that causes it.
    pub line: usize,
    /// What the author calls it.
    pub name: Option<String>,
    /// The author's quoted words about it, such as `x = 5`. Several events may have the same.
    pub note: Option<String>,
    /// What it does.
    pub kind: EventKind,
    /// Its Lamport time.
    pub lamport: u32,
    /// Its vector time.
    pub vector: Vec<u32>,
}

/// What an event does.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// It involves no message.
    Internal,
    /// It sends messages with this label, which may be empty.
    Send(String),
    /// It receives a message of this event.
    Receive(EventId),
}

/// One receiver's copy of what an event sends.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The event that sends it.
    pub send: EventId,
    /// Its receiver.
    pub to: ProcessId,
    /// What becomes of it.
    pub fate: Fate,
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// This event receives it.
    Received(EventId),
    /// It is a broadcaster's own copy, which it has at once and without an event.
    Kept,
    /// A line below a mistake would receive it.
    InTransit,
    /// `reaching` leaves its receiver out.
    Lost,
    /// Its receiver is down.
    Missed,
    /// It is sent into a partition.
    Blocked,
}

/// An event or a fault.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// An event.
    Event(EventId),
    /// A process stops. That is no event, and its clocks keep their values.
    Crash(ProcessId),
    /// It goes on.
    Restart(ProcessId),
    /// These links are cut.
    Partition(BTreeSet<Link>),
    /// All partitions end.
    Heal,
}

/// A division of each process's events into earlier and later ones.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// The number of the first line that names it.
    pub line: usize,
    /// For each process, the number of its events before the cut.
    pub frontier: Vec<u32>,
    /// The positions of the messages that are received before it, but sent after it.
    pub from_future: Vec<usize>,
}

impl Event {
    /// Its position among the events of its process, from one.
    pub fn position(&self) -> u32 {
        self.vector[self.process]
    }

    /// What is written beside it: its name, its note, or both.
    pub fn heading(&self) -> Option<String> {
        let both =
            self.name.as_ref().zip(self.note.as_deref()).map(|(name, note)| [name, ": ", note].concat());
        both.or_else(|| self.name.clone()).or_else(|| self.note.clone())
    }

    /// Its time on these clocks: `3`, or `[3,2,0]`.
    pub fn time(&self, clocks: Clocks) -> Option<String> {
        match clocks {
            Clocks::None => None,
            Clocks::Lamport => Some(self.lamport.to_string()),
            Clocks::Vector => Some(self.vector_time()),
        }
    }

    fn vector_time(&self) -> String {
        ["[", &Vec::from_iter(self.vector.iter().map(u32::to_string)).join(","), "]"].concat()
    }
}

impl Execution {
    /// Whether the first event happened before the second.
    pub fn is_before(&self, first: EventId, second: EventId) -> bool {
        let event = &self.events[first];
        first != second && event.position() <= self.events[second].vector[event.process]
    }

    /// The label of the messages that an event sends or receives.
    pub fn label(&self, event: EventId) -> &str {
        match &self.events[event].kind {
            EventKind::Internal => "",
            EventKind::Send(label) => label,
            EventKind::Receive(send) => self.label(*send),
        }
    }

    /// How a line can refer to an event: `a`, `"x = 5"`, `send m1` or `receive m1 at C`.
    pub fn name(&self, id: EventId) -> String {
        let event = &self.events[id];
        if let Some(name) = &event.name {
            return name.clone();
        }
        if let Some(note) = &event.note {
            let is_shared = self.events.iter().filter(|other| other.note == event.note).count() > 1;
            let line = is_shared.then(|| netsplit_words::say!("(line {line})", line = event.line));
            return Vec::from_iter([format!("\"{note}\"")].into_iter().chain(line)).join(" ");
        }
        let is_send = |event: &Event| matches!(event.kind, EventKind::Send(_));
        let label = self.label(id);
        let is_alike = |other: &EventId| {
            let event_of_other = &self.events[*other];
            event_of_other.kind != EventKind::Internal
                && is_send(event_of_other) == is_send(event)
                && self.label(*other) == label
        };
        let alike = Vec::from_iter((0..self.events.len()).filter(is_alike));
        let mut words = vec![if is_send(event) { "send" } else { "receive" }.to_owned()];
        words.extend((!label.is_empty()).then(|| label.to_owned()));
        if alike.len() > 1 || label.is_empty() {
            words.push(["at ", &self.processes[event.process]].concat());
        }
        if alike.iter().filter(|other| self.events[**other].process == event.process).count() > 1 {
            words.push(netsplit_words::say!("(line {line})", line = event.line));
        }
        words.join(" ")
    }
}
