//! What each line of a sequence does to a Raft cluster, according to the manual.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::network::{Audience, Envelope, Fault, Network, ServerId};
use super::raft::{Entry, Message, Server, Term};
use super::raft_lines::{self, Line};
use super::random::Random;
use super::{Model, READ_LABEL, Rejection, elements, require, unspecified_if};

#[derive(Clone)]
pub(super) struct Raft {
    pub servers: Vec<Server>,
    pub network: Network<Message>,
    /// The values that leaders have accepted, oldest first.
    pub written: Vec<String>,
    /// The values that some leader has counted as committed, at any time.
    committed: BTreeSet<String>,
}

impl Model for Raft {
    type Line = Line;

    fn new(random: &mut Random) -> Self {
        let size = random.between(3, 5);
        let servers = (0..size).map(|id| Server::new(ServerId(id), size)).collect();
        Self { servers, network: Network::new(size), written: Vec::new(), committed: BTreeSet::new() }
    }

    fn header(&self) -> String {
        format!("raft {}", self.servers.len())
    }

    fn random_line(&self, random: &mut Random) -> Option<Line> {
        raft_lines::random_line(self, random)
    }

    fn random_expectation(&self, random: &mut Random) -> Option<String> {
        if random.chance(25) {
            let server = random.pick(&self.servers)?;
            let verb = if server.leads() { "leads" } else { "does not lead" };
            return Some(format!("expect {} {verb}", server.id));
        }
        random.pick(self.written.iter().rev().take(3)).map(|value| self.commit_expectation(value))
    }

    /// Figure 8: after `replicates`, the leader's oldest uncommitted value may well be on a majority.
    fn expectation_after(&self, line: &Line) -> Option<String> {
        let Line::Replicates { server, .. } = line else { return None };
        let mut values = self.server(*server).log.iter().filter_map(|entry| entry.value.as_ref());
        values.find(|&value| !self.committed.contains(value)).map(|value| self.commit_expectation(value))
    }

    fn play(&mut self, line: &Line) -> Result<(), Rejection> {
        match line {
            Line::Elected { server, by, term } => self.elect(*server, by.clone(), *term)?,
            Line::Stands { server, audience } => self.stand(*server, audience)?,
            Line::Request { server, value, audience } => self.request(*server, value.clone(), audience)?,
            Line::Replicates { server, up_to, audience } => {
                self.replicate(*server, up_to.as_deref(), audience)?;
            }
            Line::Late(envelope) => {
                let message = self.network.release(*envelope)?;
                self.deliver(*envelope, message, true);
            }
            Line::Fault(fault) => self.apply(fault),
        }
        Ok(())
    }

    fn predicted_state(&self) -> Value {
        let entry = |(index, it): (usize, &Entry)| {
            json!([index, it.term.0, it.value.as_deref().unwrap_or(READ_LABEL)])
        };
        let log = |server: &Server| Value::from_iter((1..).zip(&server.log).map(entry));
        self.servers.iter().map(|it| json!({ "leads": it.leads(), "log": log(it) })).collect()
    }

    fn reported_state(report: &Value) -> Value {
        let entry = |it: &Value| json!([it["index"], it["epoch"], it["label"]]);
        let log = |server: &Value| Value::from_iter(elements(&server["log"]).map(entry));
        elements(&report["servers"]).map(|it| json!({ "leads": it["leads"], "log": log(it) })).collect()
    }
}

impl Raft {
    pub(super) fn server(&self, id: ServerId) -> &Server {
        &self.servers[id.0]
    }

    pub(super) fn latest_term(&self) -> Term {
        self.servers.iter().map(|server| server.current_term).max().unwrap_or_default()
    }

    fn server_mut(&mut self, id: ServerId) -> &mut Server {
        &mut self.servers[id.0]
    }

    fn commit_expectation(&self, value: &str) -> String {
        let verb = if self.committed.contains(value) { "is" } else { "is not" };
        format!("expect {value} {verb} committed")
    }

    fn apply(&mut self, fault: &Fault) {
        self.network.apply(fault);
        if let Fault::Crash(server) = fault {
            self.server_mut(*server).lose_volatile_state();
        }
    }

    /// `is elected`: the server stands until it wins. A leader of the latest term has nothing to do.
    fn elect(
        &mut self,
        id: ServerId,
        by: Option<Vec<ServerId>>,
        term: Option<Term>,
    ) -> Result<(), Rejection> {
        let own_term = self.server(id).current_term;
        let leads_latest_term = self.server(id).leads() && own_term == self.latest_term();
        if leads_latest_term && term.is_none_or(|term| term == own_term) {
            return by.map_or(Ok(()), |voters| self.confirm_voters(id, voters));
        }
        let voters = Audience { reaching: by, answered_by: None };
        self.server_mut(id).lose_volatile_state();
        match term {
            Some(term) => self.win_term(id, &voters, term),
            None => self.win_any_term(id, &voters),
        }
    }

    /// For a leader of the latest term, `by` holds only if those servers voted for it and suffice.
    fn confirm_voters(&self, id: ServerId, voters: Vec<ServerId>) -> Result<(), Rejection> {
        let term = self.server(id).current_term;
        let have_voted = voters.iter().all(|&voter| self.server(voter).has_voted_for(id, term));
        if have_voted && voters.len() >= self.servers.len() / 2 {
            // The manual does not say whether rules 2 and 3 apply to the voters of a past election.
            return unspecified_if(voters.iter().any(|&voter| !self.network.reaches(id, voter)));
        }
        let mut fork = self.clone();
        fork.server_mut(id).lose_volatile_state();
        fork.win_any_term(id, &Audience { reaching: Some(voters), answered_by: None })?;
        Err(Rejection::NotPlayed)
    }

    fn win_any_term(&mut self, id: ServerId, voters: &Audience) -> Result<(), Rejection> {
        // All votes are free in an unused term, so a candidate that loses it would lose every later one.
        let unused_term = self.latest_term().next();
        while !self.server(id).leads() {
            require(self.server(id).current_term < unused_term)?;
            self.stand(id, voters)?;
        }
        Ok(())
    }

    /// The candidacies before `term` must fail, so nobody hears of them.
    fn win_term(&mut self, id: ServerId, voters: &Audience, term: Term) -> Result<(), Rejection> {
        require(self.server(id).current_term < term)?;
        let nobody = Audience { reaching: Some(Vec::new()), answered_by: None };
        while self.server(id).current_term.next() < term {
            self.stand(id, &nobody)?;
        }
        // A server with a later term cannot prevent the win, because its refusal may be late (§5.2).
        let mut timely = voters.reaching.clone().unwrap_or_else(|| self.network.hearers(id, voters));
        timely.retain(|&voter| self.server(voter).current_term <= term);
        self.stand(id, &Audience { answered_by: Some(timely), ..voters.clone() })?;
        require(self.server(id).leads())
    }

    /// `stands`: one candidacy, won or not. By rule 2, the candidate and its named voters restart first.
    fn stand(&mut self, from: ServerId, audience: &Audience) -> Result<(), Rejection> {
        for server in audience.named().chain([from]) {
            self.network.restart(server);
        }
        self.network.require_reach(from, audience)?;
        let request = self.server_mut(from).become_candidate();
        for to in self.network.others(from) {
            let envelope = Envelope { kind: "vote request", from, to };
            if let Some(request) = self.network.send(envelope, request, audience.hears(to)) {
                self.deliver(envelope, request, audience.answers(to));
            }
        }
        Ok(())
    }

    fn deliver(&mut self, envelope: Envelope, message: Message, is_answered: bool) {
        let Some(vote) = self.server_mut(envelope.to).receive(envelope.from, message) else { return };
        if let Some(vote) = self.network.send(envelope.answer("vote"), vote, is_answered) {
            self.server_mut(envelope.from).receive(envelope.to, vote);
        }
    }

    /// `writes` and `reads`: a leader appends an entry and brings its hearers up to date.
    fn request(&mut self, id: ServerId, value: Option<String>, audience: &Audience) -> Result<(), Rejection> {
        self.written.extend(value.clone());
        let leader = self.server_mut(id);
        leader.log.push(Entry { term: leader.current_term, value });
        self.send_log(id, self.server(id).log.len(), audience)
    }

    /// `replicates`: impossible if a named server has a later term.
    fn replicate(&mut self, id: ServerId, up_to: Option<&str>, audience: &Audience) -> Result<(), Rejection> {
        let Server { current_term, log, .. } = self.server(id);
        require(audience.named().all(|named| self.server(named).current_term <= *current_term))?;
        let length = match up_to {
            Some(_) => {
                let position = log.iter().position(|entry| entry.value.as_deref() == up_to);
                1 + position.ok_or(Rejection::Impossible)?
            }
            None => log.len(),
        };
        self.send_log(id, length, audience)
    }

    /// Sends the first `length` entries. By rule 4, the servers with a later term hear last.
    fn send_log(&mut self, leader: ServerId, length: usize, audience: &Audience) -> Result<(), Rejection> {
        require(self.server(leader).leads())?;
        self.network.require_reach(leader, audience)?;
        let term = self.server(leader).current_term;
        let prefix = self.server(leader).log[..length].to_vec();
        let mut hearers = self.network.hearers(leader, audience);
        hearers.sort_by_key(|&hearer| self.server(hearer).current_term > term);
        for hearer in hearers {
            let hearer_term = self.server_mut(hearer).append_entries(term, &prefix);
            if audience.answers(hearer) {
                self.server_mut(leader).count_ack(hearer, hearer_term, length);
                self.record_commits(leader);
            }
        }
        Ok(())
    }

    fn record_commits(&mut self, leader: ServerId) {
        let entries = self.servers[leader.0].committed_as_leader();
        self.committed.extend(entries.iter().filter_map(|entry| entry.value.clone()));
    }
}
