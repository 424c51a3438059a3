//! PBFT: a replicated state machine that tolerates lying servers (Castro and Liskov, *Practical Byzantine
//! Fault Tolerance*, OSDI 1999, whose sections are cited here; *Practical Byzantine Fault Tolerance and
//! Proactive Recovery*, TOCS 2002).
//!
//! # Rule card
//!
//! | section | rule | file |
//! |---|---|---|
//! | §4 | any two quorums share an honest server; any f + 1 servers include an honest one | `config.rs` |
//! | §4.1 | a client accepts a result once f + 1 replies match | `client.rs` |
//! | §4.2 | pre-prepare, prepare, commit: one request per sequence number | `agreement.rs` |
//! | §4.2 | requests are executed in order, once each, and every server replies | `execution.rs`, `state_machine.rs` |
//! | §4.3 | a state signed by a quorum replaces the log up to that point | `checkpoints.rs` |
//! | §4.4 | a server that times out requests the next view, which starts with all prepared requests | `view_change.rs`, `new_view.rs` |
//!
//! Recovery from lost messages is in `catching_up.rs`, and the behaviour of liars is in `liars.rs`.
//!
//! # Model card
//!
//! Assumptions: at most f of 3f + 1 servers lie. They may stay silent, equivocate and collude, but cannot
//! forge signatures. The sender id on a message is its signature, and a proof is the set of signers
//! ([`Certificate`]). The other servers may crash and restart, and data that their disks reported as durable
//! survives. Messages may be lost, duplicated, delayed and reordered.
//!
//! Guarantees: the properties of [`PbftProperties`] hold for honest servers and all clients. Requests get
//! responses while 2f + 1 honest servers can reach each other and message and disk latencies are well below
//! `view_change_timeout`.
//!
//! # Where we depart from the paper
//!
//! - Servers persist their votes before sending them, and do not count as faulty when they restart.
//! - PREPARE, COMMIT and CHECKPOINT carry the request or the state itself instead of its digest. Hence 2f + 1
//!   COMMITs are enough to execute a request, even for a server that has not seen its PRE-PREPARE.
//! - With n servers, where n is not 3f + 1, a quorum is ⌊(n + f) / 2⌋ + 1. Three servers tolerate no liar.
//! - The primary also requests another view if nothing is executed.
//! - Retransmission follows the idea of the 2002 paper, but not its messages (`catching_up.rs`).
//! - No batches, tentative execution, read-only requests, authentication codes or proactive recovery.

mod about;
mod agreement;
mod cards;
mod catching_up;
mod checkpoints;
mod client;
mod config;
mod describe;
mod disk;
mod evidence;
mod execution;
mod liars;
mod message;
mod new_view;
mod properties;
mod proposal;
mod questions;
mod rules;
mod server;
mod state_machine;
#[cfg(test)]
mod tests;
mod types;
mod view_change;
mod views;

use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;

pub use client::Client;
pub use config::{Behaviour, Config, Flaws};
pub use disk::{Disk, Entry, Write};
pub use message::{Message, Reply, StateTransfer, Status};
pub use new_view::{NewView, ViewChange};
pub use properties::PbftProperties;
pub use proposal::{Certificate, Checkpoint, Proposal, Request};
pub use server::{Role, Server, Votes};
pub use state_machine::{Answer, StateMachine};
pub use types::{SequenceNumber, Timestamp, View};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum Pbft {}

impl Protocol for Pbft {
    type Config = Config;
    type Message = Message;
    type Disk = Disk;
    type Server = Server;
    type Client = Client;
}

boots!(Pbft, watched by PbftProperties);
