//! Election Safety (Figure 3): at most one leader can be elected in a given term.

use netsplit_sim::footprint::Footprint;
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::{Change, Report};
use crate::raft::about::property;
use crate::raft::rules;
use crate::raft::types::Term;

/// The leader of each term, including past leaders. Shared between clones until the next election.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Leaders(Rc<BTreeMap<Term, NodeId>>);

impl Leaders {
    /// Checks whether the server has just become leader in a term that had another leader.
    pub(super) fn check(&mut self, step: &Change<'_>, report: &mut Report<'_>) {
        if !step.now.leads {
            return;
        }
        report.tested(property::ELECTION_SAFETY);
        let term = step.now.term;
        match self.0.get(&term) {
            None => {
                Rc::make_mut(&mut self.0).insert(term, step.id);
            }
            Some(other) if *other != step.id => {
                let note = Note::new(rules::TWO_LEADERS, [node(*other), node(step.id), term.0]);
                report.violated(property::ELECTION_SAFETY, note);
            }
            Some(_) => {}
        }
    }
}
