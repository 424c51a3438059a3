//! One request per sequence number (§4.2, §4.5.1): honest servers never disagree on what is prepared or
//! committed, within a view or across views.

use std::collections::BTreeMap;

use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::world::World;

use super::{Report, honest};
use crate::pbft::Pbft;
use crate::pbft::about::property;
use crate::pbft::disk::Entry;
use crate::pbft::proposal::{Certificate, Proposal, Request};
use crate::pbft::rules;
use crate::pbft::types::{SequenceNumber, View};

/// The first prepared and committed requests seen at any honest server.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Numbers {
    prepared: BTreeMap<(SequenceNumber, View), Option<Request>>,
    committed: BTreeMap<SequenceNumber, (NodeId, Proposal)>,
}

impl Numbers {
    /// Checks an honest server's disk after an event at that server.
    pub(super) fn check(&mut self, world: &World<Pbft>, id: NodeId, report: &mut Report<'_>) {
        for (number, entry) in &world.disk(id).log {
            self.check_prepared(id, entry, report);
            let is_news = self.check_committed(id, entry, report);
            self.check_accepted(id, entry, report);
            if is_news {
                honest(world)
                    .for_each(|other| self.check_accepted(other, &world.disk(other).entry(*number), report));
            }
        }
        self.forget(world);
    }

    /// §4.2: no two requests are prepared with the same sequence number in one view.
    fn check_prepared(&mut self, id: NodeId, entry: &Entry, report: &mut Report<'_>) {
        let Some(Certificate { proposal, .. }) = entry.prepared else { return };
        let Proposal { view, number, request } = proposal;
        report.tested(property::ONE_PREPARED);
        if *self.prepared.entry((number, view)).or_insert(request) != request {
            let note = Note::new(rules::PREPARED_DIFFERENTLY, [node(id), number.0, view.0]);
            report.violated(property::ONE_PREPARED, note);
        }
    }

    /// §4.5.1: all honest servers execute the same request for a sequence number. Returns whether this server
    /// is the first to commit it.
    fn check_committed(&mut self, id: NodeId, entry: &Entry, report: &mut Report<'_>) -> bool {
        let Some(Certificate { proposal, .. }) = entry.committed else { return false };
        let Some((first, known)) = self.committed.get(&proposal.number) else {
            self.committed.insert(proposal.number, (id, proposal));
            return true;
        };
        report.tested(property::ONE_REQUEST);
        if known.request != proposal.request {
            let note = Note::new(rules::EXECUTED_DIFFERENTLY, [node(*first), node(id), proposal.number.0]);
            report.violated(property::ONE_REQUEST, note);
        }
        false
    }

    /// §4.5.1: a request committed in one view carries over to all later views.
    fn check_accepted(&self, id: NodeId, entry: &Entry, report: &mut Report<'_>) {
        let Some(accepted) = entry.accepted else { return };
        let Some((_, committed)) = self.committed.get(&accepted.number) else { return };
        report.tested(property::COMMITTED_STAYS);
        if accepted.view > committed.view && accepted.request != committed.request {
            let note = Note::new(rules::COMMITTED_LOST, [node(id), accepted.number.0, accepted.view.0]);
            report.violated(property::COMMITTED_STAYS, note);
        }
    }

    /// Discards the sequence numbers that every honest server has passed, which can no longer cause a violation.
    fn forget(&mut self, world: &World<Pbft>) {
        let Some((oldest, _)) = self.committed.first_key_value() else { return };
        let behind_all =
            honest(world).map(|id| world.durable(id).checkpoint.number()).min().unwrap_or_default();
        if *oldest <= behind_all {
            self.committed = self.committed.split_off(&behind_all.next());
            self.prepared = self.prepared.split_off(&(behind_all.next(), View::default()));
        }
    }
}
