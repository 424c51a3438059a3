//! Multi-Paxos: a log in which each entry is chosen by Paxos (Lamport, *Paxos Made Simple*, 2001; Howard,
//! Malkhi and Spiegelman, *Flexible Paxos*, 2016, for non-majority quorums).
//!
//! # Rule card
//!
//! | section | rule | file |
//! |---|---|---|
//! | §2.2, phase 1 | a proposer asks a quorum to promise its ballot, once for all entries | `proposer.rs` |
//! | §2.2, phase 1 | an acceptor promises a ballot higher than all others, and reports what it has accepted | `acceptor.rs` |
//! | §2.2, phase 2 | a proposer adopts the reported proposal with the highest ballot | `proposer.rs` |
//! | §2.2, phase 2 | an acceptor accepts unless it has promised a higher ballot | `acceptor.rs` |
//! | §2.3 | a value is chosen once a quorum has accepted it; the others are notified | `leader.rs`, `learner.rs` |
//! | §2.4 | one proposer at a time: a server that hears from no leader for a while starts phase 1 | `proposer.rs` |
//! | §2.5 | promises and accepted proposals are on disk before they are announced | `disk.rs` |
//! | §3 | the leader assigns requests to the next entries, and fills gaps with no-ops | `leader.rs` |
//!
//! An *entry* of the log is what the paper calls an instance of the consensus algorithm.
//!
//! # Where we depart from the paper
//!
//! - Every server is a proposer, an acceptor and a learner, and the leader announces chosen values to the others.
//! - Acceptors send rejections, so that a proposer whose ballot is too low gives up at once (as §2.5 recommends).
//! - In addition to accepted proposals, a promise carries the chosen entries that its proposer lacks.
//! - Leaders are elected after a timeout, as in Raft, so that the two can be compared. The paper leaves the
//!   method open (§2.4).

mod about;
mod acceptor;
mod ballot;
mod cards;
mod config;
mod describe;
mod disk;
mod evidence;
mod leader;
mod learner;
mod message;
mod properties;
mod proposer;
mod questions;
mod rules;
mod sequences;
mod server;
mod state_machine;
#[cfg(test)]
mod tests;

use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;
use crate::kit::client::{Client, clients};

pub use ballot::Ballot;
pub use config::{Config, Flaws};
pub use disk::{Chosen, Disk, Proposal, Write};
pub use leader::{Leadership, UnderWay};
pub use message::Message;
pub use properties::PaxosProperties;
pub use proposer::Campaign;
pub use server::{Role, Server};
pub use state_machine::{Request, StateMachine};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum MultiPaxos {}

impl Protocol for MultiPaxos {
    type Config = Config;
    type Message = Message;
    type Disk = Disk;
    type Server = Server;
    type Client = Client;
}

boots!(MultiPaxos, watched by PaxosProperties);

use about::timer;
clients!(MultiPaxos: Message::Client, timer::CLIENT_TIMEOUT, client_timeout, timer::CLIENT_RETRY, client_retry);
use rules::{
    CLIENT_CAS, CLIENT_FOLLOW, CLIENT_READ, CLIENT_READ_DONE, CLIENT_REFUSED, CLIENT_RETRY, CLIENT_UNKNOWN,
    CLIENT_WRITE, CLIENT_WRITE_DONE,
};
