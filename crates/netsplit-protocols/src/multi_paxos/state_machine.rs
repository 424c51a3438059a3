//! The state that results from a replicated log of client requests: keys with values, and each client's last
//! response, so that a duplicated request takes effect only once.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::NodeId;

use crate::kit::client::Answer;
use crate::kit::key_values::KeyValues;

/// A client request. A retry has the same serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Request {
    /// The requesting client.
    pub client: NodeId,
    /// The serial number of the operation.
    pub serial: u32,
    /// The requested operation.
    pub operation: Operation,
}

/// The state after the log entries applied so far. Clones share it until the next entry is applied.
#[derive(Clone, Debug, Default, Footprint)]
pub struct StateMachine {
    applied: u64,
    state: Rc<State>,
}

#[derive(Clone, Debug, Default, Footprint)]
struct State {
    values: KeyValues,
    /// Each client's latest applied request and its response.
    answered: BTreeMap<NodeId, (u32, Answer)>,
}

/// The status of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recall {
    /// Not applied yet.
    New,
    /// Applied, with this response.
    Answered(Answer),
    /// The client has since sent a newer request.
    Outdated,
}

impl StateMachine {
    /// Number of applied entries.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// Applies the next entry, which may be a no-op. Returns the response if the entry took effect.
    pub fn apply(&mut self, request: Option<&Request>) -> Option<Answer> {
        self.applied += 1;
        let Request { client, serial, operation } = request?;
        if self.recall(*client, *serial) != Recall::New {
            return None;
        }
        let state = Rc::make_mut(&mut self.state);
        let answer = state.values.execute(operation).map_or(Answer::Refused, Answer::Done);
        state.answered.insert(*client, (*serial, answer));
        Some(answer)
    }

    /// Looks up the status of a client's request.
    pub fn recall(&self, client: NodeId, serial: u32) -> Recall {
        match self.state.answered.get(&client) {
            Some((latest, answer)) if *latest == serial => Recall::Answered(*answer),
            Some((latest, _)) if *latest > serial => Recall::Outdated,
            _ => Recall::New,
        }
    }

    /// The value of a key.
    pub fn value(&self, key: u32) -> Value {
        self.state.values.get(key)
    }

    /// All keys ever written, with their values.
    pub fn values(&self) -> impl Iterator<Item = (u32, Value)> {
        self.state.values.iter()
    }
}

/// The applied entries determine the rest of the state.
impl Encode for StateMachine {
    fn encode(&self, out: &mut Encoder) {
        self.applied.encode(out);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(client: u16, serial: u32, operation: Operation) -> Request {
        Request { client: NodeId::client(client), serial, operation }
    }

    #[test]
    fn a_request_that_comes_twice_takes_effect_once_and_its_answer_is_kept() {
        let mut machine = StateMachine::default();
        let first = request(0, 1, Operation::cas(0, Value::Absent, 5));
        let done = |number| Answer::Done(Value::Number(number));
        assert_eq!(machine.apply(Some(&first)), Some(done(5)));
        assert_eq!(machine.apply(Some(&request(1, 1, Operation::write(0, 6)))), Some(done(6)));
        assert_eq!(machine.apply(Some(&first)), None);
        assert_eq!((machine.value(0), machine.applied()), (Value::Number(6), 3));
        assert_eq!(machine.recall(NodeId::client(0), 1), Recall::Answered(done(5)));
    }

    #[test]
    fn one_that_comes_after_its_client_went_on_does_nothing() {
        let mut machine = StateMachine::default();
        machine.apply(Some(&request(0, 2, Operation::write(0, 2))));
        assert_eq!(machine.apply(Some(&request(0, 1, Operation::write(0, 1)))), None);
        assert_eq!(machine.value(0), Value::Number(2));
        assert_eq!(machine.recall(NodeId::client(0), 1), Recall::Outdated);
    }

    #[test]
    fn a_compare_and_set_that_finds_another_value_is_refused() {
        let mut machine = StateMachine::default();
        machine.apply(Some(&request(0, 1, Operation::write(0, 1))));
        let refused = machine.apply(Some(&request(0, 2, Operation::cas(0, Value::Number(9), 2))));
        assert_eq!((refused, machine.value(0)), (Some(Answer::Refused), Value::Number(1)));
    }
}
