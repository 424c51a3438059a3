//! The messages of one request. Nothing else may be blamed for its failure, except what its server has waited for.

use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::note::Note;
use netsplit_sim::run::Run;

use super::{Flight, MessageIndex, Tape};

/// One message with which a client has sent its request.
#[derive(Clone, Copy)]
pub(crate) struct Attempt {
    pub(crate) request: MessageIndex,
    pub(crate) server: NodeId,
    /// The step in which that server has handled it.
    pub(crate) handled: Option<Step>,
    /// What that server has sent back: a result, a refusal or a redirect.
    pub(crate) reply: Option<MessageIndex>,
}

impl Tape {
    /// The messages that a request has set off up to a step, and that pass a test.
    pub(crate) fn chain(&self, row: &OpRow, by: Step, test: impl Fn(&Flight) -> bool) -> Vec<MessageIndex> {
        self.find(row.invoked.step..=by, |flight| flight.origin == row.invoked.step && test(flight))
    }

    /// The attempts of a request up to a step, in order.
    pub(crate) fn attempts(&self, run: &dyn Run, row: &OpRow, by: Step) -> Vec<Attempt> {
        let attempt = |request: MessageIndex| {
            let flight = &self.messages[request];
            let handled = flight.handled_by(by);
            let reply = handled.and_then(|_| self.reply(run, request, by));
            Attempt { request, server: flight.to(), handled, reply }
        };
        self.chain(row, by, |it| it.from() == row.client && it.id.copy == 0)
            .into_iter()
            .map(attempt)
            .collect()
    }

    /// A leader sends the entries of several requests together, so its reply may have been set off by any of them, or by a
    /// heartbeat. But it replies in the order of its log.
    fn reply(&self, run: &dyn Run, request: MessageIndex, by: Step) -> Option<MessageIndex> {
        let own = &self.messages[request];
        let (server, handled) = (own.to(), own.handled_by(by)?);
        let is_in_order = run.facts().log().is_some();
        let roles = run.roles(server).iter().map(|(since, _)| since.step).filter(|_| is_in_order);
        let since = roles.rev().find(|step| *step < handled).unwrap_or(self.first());
        // The origins of the client's requests that the server has handled and not answered, the oldest first.
        let mut open = Vec::new();
        for step in (since.max(self.first()).0..=by.0).map(Step) {
            let heard = self.event(step).handles.map(|index| &self.messages[index]);
            open.extend(
                heard
                    .filter(|it| it.id.link == own.id.link && !open.contains(&it.origin))
                    .map(|it| it.origin),
            );
            if open.is_empty() || self.event(step).node != Some(server) {
                continue;
            }
            for index in self.find(step..=step, |it| it.id.link == own.id.link.reversed() && it.id.copy == 0)
            {
                let is_evident = !is_in_order || self.question(index).is_some();
                let named = open.iter().position(|it| is_evident && *it == self.messages[index].origin);
                if !open.is_empty() && open.remove(named.unwrap_or(0)) == own.origin && step >= handled {
                    return Some(index);
                }
            }
        }
        None
    }

    /// The messages between servers that a request has set off up to a step: the first of each kind on each link.
    pub(crate) fn round(&self, row: &OpRow, by: Step) -> Vec<MessageIndex> {
        let way = |index: &MessageIndex| (self.messages[*index].id.link, self.messages[*index].kind);
        let mut round = Vec::new();
        for index in self.chain(row, by, Flight::is_between_servers) {
            if round.iter().all(|other| way(other) != way(&index)) {
                round.push(index);
            }
        }
        round
    }

    /// The last rule by which a server has turned a request down or put it off. A script states no such rules, so all
    /// that it says counts.
    pub(crate) fn objection(&self, run: &dyn Run, row: &OpRow, by: Step) -> Option<(Step, Note)> {
        let facts = *run.facts().sequences();
        let rules = if facts.script.is_some() { facts.noteworthy } else { facts.objections };
        let is_own = |step: Step| {
            let event = self.event(step);
            let replies = || !self.find(step..=step, |it| it.to() == row.client).is_empty();
            event.node.is_some_and(|node| !node.is_client())
                && (event.origin == row.invoked.step || replies())
        };
        let mut notes = self.notes_in(row.invoked.step..=by).iter();
        notes.rfind(|(step, note)| rules.contains(&note.rule) && is_own(*step)).copied()
    }

    /// The server that a request depends on once this one has taken it: the leader that it is passed on to, if it is.
    pub(crate) fn holder(&self, run: &dyn Run, row: &OpRow, server: NodeId, by: Step) -> NodeId {
        let leads = |server: NodeId, step: Step| {
            let role = run.roles(server).iter().rfind(|(since, _)| since.step <= step);
            run.facts().has_cluster_leader() && role.is_some_and(|(_, role)| run.facts().is_leader(*role))
        };
        let is_forwarded = |it: &Flight| {
            it.is_between_servers()
                && it.from() == server
                && !leads(server, it.sent)
                && it.handled_by(by).is_some_and(|step| leads(it.to(), step))
        };
        let forwarded = self.chain(row, by, is_forwarded);
        forwarded
            .into_iter()
            .find(|it| self.trigger(*it).is_some_and(|it| self.messages[it].from() == row.client))
            .map_or(server, |it| self.messages[it].to())
    }
}
