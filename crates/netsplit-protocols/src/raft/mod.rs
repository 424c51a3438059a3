//! Raft: a replicated log with a strong leader (Ongaro and Ousterhout, *In Search of an Understandable
//! Consensus Algorithm (Extended Version)*, 2014; Ongaro's dissertation for what goes beyond it).
//!
//! # Rule card
//!
//! | where | rule | file |
//! |---|---|---|
//! | §5.1 | a server that sees a higher term adopts it and becomes a follower | `server.rs` |
//! | §5.2 | a server that hears from no leader starts an election; one vote per term; a majority wins | `election.rs` |
//! | §5.3 | the leader appends and replicates; followers delete only entries that conflict with a new one | `replication.rs`, `append.rs` |
//! | §5.4.1 | no vote for a candidate whose log is less up-to-date | `election.rs` |
//! | §5.4.2 | counting replicas commits entries of the leader's own term only | `commit.rs` |
//! | §6 | a configuration is a log entry; several voters change through a joint one | `orders.rs`, `membership.rs`, `members.rs` |
//! | §7 | a snapshot replaces applied entries; a follower that needs those gets the snapshot | `snapshot.rs`, `send_snapshot.rs`, `install_snapshot.rs` |
//! | §8 | clients find the leader; each command takes effect at most once; reads need proof of leadership | `client.rs`, `requests.rs`, `reads.rs` |
//! | dissertation §3.10 | a leader hands over to a voter that has its whole log | `transfer.rs` |
//! | dissertation §6.4 | a follower serves a read once it has applied the leader's commit index | `follower_reads.rs` |
//! | etcd | followers forward writes; no change endangers the quorum; an empty disk is no member | `forwarding.rs`, `health.rs`, `empty_disk.rs` |
//! | etcd | a client takes the servers in turn, and repeats no write | `rotation.rs` |
//! | dissertation §10.2.1 | the leader syncs entries while it sends them | `leader_disk.rs` |
//! | Figure 2 | term, vote and log are durable before anything is acknowledged | `disk.rs`, [`Server`] |
//!
//! # Model card
//!
//! Assumptions: messages may be delayed, lost, duplicated and reordered, but not forged. Servers may crash
//! and restart at any time, and data that their disks reported as durable survives. Under these assumptions
//! the five safety properties of Figure 3 always hold (see [`RaftProperties`]).
//!
//! A leader is elected and requests get responses as long as the servers of a majority can all reach each
//! other, any other server that reaches one of them is connected to all in both directions (Howard and
//! Abraham, *Raft does not Guarantee Liveness in the face of Network Faults*, 2020), and messages, disks and
//! heartbeats take much less time than any election timeout.
//!
//! Raft never reads the time of day. Leases measure elapsed time, and are safe only as long as clocks drift
//! less than `clock_drift_bound` and are not set. The note that reports how long a server has waited also
//! measures elapsed time, but does not affect behavior.
//!
//! # Departures from the paper
//!
//! - RPCs are pairs of one-way messages, so AppendEntries replies carry the index they match up to (or the
//!   index they reject) and the round they reply to; candidateId and leaderId are the sender.
//! - RequestVote is sent only once the term, vote and log that it reports are durable. The paper requires
//!   this of replies; without it, a crash could lose the log for which votes were granted.
//! - A leader has at most one non-empty AppendEntries in flight per follower, and resends it with a heartbeat
//!   once a whole round has passed without a reply; other heartbeats are empty.
//! - CheckQuorum allows one election timeout for a round of heartbeats to be acknowledged, one round at a
//!   time, so a leader that is cut off steps down after one such timeout, or two at most.
//! - A removed server gets entries until its removal is committed, so that it usually learns of it.
//! - With `read_mode` local, only a server that believes it is the leader responds; others redirect the client.

mod about;
mod append;
mod cards;
mod check_quorum;
mod choices;
mod client;
mod commit;
mod config;
mod contact;
mod describe;
mod disk;
mod dispatch;
mod election;
mod empty_disk;
mod entry;
mod evidence;
mod flaws;
mod follower_reads;
mod forwarding;
mod health;
mod install_snapshot;
mod leader_disk;
mod leadership;
mod lease;
mod log;
mod members;
mod membership;
mod message;
mod observer;
mod order_ends;
mod orders;
mod pre_vote;
mod properties;
mod questions;
mod reads;
mod replication;
mod requests;
mod rotation;
mod rules;
mod send_snapshot;
mod sequences;
mod server;
mod snapshot;
mod state_machine;
mod suffix;
pub mod tables;
#[cfg(test)]
mod tests;
mod transfer;
mod types;
mod views;

use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;
use crate::quorum;

pub use crate::quorum::ServerSet;
pub(crate) use about::role;
pub use choices::{Backtracking, ReadMode};
pub use client::{Client, Pending};
pub use config::Config;
pub use contact::Contact;
pub use disk::{Disk, Write};
pub use entry::{Command, Entries, Entry, Payload};
pub use flaws::Flaws;
pub use leadership::{Leadership, PendingRead, Progress};
pub use lease::Lease;
pub use log::Log;
pub use message::{
    Answer, AppendEntries, AppendEntriesReply, AppendResult, ClientReply, Message, PreVoteReply, RequestVote,
    RequestVoteReply,
};
pub use properties::RaftProperties;
pub use server::{Role, Server};
pub use state_machine::StateMachine;
pub use types::{LogIndex, Round, Serial, Term};

/// The protocol, which [`boot`] starts.
#[derive(Clone, Copy, Debug)]
pub enum Raft {}

impl Protocol for Raft {
    type Config = Config;
    type Message = Message;
    type Disk = Disk;
    type Server = Server;
    type Client = Client;
}

boots!(Raft, watched by RaftProperties);
