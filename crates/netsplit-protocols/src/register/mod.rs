//! A replicated register in several designs, which differ in how they respond while a wall is active.
//!
//! Here consistency means an atomic (linearizable) register, and availability means a response from every
//! server that is up (Gilbert and Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services*, 2002). The parameter `design` selects one of these:
//!
//! | design | what it does | given up behind a wall |
//! |---|---|---|
//! | `cp` | multi-writer ABD: two majority round trips for reads and writes (Lynch and Shvartsman, *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts*, 1997) | availability |
//! | `ap` | every replica responds immediately and replicates later; differences are joined using clocks, version vectors or the data type | consistency |
//! | `ca` | a primary with synchronous backups, which assumes that there are no partitions | availability; with failover, consistency |
//!
//! Without a wall, the same choice is a tradeoff between latency and consistency (Abadi, *Consistency
//! Tradeoffs in Modern Distributed Database System Design*, 2012). Each operation may make its own tradeoff
//! by specifying how many replicas it waits for.
//!
//! # Rule card
//!
//! | where | rule | file |
//! |---|---|---|
//! | §3 | `cp`: reads and writes query a majority, then store on a majority | `consistent.rs`, `coordination.rs` |
//! | – | `ap`: every replica responds, replicates, compares and joins | `available.rs` |
//! | – | `ca`: the primary handles one job at a time | `primary_backup/` |
//! | – | `ca`: which server is primary, and which takes over | `primary_backup/role.rs` |
//! | – | `ca`: a server that may have missed writes leads only if no other can have more | `primary_backup/catching_up.rs` |
//! | – | the state of a replica, and how states are joined | `state/` |
//! | – | a client sends a request once, and may never learn the outcome | `client.rs` |
//!
//! # Model card
//!
//! Assumptions: messages may be delayed, lost, duplicated and reordered, but not forged. Servers may crash
//! and restart, and data that their disks reported as durable survives.
//!
//! Guarantees: `cp` is linearizable, and responds wherever a majority is up and connected. `ap` responds
//! wherever a server is up, and replicas that received the same updates are equal. `ca` is linearizable, and
//! completes writes only while all servers are up and connected. With failover it survives crashes, but loses
//! consistency if a live server is not heard from in time.
//!
//! # Departures from the papers
//!
//! - A server coordinates on behalf of the client, as in modern data stores; the tag still names the client.
//! - A tag also names the client's operation: a client that never learned the outcome of a write may choose
//!   the same number again, and the algorithm treats it as a new client.
//! - A coordinator gives up after several attempts. It rejects the operation if no store request was sent,
//!   and otherwise reports an unknown outcome. In the paper it keeps waiting.
//! - A `cp` read may request fewer replicas than a majority, and then stores nothing. A write may not.

mod about;
mod available;
mod cards;
mod client;
mod config;
mod consistent;
mod coordination;
mod describe;
mod design;
mod disk;
mod evidence;
mod message;
mod primary_backup;
mod properties;
mod questions;
mod rules;
mod sequences;
mod server;
mod state;
#[cfg(test)]
mod tests;
mod types;
mod views;

use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;

pub use client::{Client, LastResponse, Pending};
pub use config::{Config, Design, Flaws};
pub use coordination::{Coordination, Phase};
pub use disk::{Disk, Write};
pub use message::{Answer, ClientReply, Exchange, Message, Refusal, Request, Store, Transfer, VersionInfo};
pub use primary_backup::{Job, Primary, ReplicaRole, Running};
pub use properties::RegisterProperties;
pub use server::Server;
pub use state::{Counter, Kind, Numbered, OrSet, Reading, Stamped, State, Tagged, Tally};
pub use types::{OpId, Place, Serial, Stamp, Tag, View};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum Register {}

impl Protocol for Register {
    type Config = Config;
    type Message = Message;
    type Disk = Disk;
    type Server = Server;
    type Client = Client;
}

boots!(Register, watched by RegisterProperties);
