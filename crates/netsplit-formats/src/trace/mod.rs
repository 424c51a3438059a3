//! A run as JSON lines: first the run itself, then one event per line. [`write()`] writes a trace;
//! [`replay()`] reruns the recorded run and compares the results.
//!
//! This crate's `trace.schema.json` documents the lines.

mod difference;
mod event;
mod head;
mod read;
mod replay;
mod state;
mod write;

pub use difference::Difference;
pub use read::{Recorded, TraceError, read};
pub use replay::{Replayed, replay};
pub use write::write;

/// The JSON Schema of the lines.
pub const SCHEMA: &str = include_str!("../../trace.schema.json");

/// The version of the trace format. The document in the first line has its own version.
pub const VERSION: u64 = 1;
