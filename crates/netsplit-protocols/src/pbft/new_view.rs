//! The view change messages, and how a new view is derived from them (§4.4).

use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

use super::proposal::{Certificate, Checkpoint, Proposal};
use super::types::{SequenceNumber, View};
use crate::quorum::ServerSet;

/// A server requests a view and reports its state from earlier views.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct ViewChange {
    /// The requested view.
    pub view: View,
    /// The server's last stable checkpoint.
    pub checkpoint: Checkpoint,
    /// The latest prepared certificate for each sequence number after the checkpoint.
    pub prepared: Rc<[Certificate]>,
}

/// A primary starts its view.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct NewView {
    /// The new view.
    pub view: View,
    /// The quorum of servers that requested the view, with their VIEW-CHANGE messages.
    pub view_changes: Rc<[(NodeId, ViewChange)]>,
    /// The renewed proposals, one per sequence number after the latest stable checkpoint.
    pub proposals: Rc<[Proposal]>,
}

impl ViewChange {
    /// Returns whether every claim in the message is signed by a quorum.
    pub(crate) fn is_proven(&self, quorum: u32) -> bool {
        let proves = |certificate: &Certificate| {
            certificate.proposal.view < self.view && certificate.signers.count() >= quorum
        };
        self.checkpoint.is_stable(quorum) && self.prepared.iter().all(proves)
    }
}

impl NewView {
    /// §4.4: each sequence number up to the last prepared one gets the request prepared for it in the latest
    /// view, or the null request if there is none. Every server computes the same result from the same view
    /// changes.
    pub(crate) fn following_from(view: View, view_changes: Rc<[(NodeId, ViewChange)]>) -> Self {
        let prepared = || view_changes.iter().flat_map(|(_, change)| change.prepared.iter());
        let propose = |number| {
            let told = prepared().filter(|certificate| certificate.proposal.number == number);
            let latest = told.max_by_key(|certificate| certificate.proposal.view);
            let request = latest.and_then(|certificate| certificate.proposal.request);
            Proposal { view, number, request }
        };
        let first = latest_checkpoint(&view_changes).number().next();
        let last = prepared().map(|certificate| certificate.proposal.number).max().unwrap_or_default();
        let proposals = (first.0..=last.0).map(SequenceNumber).map(propose).collect();
        Self { view, view_changes, proposals }
    }

    /// Returns whether a quorum requested the view and the proposals follow from its VIEW-CHANGE messages.
    pub(crate) fn is_proven(&self, quorum: u32) -> bool {
        let askers: ServerSet = self.view_changes.iter().map(|(server, _)| *server).collect();
        askers.count() >= quorum
            && self.view_changes.iter().all(|(_, change)| change.view == self.view)
            && *self == Self::following_from(self.view, self.view_changes.clone())
    }

    /// The latest stable checkpoint in any of the VIEW-CHANGE messages.
    pub fn checkpoint(&self) -> Checkpoint {
        latest_checkpoint(&self.view_changes)
    }
}

fn latest_checkpoint(view_changes: &[(NodeId, ViewChange)]) -> Checkpoint {
    let checkpoints = view_changes.iter().map(|(_, change)| &change.checkpoint);
    checkpoints.max_by_key(|checkpoint| checkpoint.number()).cloned().unwrap_or_default()
}
