//! The clients of an exhaustive search, and their history.
//!
//! A request reaches its server at once, and an answer its client. That makes every operation as short as it can
//! be, which is the hardest case for linearizability.

use netsplit_checkers::evidence::Answers;
use netsplit_checkers::history::History;
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_scenarios::registry::judge;
use netsplit_sim::history::{Moment, OpRow, Operation, Outcome};
use netsplit_sim::id::{NodeId, ProcessId, Step};
use netsplit_sim::time::SimTime;

use crate::find::judge::BUDGET;

/// All requests so far, in order.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct Clients(Vec<Call>);

#[derive(Clone, PartialEq, Eq, Hash)]
struct Call {
    client: NodeId,
    serial: u32,
    operation: Operation,
    /// The number of requests before its answer, and that answer.
    answer: Option<(usize, Outcome)>,
}

impl Clients {
    pub(super) fn requests(&self) -> usize {
        self.0.len()
    }

    /// The clients that have all their answers, and then a new one.
    pub(super) fn idle(&self) -> impl Iterator<Item = NodeId> {
        let used = self.0.iter().map(|call| call.client.index() + 1).max().unwrap_or(0);
        (0..=used)
            .map(NodeId::client)
            .filter(|id| self.0.iter().all(|call| call.client != *id || call.answer.is_some()))
    }

    /// Starts an operation, and returns its serial number.
    pub(super) fn request(&mut self, client: NodeId, operation: Operation) -> u32 {
        let serial = self.0.iter().filter(|call| call.client == client).count() as u32 + 1;
        self.0.push(Call { client, serial, operation, answer: None });
        serial
    }

    /// The position and the operation of a request, if its client is still waiting.
    pub(super) fn open(&self, client: NodeId, serial: u32) -> Option<(usize, Operation)> {
        let position =
            self.0.iter().position(|it| (it.client, it.serial) == (client, serial) && it.answer.is_none())?;
        Some((position, self.0[position].operation))
    }

    pub(super) fn answer(&mut self, position: usize, outcome: Outcome) {
        self.0[position].answer = Some((self.0.len(), outcome));
    }

    /// Forgets what was asked and answered. Who has asked matters only for the numbers of further requests.
    pub(super) fn forget_history(&mut self, more_follow: bool) {
        self.0.retain(|call| more_follow || call.answer.is_none());
        for call in self.0.iter_mut().filter(|call| call.answer.is_some()) {
            (call.operation, call.answer) = (Operation::read(0), Some((0, Outcome::Info)));
        }
    }

    pub(super) fn verdict(&self, claim: Consistency) -> (Verdict, Answers) {
        let moment = |tick: usize| Moment { step: Step(0), time: SimTime(tick as u64) };
        let rows = self.0.iter().enumerate().map(|(position, call)| OpRow {
            process: ProcessId(call.client.index().into()),
            client: call.client,
            operation: call.operation,
            invoked: moment(2 * position + 1),
            received: None,
            returned: call.answer.clone().map(|(requests, outcome)| (moment(2 * requests), outcome)),
        });
        let history = History::new(rows.map(|row| judge::operation(&row, Step(0))).collect());
        // No client gives up here, so each is one process.
        let clients = ClientHistory::of_file(history.expect("a client that waits makes no request").into());
        (clients.check(claim, BUDGET), Answers::of(clients.history.operations()))
    }
}
