//! What the run shows at its cursor.

use netsplit_sim::describe::state_facts::{EntryKind, ServerFacts};
use netsplit_sim::describe::{LogCell, Window};
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId, Step, TimerName};
use netsplit_sim::note::Note;
use netsplit_sim::run::Status;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::{Attempt, Player, impossible};
use crate::sequence::line::{Audience, Nodes};
use crate::stepping;

/// Describing entries is slow, and most questions need none.
pub(super) const NO_ENTRIES: Window = Window { first: Some(u64::MAX), width: 1 };

impl Player<'_> {
    pub(super) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.plan.scenario.nodes).map(NodeId::server)
    }

    pub(super) fn role(&self, server: NodeId) -> u16 {
        self.run.roles(server).last().map_or(0, |(_, role)| *role)
    }

    /// Whether a server believes that it leads.
    pub(super) fn leads(&self, server: NodeId) -> bool {
        self.plan.facts.consensus.is_some()
            && self.run.status(server) != Status::Crashed
            && self.run.facts().is_leader(self.role(server))
    }

    pub(super) fn leaders(&self) -> Nodes {
        self.servers().filter(|id| self.leads(*id)).collect()
    }

    pub(super) fn facts_of(&self, server: NodeId, window: Window) -> ServerFacts {
        self.run.state_facts().server(server, &self.run.node_in(server, window))
    }

    /// The number of a server's term or ballot.
    pub(super) fn epoch(&self, server: NodeId) -> u64 {
        self.facts_of(server, NO_ENTRIES).epoch.unwrap_or_default()
    }

    /// A number that orders terms, or ballots with their owners.
    pub(super) fn round(&self, server: NodeId) -> u64 {
        self.facts_of(server, NO_ENTRIES).round.unwrap_or_default()
    }

    /// The owner of a server's ballot. A term has none.
    pub(super) fn owner(&self, server: NodeId) -> Option<NodeId> {
        self.facts_of(server, NO_ENTRIES).ballots?.owner
    }

    /// Those of some servers that know of a later term or ballot than this one.
    pub(super) fn ahead_of(&self, server: NodeId, others: impl IntoIterator<Item = NodeId>) -> Nodes {
        let own = self.round(server);
        others.into_iter().filter(|id| self.round(*id) > own).collect()
    }

    pub(super) fn last_index(&self, server: NodeId) -> u64 {
        self.run.node_in(server, NO_ENTRIES).logs().next().map_or(0, |log| log.last)
    }

    /// How many entries a server knows to be committed.
    pub(super) fn settled(&self, server: NodeId) -> u64 {
        self.run.node_in(server, NO_ENTRIES).logs().next().map_or(0, |log| log.settled)
    }

    pub(super) fn entries_from(&self, server: NodeId, index: u64) -> Vec<LogCell> {
        let view = self.run.node_in(server, Window { first: Some(index), ..Window::ALL });
        view.logs().flat_map(|log| &log.entries).cloned().collect()
    }

    /// The operations in a server's log from an index on. Its snapshot stands for those that were committed.
    pub(super) fn operations_from(&self, server: NodeId, first: u64) -> Vec<(u64, Operation)> {
        let ServerFacts { entries, operations, .. } =
            self.facts_of(server, Window { first: Some(first), ..Window::ALL });
        let snapshot =
            entries.iter().find(|(_, kind)| *kind == EntryKind::Snapshot).map_or(0, |(index, _)| *index);
        let compacted =
            self.past.committed.iter().filter(|commit| (first..=snapshot).contains(&commit.index));
        compacted.map(|commit| (commit.index, commit.operation)).chain(operations).collect()
    }

    pub(super) fn operation_at(&self, server: NodeId, index: u64) -> Option<Operation> {
        let own = self.facts_of(server, Window { first: Some(index), width: 1 }).operations.pop();
        let found = own.or_else(|| self.operations_from(server, index).into_iter().next());
        found.filter(|(at, _)| *at == index).map(|(_, operation)| operation)
    }

    /// The writes in a server's log, in their order, if the system has a log.
    pub(super) fn logged_writes(&self, server: NodeId) -> Option<Vec<Operation>> {
        if self.plan.facts.consensus.is_none() {
            return self.run.checks().script()?.writes(server);
        }
        let log = self.operations_from(server, 1).into_iter().map(|(_, operation)| operation);
        Some(log.filter(|operation| !operation.is_read()).collect())
    }

    /// What a server holds, as writes: those of its log in their order, or its replica's values. One that is down has
    /// those that it would restart with.
    pub(super) fn contents(&self, server: NodeId) -> Attempt<Vec<Operation>> {
        if let Some(log) = self.logged_writes(server) {
            return Ok(log);
        }
        let replicas = if self.run.status(server) == Status::Crashed {
            let mut fork = self.fork();
            fork.restart(server)?;
            fork.run.replicas()
        } else {
            self.run.replicas()
        };
        let own = replicas.iter().filter_map(|(key, held)| Some((*key, held.get(&server)?)));
        Ok(own
            .flat_map(|(key, values)| values.iter().map(move |value| Operation::write(key, *value)))
            .collect())
    }

    /// The rules that were applied after a step, each with its node.
    pub(super) fn notes_since(&self, since: Step) -> impl Iterator<Item = (NodeId, Note)> {
        let nodes = (since.0 + 1..=self.run.step().0)
            .map(Step)
            .filter_map(|step| Some((step, self.run.event(step)?.kind.node()?)));
        nodes.flat_map(|(step, node)| self.run.notes(step).iter().map(move |note| (node, *note)))
    }

    /// The servers to which anything was sent after a step, whether or not it arrived.
    pub(super) fn addressed_since(&self, since: Step) -> Nodes {
        let sent = stepping::sent_from(&*self.run, Step(since.0 + 1));
        sent.map(|sent| sent.id.link.to).filter(|id| !id.is_client()).collect()
    }

    pub(super) fn expiry(&self, node: NodeId, timer: TimerName) -> Option<SimTime> {
        stepping::expiry(&*self.run, node, timer)
    }

    /// Why a message would not be handled, if it would not.
    pub(super) fn obstacle(&self, from: NodeId, to: NodeId) -> Option<String> {
        match self.run.status(to) {
            Status::Crashed => Some(say!("{name} is down.", name = self.name(to))),
            Status::Paused => Some(say!("{name} is paused.", name = self.name(to))),
            Status::Up => (from != to && self.run.is_cut(Link::new(from, to))).then(|| {
                say!("A wall stops messages from {from} to {to}.", from = self.name(from), to = self.name(to))
            }),
        }
    }

    pub(super) fn check_reachable(&self, from: NodeId, servers: &Nodes) -> Attempt {
        servers.iter().find_map(|to| self.obstacle(from, *to)).map_or(Ok(()), impossible)
    }

    /// Checks that the servers which a line names can hear its subject, and answer if they are to.
    pub(super) fn check_audience(&self, subject: NodeId, audience: &Audience) -> Attempt {
        // A reader's action reaches as many of them as it can.
        if self.past.has_handed_over {
            return Ok(());
        }
        self.check_reachable(subject, &audience.named())?;
        audience
            .answering
            .iter()
            .flatten()
            .find_map(|from| self.obstacle(*from, subject))
            .map_or(Ok(()), impossible)
    }

    /// The other servers that hear of a line.
    pub(super) fn hearers(&self, subject: NodeId, audience: &Audience) -> Nodes {
        self.servers()
            .filter(|id| *id != subject && audience.reaches(*id) && self.obstacle(subject, *id).is_none())
            .collect()
    }

    /// The hearers of a line whose answers arrive.
    pub(super) fn answerers(&self, subject: NodeId, audience: &Audience) -> Nodes {
        let answers = |id: &NodeId| audience.is_answered_by(*id) && self.obstacle(*id, subject).is_none();
        self.hearers(subject, audience).into_iter().filter(answers).collect()
    }
}
