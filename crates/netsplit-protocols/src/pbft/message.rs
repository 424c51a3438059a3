//! Messages between servers and clients. The sender id on the envelope stands in for a signature.

use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::protocol;

use super::new_view::{NewView, ViewChange};
use super::proposal::{Certificate, Checkpoint, Proposal, Request};
use super::state_machine::{Answer, StateMachine};
use super::types::{SequenceNumber, Timestamp, View};
use crate::kit::tables::messages;

/// A PBFT message.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub enum Message {
    /// A client request, sent by the client or forwarded by a server (§4.1).
    Request(Request),
    /// The primary assigns a sequence number to a request (§4.2).
    PrePrepare(Proposal),
    /// A backup accepts the proposal (§4.2).
    Prepare(Proposal),
    /// A server knows that a quorum has accepted the proposal (§4.2).
    Commit(Proposal),
    /// A server sends a client the result of its request (§4.2).
    Reply(Reply),
    /// A server announces the state that it has reached (§4.3).
    Checkpoint(StateMachine),
    /// A server requests another view (§4.4).
    ViewChange(ViewChange),
    /// A primary starts its view (§4.4).
    NewView(NewView),
    /// A waiting server reports its progress, so that others can send what it missed.
    Status(Status),
    /// The state that a server missed (§4.3).
    StateTransfer(StateTransfer),
}

/// One server's response to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Reply {
    /// The server's view, from which the client learns who is primary.
    pub view: View,
    /// Identifies the client's request.
    pub timestamp: Timestamp,
    /// The result of the request.
    pub answer: Answer,
}

/// A server's progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Status {
    /// The last view that the server entered.
    pub view: View,
    /// The sequence number of its last stable checkpoint.
    pub checkpoint: SequenceNumber,
    /// The last sequence number that it executed.
    pub last_executed: SequenceNumber,
}

/// The requests that another server has already executed, with proofs.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct StateTransfer {
    /// The last stable checkpoint.
    pub checkpoint: Checkpoint,
    /// The commit certificates after the checkpoint.
    pub committed: Rc<[Certificate]>,
}

messages! { Message;
    REQUEST: Message::Request(_) => "REQUEST", "request", 'w', Client;
    PRE_PREPARE: Message::PrePrepare(_) => "PRE-PREPARE", "pre-prepare", 'P', Lead;
    PREPARE: Message::Prepare(_) => "PREPARE", "prepare", 'p', Assent;
    COMMIT: Message::Commit(_) => "COMMIT", "commit", 'c', Assent;
    REPLY: Message::Reply(_) => "REPLY", "answer", '↵', Client;
    CHECKPOINT: Message::Checkpoint(_) => "CHECKPOINT", "checkpoint", 'C', Info;
    VIEW_CHANGE: Message::ViewChange(_) => "VIEW-CHANGE", "view change", 'V', Contend;
    NEW_VIEW: Message::NewView(_) => "NEW-VIEW", "new view", 'N', Lead;
    STATUS: Message::Status(_) => "STATUS", "status", 's', Info;
    STATE: Message::StateTransfer(_) => "STATE", "state", 'S', Info;
}

/// Bytes of addresses, lengths and signature in every message, including each message quoted in a proof.
const HEADER: u32 = 100;
/// Sizes in bytes of a request, of numbers plus a digest that replaces a request, and of a state, which is small here.
const REQUEST_SIZE: u32 = 48;
const DIGEST_SIZE: u32 = 40;
const STATE_SIZE: u32 = 400;

impl protocol::Message for Message {
    /// The size according to the paper: digests where this model carries full contents, and one signed
    /// message per signer.
    fn wire_size(&self) -> u32 {
        let proofs = |certificates: &[Certificate]| -> u32 {
            certificates.iter().map(|certificate| certificate.signers.count() * (HEADER + DIGEST_SIZE)).sum()
        };
        let change = |change: &ViewChange| HEADER + DIGEST_SIZE + proofs(&change.prepared);
        HEADER
            + match self {
                Self::Request(_) => REQUEST_SIZE,
                Self::PrePrepare(_) => DIGEST_SIZE + REQUEST_SIZE,
                Self::Prepare(_) | Self::Commit(_) | Self::Checkpoint(_) => DIGEST_SIZE,
                Self::Reply(_) | Self::Status(_) => 24,
                Self::ViewChange(own) => change(own),
                Self::NewView(new_view) => {
                    let proposals = new_view.proposals.len() as u32 * (HEADER + DIGEST_SIZE);
                    proposals + new_view.view_changes.iter().map(|(_, told)| change(told)).sum::<u32>()
                }
                Self::StateTransfer(transfer) => STATE_SIZE + proofs(&transfer.committed),
            }
    }

    fn kind(&self) -> u8 {
        kind_of(self)
    }
}
