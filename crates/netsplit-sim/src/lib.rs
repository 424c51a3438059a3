//! A deterministic simulator of distributed protocols.
//!
//! | concept | module |
//! |---|---|
//! | virtual time, identifiers, digests, memory usage, B-trees | [`time`], [`id`], [`encode`], [`footprint`], [`collections`] |
//! | keyed randomness and delay models | [`random`], [`latency`] |
//! | the protocol interface, and what handlers may do | [`protocol`], [`context`], [`note`] |
//! | a protocol's self-description | [`describe`], [`property`] |
//! | links, clocks, clients | [`network`], [`clock`], [`workload`], [`history`] |
//! | regions, server capacity, retries, system models | [`conditions`], [`load`] |
//! | load as a rate, fault rules | [`extension`] |
//! | counts and latencies of requests | [`telemetry`] |
//! | outages, and whether clients are served | `availability` |
//! | faults and other interventions | [`intervention`] |
//! | the faults of a run, each from its start to its end | `fault` |
//! | the server that a fault for the leader strikes | `leader` |
//! | what became of an operator's orders | `order` |
//! | events and their execution | [`event`], [`world`] |
//! | what servers hold, and which writes have replaced which | [`copies`] |
//! | the life cycle of a message | [`journey`] |
//! | serializing run data in documents | serde's derives, with the bounds of [`bounded`] and [`limits`] |
//! | a protocol without time, for exhaustive search | `transitions` |
//! | a run of any protocol | [`run`], [`execution`] |
//!
//! This crate knows no protocol and performs no I/O. The same setup and fault schedule give the same digest
//! on every machine.
#![warn(missing_docs)]

// Lets the derives refer to this crate by the same name here as in other crates.
#[allow(unused_extern_crates)]
extern crate self as netsplit_sim;

pub mod availability;
pub mod bounded;
pub mod clock;
pub mod collections;
pub mod conditions;
pub mod context;
pub mod copies;
pub mod describe;
pub mod encode;
pub mod event;
pub mod execution;
pub mod extension;
pub mod fault;
pub mod footprint;
pub mod history;
pub mod id;
pub mod intervention;
pub mod journey;
pub mod latency;
pub mod leader;
pub mod limits;
pub mod load;
pub mod network;
pub mod note;
pub mod order;
pub mod property;
pub mod protocol;
mod queue;
pub mod random;
pub mod run;
pub mod setup;
pub mod telemetry;
pub mod time;
pub mod transitions;
pub mod workload;
pub mod world;
mod written_form;
pub mod zipf;
