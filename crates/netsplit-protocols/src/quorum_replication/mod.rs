//! Quorum replication over a ring (DeCandia et al., *Dynamo: Amazon's Highly Available Key-value Store*,
//! 2007; Preguiça et al., *Dotted Version Vectors*, 2010; the legs of a write and a read are named as in
//! Bailis et al., *Probabilistically Bounded Staleness*, 2012).
//!
//! # Rule card
//!
//! | section | rule | file |
//! |---|---|---|
//! | §4.2, §4.3 | virtual nodes on a ring; a key's home replicas and their successors | `ring.rs`, `targets.rs` |
//! | §4.4 | dots, causal pasts and siblings, or the latest timestamp | `object.rs`, [`crate::version_vector`] |
//! | §4.5 | any server coordinates: it contacts all N replicas, and W or R must reply | `coordinate.rs`, `replies.rs`, `replica.rs` |
//! | §4.6 | stand-ins count in sloppy quorums and hand off their data | `targets.rs`, `detector.rs`, `handoff.rs` |
//! | §4.7 | replicas compare Merkle trees | `merkle.rs`, `anti_entropy.rs` |
//! | §4.8, §4.9 | servers join and leave; keys move | `membership.rs`, `ring_change.rs` |
//! | §5 | read repair | `read_repair.rs` |
//! | §6.1 | a write buffer may be trusted instead of the disk | `disk.rs` |
//! | Cassandra | replicas in each region; levels; reads that ask only some | `placement.rs`, `level.rs`, `demand.rs` |
//! | Cassandra | deletes; hints at the coordinator; gradual ring changes | `tombstones.rs`, `hints.rs`, `transition.rs` |
//!
//! # What a configuration guarantees
//!
//! - Strict, R + W > N: a read that starts after a write was acknowledged sees that write or one that
//!   replaced it, so the store is regular. It is no stronger: during a write, reads can return the new value
//!   and then the old one.
//! - 2 W > N: if one write starts after another was acknowledged, some server sees both.
//! - Sloppy: a write is stored on any W servers that reply; a read sees it only if it reaches one of them.
//! - `last_writer_wins` keeps one version, however many were acknowledged; siblings lose none.
//!
//! # Where we depart from the paper
//!
//! See `cards.rs`, which the page also displays: any server assigns dots to writes; dots and epochs; one
//! Merkle tree per pair of servers; ring changes are sent directly to all servers; keys move at once.

mod about;
mod anti_entropy;
mod cards;
mod cassandra_cards;
mod client;
mod config;
mod coordinate;
mod coordination;
mod copies;
mod demand;
mod describe;
mod detector;
mod disk;
mod dispatch;
mod driver;
mod evidence;
mod handoff;
mod hints;
mod job;
mod jobs;
pub mod level;
mod membership;
mod merkle;
mod message;
mod object;
mod order_ends;
mod orders;
mod placement;
mod properties;
mod questions;
mod read_repair;
mod relay;
mod replica;
mod replies;
mod ring;
mod ring_change;
mod rules;
mod sequences;
mod server;
mod store;
mod targets;
#[cfg(test)]
mod tests;
mod timestamp_properties;
mod tombstones;
mod trail;
mod transition;
mod views;

use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;

pub use client::{Client, Pending};
pub use config::{Config, Flaws, Propagation, Quorum};
pub use coordination::{Coordination, Task};
pub use disk::{Hints, Kept, Write};
pub use membership::{Entry, Membership};
pub use message::{
    Action, Answer, Batch, Exchange, Message, OpId, Outcome, ReplicaWrite, Request, Ticket, Tree,
};
pub use object::{Object, Reconciliation, Stored};
pub use placement::replication_factors;
pub use properties::QuorumProperties;
pub use ring::{Homes, Position, Ring, Token};
pub use server::Server;
pub use store::Store;

/// The protocol, which [`boot`] starts.
#[derive(Clone, Copy, Debug)]
pub enum QuorumReplication {}

impl Protocol for QuorumReplication {
    type Config = Config;
    type Message = Message;
    type Disk = Kept;
    type Server = Server;
    type Client = Client;
}

boots!(QuorumReplication, watched by QuorumProperties);
