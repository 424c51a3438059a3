//! Log entries. Each holds a command and the term in which a leader received it.

use std::rc::Rc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::{Footprint, RC_HEADER};
use netsplit_sim::history::Operation;
use netsplit_sim::id::ProcessId;

use super::members::Members;
use super::types::{Serial, Term};

/// A client's command with its session (§8). Each pair of process and serial takes effect at most once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Command {
    /// The session.
    pub process: ProcessId,
    /// Identifies the command within the session.
    pub serial: Serial,
    /// The operation to perform.
    pub operation: Operation,
}

/// The effect of an entry when it is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Payload {
    /// No effect: the blank entry with which a leader starts its term (§8), or one that holds a
    /// configuration (§6).
    Noop,
    /// A client's command.
    Command(Command),
}

impl Payload {
    /// The operation of its command, if it has one.
    pub(super) fn operation(&self) -> Option<Operation> {
        match self {
            Self::Noop => None,
            Self::Command(command) => Some(command.operation),
        }
    }
}

/// One entry of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Entry {
    /// The term in which a leader received the entry. Never changes.
    pub term: Term,
    /// The command for the state machine.
    pub payload: Payload,
}

/// Consecutive entries, shared rather than copied. An empty list takes no memory, so a heartbeat does not allocate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entries {
    entries: Option<Rc<[Entry]>>,
    /// The configurations that some of them hold, by position. [`Payload`] is exhaustive, and has no variant for them.
    configurations: Option<Rc<Vec<(u64, Members)>>>,
}

impl Entries {
    /// Collects the entries in order.
    pub fn new(entries: impl ExactSizeIterator<Item = Entry>) -> Self {
        Self { entries: (entries.len() > 0).then(|| entries.collect()), configurations: None }
    }

    /// Puts a configuration into the entry at this position.
    pub(super) fn set_configuration(&mut self, position: u64, members: Members) {
        Rc::make_mut(self.configurations.get_or_insert_default()).push((position, members));
    }

    /// The configuration in the entry at this position.
    pub(super) fn configuration(&self, position: u64) -> Option<Members> {
        self.configurations.as_ref()?.iter().find(|(at, _)| *at == position).map(|(_, members)| *members)
    }

    /// All but the first `count` entries.
    pub fn skip(&self, count: usize) -> Self {
        if count == 0 {
            return self.clone();
        }
        let mut rest = Self::new(self.as_slice()[count..].iter().copied());
        for (position, members) in self.configurations.as_deref().into_iter().flatten() {
            if let Some(position) = position.checked_sub(count as u64) {
                rest.set_configuration(position, *members);
            }
        }
        rest
    }

    /// The entries.
    pub fn as_slice(&self) -> &[Entry] {
        self.entries.as_deref().unwrap_or_default()
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.as_slice().len()
    }

    /// Whether there are no entries, as in a heartbeat.
    pub fn is_empty(&self) -> bool {
        self.entries.is_none()
    }
}

impl Footprint for Entries {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.entries.as_ref().map_or(0, |entries| RC_HEADER + size_of_val(&**entries))
            + self.configurations.heap(None)
    }
}

impl Encode for Entries {
    fn encode(&self, out: &mut Encoder) {
        self.as_slice().encode(out);
        if let Some(configurations) = &self.configurations {
            configurations.encode(out);
        }
    }
}
