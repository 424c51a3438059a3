//! Limits on documents. Links are untrusted input, so everything has a limit.

pub use netsplit_sim::limits::{
    BANDWIDTH, COUNT, DELAY_PARTS, DURATION, EXPONENT, KEYS, NUMBER, OPERATIONS, PPM, REPLICAS, TEXT, UNTIL,
};

/// Maximum size of a fragment, in bytes.
pub const FRAGMENT_BYTES: usize = 64 * 1024;
/// Maximum size of a document in bytes, also after decompression. It fits random faults of all kinds on the
/// largest network.
pub const DOCUMENT_BYTES: usize = 8 * 1024 * 1024;
/// Maximum size of a service map, in bytes of JSON without spaces.
pub(crate) const MAP_BYTES: usize = 256 * 1024;

/// Maximum number of servers. The minimum is one.
pub const NODES: u64 = 100;
/// Maximum number of clients.
pub const CLIENTS: usize = 50;
/// Maximum number of servers and clients combined.
pub(crate) const EVERYONE: usize = NODES as usize + CLIENTS;
/// Maximum number of interventions in a fault schedule.
pub const INTERVENTIONS: usize = 10_000;
/// Maximum number of cut links, summed over all walls in a fault schedule.
pub const CUTS: usize = 500_000;
/// Maximum number of links with their own model.
pub const LINKS: usize = 10_000;
/// Maximum number of message kinds with their own delay.
pub const KINDS: usize = 256;
/// Maximum ratio of virtual to real time, in parts per million: a hundred times real time.
pub const SPEED: u64 = 100 * PPM;

/// Maximum length of a title or topic, in characters.
pub const TITLE: usize = 120;
/// Maximum length of a summary, in characters.
pub const SUMMARY: usize = 600;
/// Maximum number of points in a sketch.
pub const SKETCH_POINTS: usize = 200;
/// How far a sketch may extend beyond the stage, in thousandths of the stage's size.
pub const SKETCH_REACH: i64 = 100_000;
/// Maximum number of expectations in a document, including nested ones.
pub const EXPECTATIONS: usize = 200;
