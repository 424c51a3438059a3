//! Measures of cost and outcome: latency, throughput, responses on each side of a wall, and staleness.
//!
//! A measure is computed from a history as of one point in time. Two results of the same measure merge
//! exactly, so many runs can be measured separately and added up. Measures are only reported: they never feed
//! back into a run and, unlike verdicts, may be rounded.

mod answers;
mod ending;
mod latency;
mod nines;
#[doc(hidden)]
pub mod read_version;
mod staleness;
mod throughput;

pub use answers::{Answers, Share, Side, Stand, Timeline};
pub use ending::Ending;
pub use latency::{Latencies, Percentile, Quantile};
pub use nines::{Nines, YEAR};
pub use staleness::{Stale, Staleness};
pub use throughput::{Rate, Throughput};

/// A length of time, in the unit of the history's [`Time`](crate::history::Time).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span(pub u64);

/// The maximum number of time buckets. More would show no extra detail, and an imported file may span years.
const MOST_STRETCHES: u64 = 10_000;

/// The requested bucket width, increased if necessary so that few enough buckets reach `by`.
fn stretch_width(wished: Span, by: crate::history::Time) -> Span {
    Span(wished.0.max(by.0 / MOST_STRETCHES + 1))
}
