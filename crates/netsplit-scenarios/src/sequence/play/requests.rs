//! Clients' requests and operators' orders.

use netsplit_sim::describe::sequence_facts::ConsensusFacts;
use netsplit_sim::history::{OpRow, Operation, Outcome};
use netsplit_sim::id::{NodeId, OrderName, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::order::OrderState;
use netsplit_words::say;

use super::messages::Filter;
use super::{Attempt, Player, impossible, not_played};
use crate::sequence::line::{Audience, Nodes};
use crate::{stepping, warnings};

/// A client's request to one server.
#[derive(Clone, Copy)]
struct Request {
    client: NodeId,
    server: NodeId,
    operation: Operation,
}

impl Player<'_> {
    /// `Alice writes x=7 at S1`.
    pub(in crate::sequence) fn request(
        &mut self,
        client: Option<NodeId>,
        server: NodeId,
        operation: Operation,
        audience: &Audience,
    ) -> Attempt {
        self.wake(server)?;
        let client = self.ready_client(client, server)?;
        let request = Request { client, server, operation };
        if let Some(wall) = self.obstacle(client, server) {
            self.send(request, audience)?;
            self.say(wall);
        } else if let Some(facts) = self.plan.facts.consensus {
            self.request_with_log(&facts, request, audience)?;
        } else if self.plan.code.is_some() {
            self.request_to_script(request, audience)?;
        } else {
            self.request_to_replicas(request, audience)?;
        }
        if let Some(row) = self.open_request(client) {
            let answer = self.answer(row);
            self.is_unanswered = true;
            self.tell_obstacles(server, audience);
            self.sum_up(answer);
            if self.plan.facts.consensus.is_none()
                && self.servers().any(|id| self.obstacle(server, id).is_some())
            {
                self.say(say!("Timeouts expire only during a `wait`.").to_owned());
            }
        }
        Ok(())
    }

    /// The client for a request to this server, once it has given up its last one.
    pub(super) fn ready_client(&mut self, named: Option<NodeId>, server: NodeId) -> Attempt<NodeId> {
        let client = named.unwrap_or_else(|| self.unnamed_client(server));
        self.past.homes[usize::from(client.index())].get_or_insert(server);
        if self.open_request(client).is_some() {
            self.give_up(client)?;
        }
        Ok(client)
    }

    /// `Alice gives up`.
    pub(in crate::sequence) fn give_up(&mut self, client: NodeId) -> Attempt {
        match self.open_request(client).and(self.plan.facts.client_timers.first()) {
            Some(timeout) => self.perform(Intervention::FireTimer(client, *timeout), Filter::All)?,
            None => self.say(say!("Nothing changes: {name} has no open request.", name = self.name(client))),
        }
        Ok(())
    }

    /// An idle client that is drawn beside this server, or else a new one, or else the one that has waited longest.
    fn unnamed_client(&mut self, server: NodeId) -> NodeId {
        let used = self.past.homes.len() as u16;
        let unnamed = (self.plan.names.clients.len() as u16..used).map(NodeId::client);
        let waits_since = |id: &NodeId| self.open_request(*id).map(|row| row.invoked);
        let is_near = |id: &NodeId| self.past.homes[usize::from(id.index())] == Some(server);
        let near = unnamed.clone().find(|id| is_near(id) && waits_since(id).is_none());
        let any = unnamed.min_by_key(waits_since).filter(|_| used == self.run.topology().clients);
        near.or(any).unwrap_or_else(|| {
            self.past.homes.push(None);
            NodeId::client(used)
        })
    }

    pub(super) fn open_request(&self, client: NodeId) -> Option<&OpRow> {
        stepping::open_request(&*self.run, client)
    }

    /// Returns the step of the request.
    fn send(&mut self, Request { client, server, operation }: Request, audience: &Audience) -> Attempt<Step> {
        self.intervene(Intervention::Request { client, operation, via: Some(server) })?;
        let step = self.run.step();
        self.settle(Filter::Line(server, audience)).map(|()| step)
    }

    fn request_with_log(&mut self, facts: &ConsensusFacts, request: Request, audience: &Audience) -> Attempt {
        let Request { client, server, operation } = request;
        if !self.leads(server) {
            return self.request_at_follower(facts, request, audience);
        }
        self.check_audience(server, audience)?;
        let (followers, last) = (self.followers(server, audience), self.last_index(server));
        let inherited = self.inherited_choices(server);
        let since = self.send(request, &followers.audience)?;
        let is_entry = self.last_index(server) > last;
        // A read that the leader answers by itself must not tell it of a later term.
        if is_entry || self.open_request(client).is_some() || !self.addressed_since(since).is_empty() {
            self.catch_up(facts, &followers, since, audience)?;
        }
        let settled = self.settled(server);
        for (index, write) in inherited.into_iter().filter(|(index, _)| *index <= settled) {
            self.say(say!("{value} stays in entry {index}.", value = self.content(&write), index));
        }
        if is_entry && operation.is_read() {
            self.say(say!("The read is entry {index} of the log.", index = last + 1));
        } else if !is_entry && self.open_request(client).is_some() && self.leads(server) {
            stepping::lack_of_own_commit(&*self.run, server).into_iter().for_each(|reason| self.say(reason));
        } else if is_entry {
            self.tell_entry(server, last + 1);
        }
        Ok(())
    }

    /// The writes that a leader with ballots has proposed again, because it does not know that they are chosen.
    fn inherited_choices(&self, leader: NodeId) -> Vec<(u64, Operation)> {
        if self.owner(leader).is_none() {
            return Vec::new();
        }
        let open = self.operations_from(leader, self.settled(leader) + 1).into_iter();
        open.filter(|entry| !entry.1.is_read() && self.past.is_committed(*entry)).collect()
    }

    fn request_at_follower(
        &mut self,
        facts: &ConsensusFacts,
        request: Request,
        audience: &Audience,
    ) -> Attempt {
        let server = request.server;
        let since = self.send(request, audience)?;
        let is_taken = if request.operation.is_read() {
            facts.followers_take_reads
        } else {
            facts.followers_take_writes
        };
        if !is_taken {
            return impossible(say!(
                "{name} does not lead, and only a leader takes this request ({section}).",
                name = self.name(server),
                section = facts.leader_section
            ));
        }
        self.tell_objections(since);
        let asked = &self.addressed_since(since) & &self.hearers(server, audience);
        let Some(&leader) = (&asked & &self.leaders()).first() else {
            return self.check_audience(server, audience);
        };
        self.say(say!(
            "{name} turns to the leader, {leader}.",
            name = self.name(server),
            leader = self.name(leader)
        ));
        let mut audience = audience.clone();
        audience
            .reached
            .iter_mut()
            .chain(&mut audience.answering)
            .for_each(|servers| servers.extend([server]));
        self.check_audience(leader, &audience)?;
        self.catch_up(facts, &self.followers(leader, &audience), since, &audience)
    }

    fn request_to_script(&mut self, request: Request, audience: &Audience) -> Attempt {
        self.check_audience(request.server, audience)?;
        let since = self.send(request, audience)?;
        self.conclude_handler(request.server, since, audience)?;
        if !request.operation.is_read() && self.run.facts().shows_replicas() {
            self.tell_replicas(&request.operation);
        }
        Ok(())
    }

    fn request_to_replicas(&mut self, request: Request, audience: &Audience) -> Attempt {
        let Request { client, server, operation } = request;
        self.check_audience(server, audience)?;
        let since = self.send(request, audience)?;
        self.tell_objections(since);
        let outcome = self.run.history().last().and_then(|row| Some(row.returned.as_ref()?.1.clone()));
        if outcome == Some(Outcome::Fail) {
            self.said.extend(warnings::missing_replicas(&self.plan.scenario));
        }
        if !operation.is_read() {
            self.tell_replicas(&operation);
            if matches!(outcome, Some(Outcome::Ok(_))) {
                self.tell_later_timestamp(&operation);
            }
        }
        let asked = &self.addressed_since(since) - &Nodes::from([server]);
        let has_replied =
            |id: &NodeId| audience.is_answered_by(*id) && self.hearers(server, audience).contains(id);
        if operation.is_read() && self.plan.facts.repairs_late && !asked.iter().all(has_replied) {
            let name = self.name(server);
            self.say(say!(
                "{name} repairs nothing until all have replied, or the read times out in a `wait`.",
                name
            ));
        }
        let left_out = Nodes::from_iter((&audience.named() - &asked).into_iter().filter(|id| *id != server));
        if left_out.is_empty() {
            return Ok(());
        }
        let choice = say!(
            "{name} asks {asked}, and not {others}.",
            name = self.name(server),
            asked = self.list(&asked),
            others = self.list(&left_out)
        );
        if !operation.is_read() || self.open_request(client).is_some() {
            return not_played(choice);
        }
        self.say(choice);
        Ok(())
    }

    /// `order add learner S4`. The protocol chooses the server that carries it out.
    pub(in crate::sequence) fn order(
        &mut self,
        subject: NodeId,
        order: OrderName,
        audience: &Audience,
    ) -> Attempt {
        let (number, since) = (self.run.operator().orders().len(), self.run.step());
        self.intervene(Intervention::Order(subject, order))?;
        let given = self.run.operator().orders()[number];
        self.settle(Filter::Line(given.server, audience))?;
        self.check_audience(given.server, audience)?;
        let is_leading =
            given.state.is_open() && self.leads(given.server) && !self.addressed_since(since).is_empty();
        let is_open = self.run.operator().orders()[number].state.is_open() && self.leads(given.server);
        if let Some(facts) = self.plan.facts.consensus.filter(|_| is_leading || is_open) {
            let mut followers = self.followers(given.server, audience);
            // A server that is being removed need not hear the end of it.
            followers.excuse(self.run.operator().membership().into_iter().flat_map(|members| members.spares));
            self.catch_up(&facts, &followers, since, audience)?;
        }
        let name = self.name(given.server);
        let result = match self.run.operator().orders()[number].state {
            OrderState::Refused(note) if self.plan.facts.own_limits.contains(&note.rule) => {
                return not_played(self.rule(&note));
            }
            OrderState::Refused(note) => return impossible(self.rule(&note)),
            OrderState::NoEffect(why) => {
                return not_played(say!("The order has no effect on {name}: {why}.", name, why));
            }
            OrderState::Done => say!("{name} has carried it out.", name),
            OrderState::Accepted | OrderState::Underway { .. } => {
                self.tell_obstacles(given.server, audience);
                say!("{name} has accepted it, but it is not complete.", name)
            }
            OrderState::GivenUp(_) | OrderState::Overwritten => {
                say!("{name} has accepted it, and given it up.", name)
            }
        };
        self.sum_up(result);
        Ok(())
    }
}
