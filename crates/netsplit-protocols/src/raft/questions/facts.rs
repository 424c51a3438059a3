//! The facts that answers are based on: the state of all servers and the run's message history. No single
//! server knows all of this; the answers are for an outside observer.

use std::ops::Deref;

use netsplit_sim::describe::Sentence;
use netsplit_sim::history::Moment;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::Note;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::super::Raft;
use super::super::about::ABOUT;
use super::super::leadership::Leadership;
use super::super::quorum;
use super::super::server::Role;
use super::super::types::{LogIndex, Term};
use crate::kit::past::{self, Past};

/// The world at the cursor and the run's past.
pub(super) struct Facts<'a> {
    pub(super) world: &'a World<Raft>,
    pub(super) past: Past<'a>,
}

impl<'a> Deref for Facts<'a> {
    type Target = Past<'a>;

    fn deref(&self) -> &Past<'a> {
        &self.past
    }
}

impl Facts<'_> {
    pub(super) fn servers(&self) -> u32 {
        u32::from(self.world.topology().servers)
    }

    pub(super) fn majority(&self) -> u32 {
        quorum::majority(self.servers())
    }

    pub(super) fn term(&self, id: NodeId) -> Term {
        self.world.disk(id).current_term
    }

    /// The highest entry that a server knows to be committed; none for a crashed server.
    pub(super) fn commit_index(&self, id: NodeId) -> LogIndex {
        self.world.server(id).map_or(LogIndex::NONE, |server| server.commit_index)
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

    pub(super) fn others(&self, id: NodeId) -> impl Iterator<Item = NodeId> + Clone {
        self.world.topology().servers().filter(move |other| *other != id)
    }
}

/// The message of a rule that was applied, linked to the moment when that happened.
pub(super) fn quoted(moment: Moment, note: &Note) -> Sentence {
    past::quoted(&ABOUT, moment, note)
}

/// `3 of 5 servers`.
pub(super) fn share(count: u32, facts: &Facts<'_>) -> String {
    say!("{count} of {all} servers", count, all = facts.servers())
}
