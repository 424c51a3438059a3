//! The replicated state machine: keys with values, and the last response to each client (§4.2).

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;

use super::proposal::Request;
use super::types::{SequenceNumber, Timestamp};
use crate::kit::key_values::KeyValues;

/// The state after the requests executed so far. Clones share it until the next request changes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct StateMachine {
    /// The last executed sequence number. Increases by one at a time.
    last_executed: SequenceNumber,
    content: Rc<Content>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
struct Content {
    values: KeyValues,
    /// The last request executed for each client, and its response.
    answers: BTreeMap<NodeId, (Timestamp, Answer)>,
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Answer {
    /// The request was executed; holds the value read or now stored.
    Done(Value),
    /// The request was executed, found an unexpected value and changed nothing.
    NotExpected,
}

impl StateMachine {
    /// The last executed sequence number.
    pub(crate) fn last_executed(&self) -> SequenceNumber {
        self.last_executed
    }

    /// The value of a key.
    pub fn value(&self, key: u32) -> Value {
        self.content.values.get(key)
    }

    /// All keys ever written, with their values.
    pub fn values(&self) -> impl Iterator<Item = (u32, Value)> {
        self.content.values.iter()
    }

    /// The last response to each client.
    pub fn answers(&self) -> impl Iterator<Item = (NodeId, (Timestamp, Answer))> {
        self.content.answers.iter().map(|(client, answer)| (*client, *answer))
    }

    /// Returns whether this request, or a later one from the same client, was executed.
    pub(crate) fn has_executed(&self, request: &Request) -> bool {
        let last = self.content.answers.get(&request.client);
        last.is_some_and(|(timestamp, _)| *timestamp >= request.timestamp)
    }

    /// The response to a request, if it is the last one executed for its client.
    pub(crate) fn answer_to(&self, request: &Request) -> Option<Answer> {
        let (timestamp, answer) = self.content.answers.get(&request.client)?;
        (*timestamp == request.timestamp).then_some(*answer)
    }

    /// Executes the next sequence number. The null request and already executed requests have no effect.
    pub fn execute(&mut self, request: Option<&Request>) -> Option<Answer> {
        self.last_executed = self.last_executed.next();
        let request = request.filter(|request| !self.has_executed(request))?;
        let content = Rc::make_mut(&mut self.content);
        let answer = content.values.execute(&request.operation).map_or(Answer::NotExpected, Answer::Done);
        content.answers.insert(request.client, (request.timestamp, answer));
        Some(answer)
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::Operation;

    use super::*;

    fn request(timestamp: u32, operation: Operation) -> Request {
        Request { client: NodeId::client(0), timestamp: Timestamp(timestamp), operation }
    }

    #[test]
    fn a_request_with_two_numbers_takes_effect_once_and_its_answer_is_kept() {
        let mut machine = StateMachine::default();
        let cas = request(1, Operation::cas(0, Value::Absent, 5));
        let done = Some(Answer::Done(Value::Number(5)));
        assert_eq!((machine.execute(Some(&cas)), machine.execute(Some(&cas))), (done, None));
        assert_eq!((machine.last_executed(), machine.answer_to(&cas)), (SequenceNumber(2), done));
    }

    #[test]
    fn a_request_that_comes_after_a_later_one_of_its_client_does_nothing() {
        let mut machine = StateMachine::default();
        machine.execute(Some(&request(2, Operation::write(0, 2))));
        let late = request(1, Operation::write(0, 1));
        assert_eq!((machine.execute(Some(&late)), machine.answer_to(&late)), (None, None));
        assert_eq!(machine.value(0), Value::Number(2));
    }

    #[test]
    fn a_compare_and_set_that_finds_another_value_changes_nothing() {
        let mut machine = StateMachine::default();
        machine.execute(Some(&request(1, Operation::write(0, 1))));
        let cas = request(2, Operation::cas(0, Value::Number(9), 2));
        assert_eq!(machine.execute(Some(&cas)), Some(Answer::NotExpected));
        assert_eq!(machine.values().collect::<Vec<_>>(), [(0, Value::Number(1))]);
    }

    #[test]
    fn the_null_request_takes_a_number_and_nothing_else() {
        let mut machine = StateMachine::default();
        assert_eq!((machine.execute(None), machine.last_executed()), (None, SequenceNumber(1)));
        assert_eq!(machine.content, Rc::default());
    }
}
