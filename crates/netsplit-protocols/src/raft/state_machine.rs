//! The replicated state machine: keys with values, and a session per client process (§8).

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::id::ProcessId;

use super::entry::{Command, Payload};
use super::message::Answer;
use super::types::{LogIndex, Serial};
use crate::kit::key_values::KeyValues;

/// The state that results from the entries applied so far.
#[derive(Clone, Debug, Default, Footprint)]
pub struct StateMachine {
    /// Index of the last entry applied; increases monotonically, volatile.
    last_applied: LogIndex,
    /// Shared between clones until the next entry changes it.
    state: Arc<State>,
}

#[derive(Clone, Debug, Default, Footprint)]
struct State {
    values: KeyValues,
    /// The latest command of each process, with its response.
    sessions: BTreeMap<ProcessId, (Serial, Answer)>,
    /// How many commands took effect. Only the properties read it.
    executed: u64,
}

/// The result of applying an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The entry was empty.
    Nothing,
    /// The command took effect, with this response.
    Effect(Answer),
    /// The command had already been applied and had no effect this time.
    Repeated,
}

/// The status of a command according to its session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recall {
    /// Not applied yet.
    New,
    /// Applied, with this response.
    Answered(Answer),
    /// The client has since issued a later command.
    Outdated,
}

impl StateMachine {
    /// Index of the last entry applied.
    pub(crate) fn last_applied(&self) -> LogIndex {
        self.last_applied
    }

    /// The value under a key.
    pub fn value(&self, key: u32) -> Value {
        self.state.values.get(key)
    }

    /// All keys ever written, with their values.
    pub fn values(&self) -> impl Iterator<Item = (u32, Value)> {
        self.state.values.iter()
    }

    /// Applies the entry that follows the last one applied.
    pub fn apply(&mut self, payload: &Payload) -> Applied {
        self.last_applied = self.last_applied.next();
        match payload {
            Payload::Noop => Applied::Nothing,
            Payload::Command(command) => self.apply_once(command),
        }
    }

    /// §8: a command whose serial was already applied gets its response without being executed again.
    fn apply_once(&mut self, command: &Command) -> Applied {
        if self.recall(command.process, command.serial) != Recall::New {
            return Applied::Repeated;
        }
        let state = Arc::make_mut(&mut self.state);
        let answer = state.values.execute(&command.operation).map_or(Answer::NotExpected, Answer::Done);
        state.sessions.insert(command.process, (command.serial, answer));
        state.executed += 1;
        Applied::Effect(answer)
    }

    /// The size in a snapshot: 16 bytes for each key, and 24 for each session.
    pub(super) fn bytes(&self) -> u32 {
        (16 * self.values().count() + 24 * self.state.sessions.len()) as u32
    }

    pub(super) fn executed(&self) -> u64 {
        self.state.executed
    }

    pub(super) fn forget_sessions(&mut self) {
        Arc::make_mut(&mut self.state).sessions.clear();
    }

    /// Looks up the status of a command.
    pub fn recall(&self, process: ProcessId, serial: Serial) -> Recall {
        match self.state.sessions.get(&process) {
            Some((latest, answer)) if *latest == serial => Recall::Answered(*answer),
            Some((latest, _)) if *latest > serial => Recall::Outdated,
            _ => Recall::New,
        }
    }
}

/// The entries up to `last_applied` determine the rest of the state.
impl Encode for StateMachine {
    fn encode(&self, out: &mut Encoder) {
        self.last_applied.encode(out);
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::Operation;

    use super::*;

    fn command(process: u32, serial: u32, operation: Operation) -> Payload {
        Payload::Command(Command { process: ProcessId(process), serial: Serial(serial), operation })
    }

    #[test]
    fn a_retried_command_takes_effect_once_and_its_answer_is_kept() {
        let mut machine = StateMachine::default();
        let cas = command(0, 1, Operation::cas(0, Value::Absent, 5));
        assert_eq!(machine.apply(&cas), Applied::Effect(Answer::Done(Value::Number(5))));
        assert_eq!(
            machine.apply(&command(1, 1, Operation::write(0, 6))),
            Applied::Effect(Answer::Done(Value::Number(6)))
        );
        assert_eq!(machine.apply(&cas), Applied::Repeated);
        assert_eq!(machine.value(0), Value::Number(6));
        let kept = machine.recall(ProcessId(0), Serial(1));
        assert_eq!(kept, Recall::Answered(Answer::Done(Value::Number(5))));
        assert_eq!(machine.last_applied(), LogIndex(3));
    }

    #[test]
    fn a_command_that_arrives_after_its_client_moved_on_does_nothing() {
        let mut machine = StateMachine::default();
        machine.apply(&command(0, 2, Operation::write(0, 2)));
        assert_eq!(machine.apply(&command(0, 1, Operation::write(0, 1))), Applied::Repeated);
        assert_eq!(machine.value(0), Value::Number(2));
        assert_eq!(machine.recall(ProcessId(0), Serial(1)), Recall::Outdated);
    }

    #[test]
    fn a_compare_and_set_that_finds_another_value_changes_nothing() {
        let mut machine = StateMachine::default();
        machine.apply(&command(0, 1, Operation::write(0, 1)));
        let refused = machine.apply(&command(0, 2, Operation::cas(0, Value::Number(9), 2)));
        assert_eq!(refused, Applied::Effect(Answer::NotExpected));
        assert_eq!(machine.value(0), Value::Number(1));
    }

    #[test]
    fn a_read_sees_the_value_and_leaves_a_session() {
        let mut machine = StateMachine::default();
        machine.apply(&command(0, 1, Operation::write(7, 3)));
        let read = machine.apply(&command(1, 1, Operation::read(7)));
        assert_eq!(read, Applied::Effect(Answer::Done(Value::Number(3))));
        assert_eq!(machine.values().collect::<Vec<_>>(), [(7, Value::Number(3))]);
    }
}
