//! What the player remembers, because the servers forget it or the run does not keep it.

use std::collections::BTreeMap;

use netsplit_sim::describe::Window;
use netsplit_sim::describe::sequence_facts::ConsensusFacts;
use netsplit_sim::event::{EventKind, Sent};
use netsplit_sim::extension::sequence::CommittedEntry;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::Player;
use crate::sequence::forms::Kind;
use crate::sequence::line::{Nodes, Plan};

/// What the player remembers of earlier lines.
#[derive(Clone, Default)]
pub(super) struct Past {
    /// The messages that a line may still deliver, oldest first.
    pub(super) withheld: Vec<Sent>,
    /// The links and kinds of the messages that any line delivers.
    pub(super) delivered_late: Vec<(Link, u16)>,
    /// Whether the author's lines have withheld any message that matters.
    pub(super) has_withheld: bool,
    /// Whether the lines are a reader's taps by now.
    pub(super) has_handed_over: bool,
    /// Set while the lines that lead to typed logs are played.
    pub(super) is_in_history: bool,
    /// The work of all handlers of scripts before the first line.
    pub(super) earlier_work: u64,
    /// For each client so far, the server that it has asked first.
    pub(super) homes: Vec<Option<NodeId>>,
    pub(super) waits: Vec<[SimTime; 2]>,
    /// The operations that any server has counted as committed, in that order.
    pub(super) committed: Vec<Commit>,
    /// The same as entries of the log, with those that hold no operation.
    pub(super) committed_entries: Vec<CommittedEntry>,
    /// How much of each server's log is in `committed`.
    pub(super) settled: BTreeMap<NodeId, u64>,
    /// For each proposer, the latest of its own ballots that it has used.
    pub(super) stood_in: BTreeMap<NodeId, u64>,
    /// For each candidate, the latest round in which others have voted for it, and who they are.
    votes: BTreeMap<NodeId, (u64, Nodes)>,
}

/// An entry that some server has counted as committed.
#[derive(Clone, Copy)]
pub(super) struct Commit {
    pub(super) index: u64,
    pub(super) operation: Operation,
    /// When the first server did.
    pub(super) step: Step,
}

impl Past {
    pub(super) fn new(plan: &Plan) -> Self {
        let deliveries = plan.lines.iter().filter_map(|line| line.of_kind(Kind::Delivery));
        Self {
            delivered_late: deliveries.map(|line| (line.link(), line.choice)).collect(),
            homes: vec![None; plan.names.clients.len()],
            ..Self::default()
        }
    }

    pub(super) fn is_committed(&self, (index, operation): (u64, Operation)) -> bool {
        self.committed.iter().rev().any(|commit| commit.index == index && commit.operation == operation)
    }
}

impl Player<'_> {
    /// Remembers the commits, ballots, votes and proposals of the latest step.
    pub(super) fn remember_step(&mut self) {
        let Some(facts) = self.plan.facts.consensus else { return };
        let notes = Vec::from_iter(self.notes_since(Step(self.run.step().0 - 1)));
        let server_of =
            |rules: &[u16]| notes.iter().find(|(_, note)| rules.contains(&note.rule)).map(|(id, _)| *id);
        if let Some(server) = server_of(facts.commits) {
            self.remember_commits(server);
        }
        if let Some(voter) = server_of(facts.votes) {
            self.remember_vote(&facts, voter);
        }
        let request = self.run.sent(self.run.step()).iter().find(|sent| sent.kind == facts.vote_request);
        if let Some(candidate) =
            request.map(|sent| sent.id.link.from).filter(|id| self.owner(*id) == Some(*id))
        {
            self.past.stood_in.insert(candidate, self.epoch(candidate));
        }
        for (leader, note) in notes.iter().filter(|(_, note)| Some(note.rule) == facts.reproposal) {
            self.remember_reproposal(*leader, note.args[1]);
        }
    }

    fn remember_commits(&mut self, server: NodeId) {
        let known = self.past.settled.get(&server).copied().unwrap_or(0);
        let view = self.run.node_in(server, Window { first: Some(known + 1), ..Window::ALL });
        let settled = view.logs().next().map_or(0, |log| log.settled);
        self.past.settled.insert(server, settled);
        let operations = self.run.state_facts().server(server, &view).operations;
        for cell in view.logs().flat_map(|log| &log.entries).filter(|cell| cell.index <= settled) {
            let operation = operations.iter().find(|(index, _)| *index == cell.index).map(|(_, it)| *it);
            let entry =
                CommittedEntry { at: self.run.now(), index: cell.index, epoch: cell.epoch, operation };
            let is_known = |known: &CommittedEntry| *known == CommittedEntry { at: known.at, ..entry };
            if !self.past.committed_entries.iter().rev().any(is_known) {
                self.past.committed_entries.push(entry);
            }
        }
        for (index, operation) in operations {
            if index <= settled && !self.past.is_committed((index, operation)) {
                self.past.committed.push(Commit { index, operation, step: self.run.step() });
            }
        }
    }

    /// A pre-vote does not count.
    fn remember_vote(&mut self, facts: &ConsensusFacts, voter: NodeId) {
        let candidate = match self.run.event(self.run.step()).map(|event| &event.kind) {
            Some(EventKind::Deliver { message, kind, .. }) if *kind == facts.vote_request => {
                message.link.from
            }
            _ => return,
        };
        let round = self.round(voter);
        let (latest, voters) = self.past.votes.entry(candidate).or_default();
        if round > *latest {
            *latest = round;
            voters.clear();
        }
        if round == *latest {
            voters.insert(voter);
        }
    }

    fn remember_reproposal(&mut self, leader: NodeId, index: u64) {
        let Some(operation) = self.operation_at(leader, index).filter(|it| !it.is_read()) else { return };
        let sentence = say!(
            "{name} proposes {value} again for entry {index}, because it may already be chosen.",
            name = self.name(leader),
            value = self.content(&operation),
            index
        );
        self.news.push((self.run.step(), sentence));
    }

    /// The servers that have voted for a server in its current round, and that server itself.
    pub(super) fn voters_of(&self, server: NodeId) -> Nodes {
        let current = self.past.votes.get(&server).filter(|(round, _)| *round == self.round(server));
        current.into_iter().flat_map(|(_, voters)| voters).copied().chain([server]).collect()
    }
}
