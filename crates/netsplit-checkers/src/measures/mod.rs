//! Measures of cost and outcome: latency, availability and staleness.
//!
//! A measure is computed from a history as of one point in time. Two results of the same measure merge
//! exactly, so many runs can be measured separately and added up. Measures are only reported: they never feed
//! back into a run and, unlike verdicts, may be rounded.

mod ending;
mod latency;
mod nines;
pub mod read_version;
mod staleness;

use ending::Ending;
pub use latency::{Latencies, Percentile, Quantile};
pub use nines::{Nines, YEAR};
pub use staleness::{Stale, Staleness};

/// A length of time, in the unit of the history's [`Time`](crate::history::Time).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span(pub u64);
