//! What a client shows: its results, and which of them are stale.

pub(crate) mod client_group;
pub mod results;
pub(crate) mod stale_reads;
