//! Proposals, and proofs that enough servers have agreed to them. Signatures cannot be forged, so a proof is
//! the list of signers.

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;

use super::state_machine::StateMachine;
use super::types::{SequenceNumber, Timestamp, View};
use crate::quorum::ServerSet;

/// A request signed by its client, so that no server can forge one (§4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Request {
    /// The client that sends the request and receives the replies.
    pub client: NodeId,
    /// Increases with each of a client's requests. A retry has the same timestamp.
    pub timestamp: Timestamp,
    /// The requested operation.
    pub operation: Operation,
}

/// A request with a sequence number and a view: the subject of PRE-PREPARE, PREPARE and COMMIT (§4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Proposal {
    /// The view in which it was proposed.
    pub view: View,
    /// The position in the execution order.
    pub number: SequenceNumber,
    /// The request; `None` is the null request, which does nothing (§4.4).
    pub request: Option<Request>,
}

/// A proposal and the servers that signed a vote for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub struct Certificate {
    /// The proposal that was voted for.
    pub proposal: Proposal,
    /// The servers that signed.
    pub signers: ServerSet,
}

/// The state after a sequence number, and the servers that signed it (§4.3).
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Checkpoint {
    /// The state.
    pub state: StateMachine,
    /// The servers that have reached this state.
    pub signers: ServerSet,
}

impl Checkpoint {
    /// The last sequence number included in the state.
    pub fn number(&self) -> SequenceNumber {
        self.state.last_executed()
    }

    /// Returns whether a quorum has signed the checkpoint. The initial state needs no proof.
    pub(crate) fn is_stable(&self, quorum: u32) -> bool {
        self.number() == SequenceNumber::default() || self.signers.count() >= quorum
    }
}
