//! The quantities that the charts draw.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::Sample;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::format;
use crate::metrics::per_second;

/// A rate per second, or a latency in nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Quantity {
    Offered,
    Attempts,
    Goodput,
    Errors,
    P50,
    P99,
    Mean,
}

impl Quantity {
    /// Its value in a stretch; a stretch without answers has no latency.
    pub(super) fn of(self, sample: &Sample) -> Option<f64> {
        let (summary, nanos) = (&sample.summary, |latency: SimDuration| latency.0 as f64);
        match self {
            Self::Offered => summary.offered(),
            Self::Attempts => summary.attempted(),
            Self::Goodput => summary.goodput(),
            Self::Errors => summary.errors(),
            Self::P50 => summary.percentile(Quantile(500_000)).map(nanos),
            Self::P99 => summary.percentile(Quantile(990_000)).map(nanos),
            Self::Mean => summary.mean().map(nanos),
        }
    }

    pub(super) const fn is_latency(self) -> bool {
        matches!(self, Self::P50 | Self::P99 | Self::Mean)
    }

    pub(super) fn text(self, value: f64) -> String {
        if self.is_latency() { format::duration(SimDuration(value as u64)) } else { per_second(value) }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Offered => say!("offered"),
            Self::Attempts => say!("with retries"),
            Self::Goodput => say!("goodput"),
            Self::Errors => say!("refused or timed out"),
            Self::P50 => "p50",
            Self::P99 => "p99",
            Self::Mean => say!("mean"),
        }
    }

    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Offered => "is-offered",
            Self::Attempts => "is-attempts",
            Self::Goodput => "is-goodput",
            Self::Errors => "is-errors",
            Self::P50 => "is-p50",
            Self::P99 => "is-p99",
            Self::Mean => "is-mean",
        }
    }
}
