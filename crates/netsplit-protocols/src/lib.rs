//! Distributed protocols as pure state machines over [`netsplit_sim`].
//!
//! | protocol | module |
//! |---|---|
//! | rumors that spread from server to server | [`gossip`] |
//! | consensus on each entry of a log | [`multi_paxos`] |
//! | agreement even though some servers lie | [`pbft`] |
//! | quorum replication over a ring | [`quorum_replication`] |
//! | consensus with a strong leader | [`raft`] |
//! | a replicated register that is consistent, available or neither behind a wall | [`register`] |
//! | a protocol defined by a script | [`script`] |
//! | balancers, services, caches, databases and queues, as a map connects them | `services` |
//!
//! Shared modules: [`quorum`] for majorities; [`version_vector`] for tracking which writes a node has seen;
//! and `kit` for the tables, clients and test helpers that every protocol needs.
//!
//! Each protocol module contains a server and a client that record effects without performing them, the
//! properties that must hold after every event, and a description from which any page can display them. This
//! crate does no I/O, reads no system clock and does not depend on how it is displayed.
#![warn(missing_docs)]

pub mod gossip;
mod kit;
pub mod multi_paxos;
mod papers;
pub mod pbft;
pub mod quorum;
pub mod quorum_replication;
pub mod raft;
pub mod register;
pub mod script;
pub mod services;
pub mod version_vector;
