//! What each line of a sequence does to a Multi-Paxos cluster, according to the manual.

use serde_json::{Value, json};

use super::network::{Audience, Envelope, Fault, Network, ServerId};
use super::paxos::{Ballot, Command, Message, Server};
use super::paxos_lines::{self, Line};
use super::paxos_outcomes::{Outcomes, reported_answers, reported_log};
use super::random::Random;
use super::{Model, Rejection, elements, require, unspecified_if};

#[derive(Clone)]
pub(super) struct Paxos {
    pub servers: Vec<Server>,
    /// A withheld `None` stands for any number of messages whose content the manual leaves open. It is
    /// never delivered, so it also blocks the later messages with its envelope.
    pub network: Network<Option<Message>>,
    pub outcomes: Outcomes,
}

impl Model for Paxos {
    /// The paper's leader can send any entries at once. Ours sends them in order, and waits for answers in between.
    const UNPREDICTED_PERCENT: usize = 5;

    type Line = Line;

    fn new(random: &mut Random) -> Self {
        let size = random.between(3, 5);
        let servers = (0..size).map(|id| Server::new(ServerId(id), size)).collect();
        Self { servers, network: Network::new(size), outcomes: Outcomes::default() }
    }

    fn header(&self) -> String {
        format!("multi-paxos {}", self.servers.len())
    }

    fn random_line(&self, random: &mut Random) -> Option<Line> {
        paxos_lines::random_line(self, random)
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        let server = random.pick(&self.servers)?;
        match random.below(10) {
            0 if server.leads() => Some(format!("expect {} leads", server.id)),
            0 => Some(format!("expect {} does not lead", server.id)),
            1..3 => {
                let values = Vec::from_iter(server.log.values().filter_map(|it| it.command.value()));
                let values = if values.is_empty() { "nothing".to_owned() } else { values.join(" ") };
                Some(format!("expect {} has {values}", server.id))
            }
            3..7 => self.outcomes.answer_expectation(random.chance(50)),
            _ => self.outcomes.commit_expectation(random.pick(self.outcomes.requests.iter().rev().take(3))?),
        }
    }

    /// §2.3: after `replicates`, a value may be on a majority in different ballots, which does not choose it.
    fn expectation_after(&self, line: &Line) -> Option<String> {
        let Line::Replicates { server, .. } = line else { return None };
        let mut unchosen =
            self.server(*server).log.iter().filter(|&(&index, _)| !self.outcomes.is_chosen(index));
        unchosen.find_map(|(_, proposal)| self.outcomes.commit_expectation(&proposal.command))
    }

    fn play(&mut self, line: &Line) -> Result<(), Rejection> {
        match line {
            Line::Elected { server, by, round } => self.elect(*server, by.as_deref(), *round)?,
            Line::Stands { server, audience } => self.stand(*server, audience)?,
            Line::Request { server, command, audience } => self.request(*server, command, audience)?,
            Line::Replicates { server, up_to, audience } => {
                self.replicate(*server, up_to.as_deref(), audience)?;
            }
            Line::Late(envelope) => self.deliver_late(*envelope)?,
            Line::Fault(fault) => self.apply(fault),
        }
        self.outcomes.check_reports(&self.servers)
    }

    fn predicted_state(&self) -> Value {
        let server = |it: &Server| json!({ "leads": it.leads(), "log": self.outcomes.predicted_log(it) });
        let servers = Value::from_iter(self.servers.iter().map(server));
        json!({ "servers": servers, "answers": self.outcomes.predicted_answers() })
    }

    fn reported_state(report: &Value) -> Value {
        let server = |it: &Value| json!({ "leads": it["leads"], "log": reported_log(&it["log"]) });
        let servers = Value::from_iter(elements(&report["servers"]).map(server));
        json!({ "servers": servers, "answers": reported_answers(&report["operations"]) })
    }
}

impl Paxos {
    pub(super) fn server(&self, id: ServerId) -> &Server {
        &self.servers[id.0]
    }

    pub(super) fn server_mut(&mut self, id: ServerId) -> &mut Server {
        &mut self.servers[id.0]
    }

    pub(super) fn highest_ballot(&self) -> Option<Ballot> {
        self.servers.iter().filter_map(|server| server.promised).max()
    }

    /// Sends a message, which arrives now, is withheld or is lost. So does its answer.
    pub(super) fn send(
        &mut self,
        envelope: Envelope,
        message: Message,
        is_heard: bool,
        is_answered: bool,
    ) -> Result<(), Rejection> {
        let Some(message) = self.network.send(envelope, Some(message), is_heard).flatten() else {
            return Ok(());
        };
        let receiver = &mut self.servers[envelope.to.0];
        if let Message::Accepted { ballot, indexes } = &message {
            // §2.3 lets any learner count acceptances. The manual does not say whether a former leader does.
            let is_news = indexes.iter().any(|&index| !self.outcomes.is_chosen(index));
            unspecified_if(is_news && receiver.led_ballot() != Some(*ballot))?;
        }
        if let Message::Promise { ballot, accepted } = &message
            && receiver.promised == Some(*ballot)
        {
            self.outcomes.note_report(envelope.to, accepted);
        }
        let Some(answer) = receiver.receive(envelope.from, message) else {
            return self.outcomes.record(receiver);
        };
        let kind = match answer {
            Message::Promise { .. } => "promise",
            Message::Accepted { .. } => "accepted",
            _ => "refusal",
        };
        self.send(envelope.answer(kind), answer, is_answered, true)
    }

    /// The manual does not say which requests a leader sends when it takes over or repeats entries.
    pub(super) fn withhold_unspecified_accepts(&mut self, from: ServerId) {
        for to in self.network.others(from) {
            self.network.send(Envelope { kind: "accept", from, to }, None, false);
        }
    }

    fn apply(&mut self, fault: &Fault) {
        self.network.apply(fault);
        if let Fault::Crash(server) = fault {
            self.server_mut(*server).lose_volatile_state();
        }
    }

    fn deliver_late(&mut self, envelope: Envelope) -> Result<(), Rejection> {
        let message = self.network.oldest(envelope).cloned().flatten().ok_or(Rejection::Unspecified)?;
        self.network.release(envelope)?;
        let leaders_before = self.servers.iter().map(Server::leads).collect::<Vec<_>>();
        self.send(envelope, message, true, true)?;
        for id in [envelope.from, envelope.to] {
            if !leaders_before[id.0] && self.server(id).inherited() > 0 {
                self.withhold_unspecified_accepts(id);
            }
        }
        Ok(())
    }

    /// `writes` and `reads`: a leader proposes an entry and brings its hearers up to date.
    fn request(&mut self, id: ServerId, command: &Command, audience: &Audience) -> Result<(), Rejection> {
        require(self.server(id).leads())?;
        self.network.require_reach(id, audience)?;
        self.outcomes.requests.push(command.clone());
        self.server_mut(id).propose(command.clone());
        let leader = self.server(id);
        let last = leader.log.len();
        let is_up_to_date = |hearer| (1..last).all(|index| leader.has_acceptance(hearer, index));
        if self.network.hearers(id, audience).into_iter().all(is_up_to_date) {
            // §3: a request then takes one round trip, so the withheld messages are known.
            self.run_phase_two(id, &leader.accept_request(last..=last), audience)
        } else {
            self.send_log(id, last, audience)
        }
    }

    /// `replicates`: impossible if a named server has promised a higher ballot.
    fn replicate(&mut self, id: ServerId, up_to: Option<&str>, audience: &Audience) -> Result<(), Rejection> {
        let leader = self.server(id);
        require(leader.leads())?;
        self.network.require_reach(id, audience)?;
        require(audience.named().all(|named| self.server(named).promised <= leader.promised))?;
        let named_entry = leader.log.iter().find(|(_, it)| up_to.is_some() && it.command.value() == up_to);
        self.send_log(id, named_entry.map_or(leader.log.len(), |(&index, _)| index), audience)
    }

    /// Sends the first `length` entries, in as many messages as the implementation needs.
    fn send_log(&mut self, from: ServerId, length: usize, audience: &Audience) -> Result<(), Rejection> {
        self.withhold_unspecified_accepts(from);
        for hearer in self.network.hearers(from, audience).into_iter().filter(|&it| !audience.answers(it)) {
            for kind in ["accepted", "refusal"] {
                self.network.send(Envelope { kind, from: hearer, to: from }, None, false);
            }
        }
        self.run_phase_two(from, &self.server(from).accept_request(1..=length), audience)
    }

    /// By rule 4, the servers with a higher ballot hear last.
    fn run_phase_two(
        &mut self,
        from: ServerId,
        accept: &Message,
        audience: &Audience,
    ) -> Result<(), Rejection> {
        let mut others = Vec::from_iter(self.network.others(from));
        others.sort_by_key(|&to| self.server(to).promised > Some(accept.ballot()));
        for to in others {
            let envelope = Envelope { kind: "accept", from, to };
            self.send(envelope, accept.clone(), audience.hears(to), audience.answers(to))?;
        }
        Ok(())
    }
}
