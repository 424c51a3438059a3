//! The facts that answers are based on: the state of all servers and the run's message history. No single
//! server knows all of this; the answers are for an outside observer.

use std::ops::Deref;

use netsplit_sim::describe::Sentence;
use netsplit_sim::history::Moment;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::Note;
use netsplit_sim::run::Run;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::super::Raft;
use super::super::about::ABOUT;
use super::super::client::Pending;
use super::super::leadership::Leadership;
use super::super::members::Quorum;
use super::super::observer::Observer;
use super::super::server::Role;
use super::super::types::{LogIndex, Term};
use super::super::views::cluster::share_of_voters;
use crate::kit::past::{self, Past};

/// The world at the cursor and the run's past.
pub(in crate::raft) struct Facts<'a> {
    pub(super) world: &'a World<Raft>,
    pub(super) observer: Observer<'a>,
    /// The command that each client waits for.
    pub(super) pending: Vec<Option<Pending>>,
    pub(super) past: Past<'a>,
}

impl<'a> Deref for Facts<'a> {
    type Target = Past<'a>;

    fn deref(&self) -> &Past<'a> {
        &self.past
    }
}

impl<'a> Facts<'a> {
    pub(in crate::raft) fn of(world: &'a World<Raft>, run: &'a dyn Run) -> Self {
        let pending = world.topology().clients().map(|id| world.client(id).pending).collect();
        Self { world, observer: Observer::of(world), pending, past: Past { run } }
    }

    /// The servers whose votes count for this one.
    pub(super) fn voters(&self, id: NodeId) -> impl Iterator<Item = NodeId> + Clone {
        self.observer.members(id).voting().iter()
    }

    pub(super) fn quorum(&self, id: NodeId) -> Quorum {
        self.observer.members(id).quorum()
    }

    /// Whether these servers are a quorum in the configuration that `id` uses.
    pub(super) fn suffice(&self, servers: &[NodeId], id: NodeId) -> bool {
        self.quorum(id).is_met_by(servers.iter().copied().collect())
    }

    /// `3`, or `2 old and 3 new`.
    pub(super) fn needed(&self, id: NodeId) -> String {
        match self.quorum(id) {
            Quorum { new, old: None } => new.needed.to_string(),
            Quorum { new, old: Some(old) } => {
                say!("{old} old and {new} new", old = old.needed, new = new.needed)
            }
        }
    }

    /// `3 of 5 servers`, in the configuration that `id` uses.
    pub(super) fn share(&self, servers: &[NodeId], id: NodeId) -> String {
        if self.observer.is_fixed(id) {
            say!("{count} of {all} servers", count = servers.len(), all = self.world.topology().servers)
        } else {
            share_of_voters(self.quorum(id), servers.iter().copied().collect())
        }
    }

    pub(super) fn term(&self, id: NodeId) -> Term {
        self.world.disk(id).current_term
    }

    /// The highest entry that a server knows to be committed; for a crashed server, the end of its snapshot.
    pub(super) fn commit_index(&self, id: NodeId) -> LogIndex {
        self.world.server(id).map_or(self.world.disk(id).log.snapshot_index(), |server| server.commit_index)
    }

    pub(super) fn leads(&self, id: NodeId) -> Option<&Leadership> {
        match &self.world.server(id)?.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    /// The leader of the latest term. Other servers may still believe that they lead.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let leaders = self.world.topology().servers().filter(|id| self.leads(*id).is_some());
        leaders.max_by_key(|id| self.term(*id))
    }

    /// The other voters.
    pub(super) fn others(&self, id: NodeId) -> impl Iterator<Item = NodeId> + Clone {
        self.voters(id).filter(move |other| *other != id)
    }
}

/// The message of a rule that was applied, linked to the moment when that happened.
pub(super) fn quoted(moment: Moment, note: &Note) -> Sentence {
    past::quoted(&ABOUT, moment, note)
}
