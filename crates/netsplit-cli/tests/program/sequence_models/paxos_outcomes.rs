//! What a Multi-Paxos cluster has chosen, committed and answered, and how the report shows it.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::network::ServerId;
use super::paxos::{Command, Log, Proposal, Server};
use super::{ANY, READ_LABEL, Rejection, elements, unspecified_if};

/// The label of a no-op in a reported log.
const NO_OP_LABEL: &str = "·";

/// The state of an entry that its server knows to be chosen. Any other entry shows its round.
const CHOSEN: &str = "chosen";

/// The state of a request without a successful answer. An answered one shows its value.
const OPEN: &str = "open";

#[derive(Clone, Default)]
pub(super) struct Outcomes {
    /// The requests that leaders have taken, oldest first.
    pub requests: Vec<Command>,
    /// The entries that some leader has known to be chosen, at any time.
    chosen: BTreeMap<usize, Command>,
    /// The longest log without gaps that one leader has known to be chosen.
    committed: Vec<Command>,
    answered: BTreeSet<Command>,
    /// The chosen entries that promises have reported in the current line, each with its candidate.
    reported: Vec<(ServerId, usize)>,
}

impl Outcomes {
    /// §3: a leader executes the chosen commands up to the first gap, and answers its own clients.
    pub(super) fn record(&mut self, leader: &Server) -> Result<(), Rejection> {
        let known = || leader.log.iter().filter(|&(&index, _)| leader.knows_chosen(index));
        for (&index, Proposal { command, .. }) in known() {
            let first = self.chosen.entry(index).or_insert_with(|| command.clone());
            assert!(first == command, "§2.1: the model chooses only one value");
        }
        let executed = (1..=leader.log.len()).take_while(|&index| leader.knows_chosen(index)).count();
        let commands = || leader.log.values().take(executed).map(|proposal| proposal.command.clone());
        self.committed.extend(commands().skip(self.committed.len()));
        self.answered.extend(commands().skip(leader.inherited()));
        // The leader may have heard of chosen entries that close a gap, but the manual does not say when.
        let gapless = (1..=self.chosen.len()).take_while(|index| self.chosen.contains_key(index)).count();
        let may_execute_more = known().any(|(&index, _)| executed < index && index <= gapless);
        unspecified_if(may_execute_more || gapless > self.committed.len())
    }

    pub(super) fn note_report(&mut self, candidate: ServerId, accepted: &Log) {
        let chosen = accepted.keys().filter(|index| self.chosen.contains_key(index));
        self.reported.extend(chosen.map(|index| (candidate, *index)));
    }

    /// A candidate that loses may have learnt a chosen entry from a promise, but the manual does not say when.
    pub(super) fn check_reports(&mut self, servers: &[Server]) -> Result<(), Rejection> {
        let lacks = |(candidate, index): (ServerId, usize)| {
            servers[candidate.0].log.get(&index).map(|it| &it.command) != self.chosen.get(&index)
        };
        unspecified_if(std::mem::take(&mut self.reported).into_iter().any(lacks))
    }

    pub(super) fn is_chosen(&self, index: usize) -> bool {
        self.chosen.contains_key(&index)
    }

    pub(super) fn commit_expectation(&self, command: &Command) -> Option<String> {
        let verb = if self.committed.contains(command) { "is" } else { "is not" };
        Some(format!("expect {} {verb} committed", command.value()?))
    }

    /// An `expect` line about the last write or the last read.
    pub(super) fn answer_expectation(&self, is_write: bool) -> Option<String> {
        let request = self.requests.iter().rfind(|request| request.value().is_some() == is_write)?;
        Some(match (is_write, self.is_answered(request)?) {
            (true, true) => "expect the write is answered".to_owned(),
            (true, false) => "expect the write is not answered".to_owned(),
            (false, true) => {
                let value = self.last_write(request).and_then(Command::value);
                format!("expect the read returns {}", value.unwrap_or("nothing"))
            }
            (false, false) => "expect the read is not answered".to_owned(),
        })
    }

    /// For each request, the position of the write whose value it has stored or returned.
    pub(super) fn predicted_answers(&self) -> Value {
        let answer = |request| match self.is_answered(request) {
            Some(true) => json!(self.requests.iter().position(|it| Some(it) == self.last_write(request))),
            Some(false) => json!(OPEN),
            None => json!(ANY),
        };
        self.requests.iter().map(answer).collect()
    }

    pub(super) fn predicted_log(&self, server: &Server) -> Value {
        let entry = |(&index, Proposal { ballot, command }): (&usize, &Proposal)| {
            let state = if server.knows_chosen(index) {
                json!(CHOSEN)
            } else if self.chosen.get(&index) == Some(command) {
                // The manual does not say when the other servers learn.
                json!(ANY)
            } else {
                json!(ballot.round)
            };
            json!([index, label(command), state])
        };
        server.log.iter().map(entry).collect()
    }

    /// The manual does not say whether a request is answered if only a later leader commits it.
    fn is_answered(&self, request: &Command) -> Option<bool> {
        let is_answered = self.answered.contains(request);
        (is_answered || !self.committed.contains(request)).then_some(is_answered)
    }

    /// The last write in the committed log, up to and including this request.
    fn last_write(&self, request: &Command) -> Option<&Command> {
        self.committed.iter().rev().skip_while(|&it| it != request).find(|it| it.value().is_some())
    }
}

fn label(command: &Command) -> &str {
    match command {
        Command::Write(value) => value,
        Command::Read(_) => READ_LABEL,
        Command::NoOp => NO_OP_LABEL,
    }
}

/// The counterpart of [`Outcomes::predicted_answers`]. The report has numbers in place of the values.
pub(super) fn reported_answers(operations: &Value) -> Value {
    let answer = |operation: &Value| {
        let value = &operation["value"];
        if operation["outcome"] != "ok" {
            json!(OPEN)
        } else if value.is_null() {
            Value::Null
        } else {
            let write = elements(operations).position(|it| it["op"]["write"]["value"] == *value);
            json!(write.expect("a read returns only what was written"))
        }
    };
    elements(operations).map(answer).collect()
}

/// The counterpart of [`Outcomes::predicted_log`].
pub(super) fn reported_log(log: &Value) -> Value {
    let entry = |it: &Value| {
        let state = if it["settled"] == true { json!(CHOSEN) } else { it["epoch"].clone() };
        json!([it["index"], it["label"], state])
    };
    elements(log).map(entry).collect()
}
