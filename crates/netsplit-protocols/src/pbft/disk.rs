//! A server's persistent state. Everything that a server has sent can be derived from it, so a restarted
//! server is merely behind rather than faulty.

use std::collections::BTreeMap;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::protocol;

use super::new_view::{NewView, ViewChange};
use super::proposal::{Certificate, Checkpoint, Proposal, Request};
use super::types::{SequenceNumber, View};

/// The persistent state of a server.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Disk {
    /// The view that the server is in or has requested. Never decreases.
    pub view: View,
    /// The NEW-VIEW of the last view that the server entered. View 0 starts without a message.
    pub new_view: NewView,
    /// The last stable checkpoint; its number is the low watermark (§4.3).
    pub checkpoint: Checkpoint,
    /// The entries for the sequence numbers after the checkpoint.
    pub log: BTreeMap<SequenceNumber, Entry>,
}

/// A server's state for one sequence number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Entry {
    /// The proposal accepted in the current view; at most one per view.
    pub accepted: Option<Proposal>,
    /// The latest proposal that a quorum has accepted. No other can be prepared in that view.
    pub prepared: Option<Certificate>,
    /// The proposal that a quorum has prepared. It is final.
    pub committed: Option<Certificate>,
}

impl Entry {
    /// The requests of its proposals.
    pub(super) fn requests(&self) -> impl Iterator<Item = Request> + use<> {
        let [prepared, committed] = [self.prepared, self.committed].map(|it| Some(it?.proposal));
        [self.accepted, prepared, committed].into_iter().filter_map(|proposal| proposal?.request)
    }
}

/// One atomic write.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Write {
    /// The server requests a view and accepts nothing more in earlier views.
    AskForView(View),
    /// The server enters a view.
    EnterView(NewView),
    /// The server accepts a proposal.
    Accept(Proposal),
    /// A proposal is prepared.
    Prepared(Certificate),
    /// A proposal is committed.
    Committed(Certificate),
    /// A checkpoint is stable and replaces all entries up to it.
    Stable(Checkpoint),
}

impl protocol::Disk for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::AskForView(view) => {
                self.view = *view;
                self.log.values_mut().for_each(|entry| entry.accepted = None);
            }
            Write::EnterView(new_view) => {
                (self.view, self.new_view) = (new_view.view, new_view.clone());
                self.log.values_mut().for_each(|entry| entry.accepted = None);
            }
            Write::Accept(proposal) => self.entry_of(proposal).accepted = Some(*proposal),
            Write::Prepared(certificate) => {
                self.entry_of(&certificate.proposal).prepared = Some(*certificate);
            }
            Write::Committed(certificate) => {
                self.entry_of(&certificate.proposal).committed = Some(*certificate);
            }
            Write::Stable(checkpoint) => {
                self.log = self.log.split_off(&checkpoint.number().next());
                self.checkpoint = checkpoint.clone();
            }
        }
    }
}

impl Disk {
    fn entry_of(&mut self, proposal: &Proposal) -> &mut Entry {
        self.log.entry(proposal.number).or_default()
    }

    /// The entry for this sequence number.
    pub fn entry(&self, number: SequenceNumber) -> Entry {
        self.log.get(&number).copied().unwrap_or_default()
    }

    /// Returns whether the server is active in its view, rather than waiting for the view to start.
    pub(crate) fn is_in_view(&self) -> bool {
        self.new_view.view == self.view
    }

    /// The highest sequence number assigned to a request.
    pub(crate) fn last_number(&self) -> SequenceNumber {
        let is_taken = |entry: &Entry| entry.accepted.is_some() || entry.committed.is_some();
        let taken = self.log.iter().rev().find(|(_, entry)| is_taken(entry));
        taken.map_or(self.checkpoint.number(), |(number, _)| *number)
    }

    /// Returns whether the request has a sequence number in this view.
    pub(crate) fn has_number(&self, request: &Request) -> bool {
        let accepted = self.log.values().filter_map(|entry| entry.accepted);
        accepted.map(|proposal| proposal.request).any(|accepted| accepted == Some(*request))
    }

    /// The commit certificates after a sequence number.
    pub(crate) fn committed_after(&self, number: SequenceNumber) -> impl Iterator<Item = Certificate> {
        self.log.range(number.next()..).filter_map(|(_, entry)| entry.committed)
    }

    /// The VIEW-CHANGE message with which the server requests its view.
    pub(crate) fn view_change(&self) -> ViewChange {
        let prepared = self.log.values().filter_map(|entry| entry.prepared).collect();
        ViewChange { view: self.view, checkpoint: self.checkpoint.clone(), prepared }
    }
}
