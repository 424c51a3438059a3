//! What became of a set of requests.

use netsplit_checkers::measures::Quantile;
use netsplit_sim::telemetry::{Counts, Histogram};
use netsplit_sim::time::SimDuration;
use serde::{Deserialize, Serialize};

/// What became of the requests of some period. Each is answered, failed or in flight.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// For each answered request, the time from its arrival to its answer, across all attempts.
    pub latencies: Histogram,
    /// Failed: the last attempt was refused.
    pub refused: u64,
    /// Failed: the last attempt timed out, or the request has waited at its client for longer than its timeout.
    pub timed_out: u64,
    /// Failed: never sent, because the run had its limit of requests in flight.
    pub shed: u64,
    /// Neither answered nor failed yet.
    pub in_flight: u64,
    /// How long each of those has waited.
    pub waits: Histogram,
    /// Those of them that may well fail: their client is in an outage, or has not been served since a fault that lasts.
    pub stalled: u64,
    /// The length of the period.
    pub span: SimDuration,
    /// What happened within the period, for rates.
    arrivals: u64,
    attempts: u64,
    answers: u64,
    failures: u64,
}

impl Summary {
    pub(super) fn add(&mut self, counts: &Counts) {
        self.latencies.merge(&counts.latencies);
        self.refused += counts.refused;
        self.timed_out += counts.timed_out;
        self.shed += counts.shed;
        self.arrivals += counts.arrivals;
        self.attempts += counts.attempts;
        self.answers += counts.answers;
        self.failures += counts.failures;
    }

    /// Adds another period, such as the same one with another seed.
    pub fn merge(&mut self, other: &Self) {
        self.latencies.merge(&other.latencies);
        self.refused += other.refused;
        self.timed_out += other.timed_out;
        self.shed += other.shed;
        self.in_flight += other.in_flight;
        self.waits.merge(&other.waits);
        self.stalled += other.stalled;
        self.span = self.span + other.span;
        self.arrivals += other.arrivals;
        self.attempts += other.attempts;
        self.answers += other.answers;
        self.failures += other.failures;
    }

    /// The number of answered requests.
    pub fn answered(&self) -> u64 {
        self.latencies.count()
    }

    /// The number of failed requests.
    pub fn failed(&self) -> u64 {
        self.refused + self.timed_out + self.shed
    }

    /// The number of requests that are answered or have failed.
    pub fn ended(&self) -> u64 {
        self.answered() + self.failed()
    }

    /// The number of all requests.
    pub fn asked(&self) -> u64 {
        self.ended() + self.in_flight
    }

    /// The share of the ended requests that failed, from 0 to 1.
    pub fn failed_share(&self) -> Option<f64> {
        (self.ended() > 0).then(|| self.failed() as f64 / self.ended() as f64)
    }

    /// The mean latency of the answered requests, or of them and the waiting ones if that is higher.
    pub fn mean(&self) -> Option<SimDuration> {
        self.latencies.mean().max(self.with_waits().and_then(|all| all.mean()))
    }

    /// A percentile in the same way, by nearest rank. Always show it with the share that failed.
    pub fn percentile(&self, quantile: Quantile) -> Option<SimDuration> {
        let of = |all: &Histogram| all.at_rank(rank(quantile, all.count()));
        of(&self.latencies).max(self.with_waits().as_ref().and_then(of))
    }

    /// The same in seconds, where a failed request is infinitely slow. For thresholds.
    pub fn percentile_with_failures(&self, quantile: Quantile) -> Option<f64> {
        let of = |all: &Histogram| {
            all.at_rank(rank(quantile, all.count() + self.failed())).map_or(f64::INFINITY, seconds)
        };
        (self.ended() > 0).then(|| of(&self.latencies).max(self.with_waits().as_ref().map_or(0.0, of)))
    }

    /// The latencies, and each waiting request for as long as it has waited. That is only a lower bound, and young
    /// requests must not improve a result.
    fn with_waits(&self) -> Option<Histogram> {
        (self.answered() > 0 && self.waits.count() > 0).then(|| {
            let mut all = self.latencies.clone();
            all.merge(&self.waits);
            all
        })
    }

    /// What it becomes if the stalled requests time out.
    pub(super) fn at_worst(&self) -> Self {
        if self.stalled == 0 {
            return self.clone();
        }
        let (timed_out, in_flight) = (self.timed_out + self.stalled, self.in_flight - self.stalled);
        Self { timed_out, in_flight, stalled: 0, waits: Histogram::default(), ..self.clone() }
    }

    /// Requests that arrived, per second.
    pub fn offered(&self) -> Option<f64> {
        self.per_second(self.arrivals)
    }

    /// Attempts that started, per second. Retries make this exceed the offered load.
    pub fn attempted(&self) -> Option<f64> {
        self.per_second(self.attempts)
    }

    /// Answers that arrived while somebody was still waiting for them, per second.
    pub fn goodput(&self) -> Option<f64> {
        self.per_second(self.answers)
    }

    /// Requests that failed, per second.
    pub fn errors(&self) -> Option<f64> {
        self.per_second(self.failures)
    }

    fn per_second(&self, count: u64) -> Option<f64> {
        (self.span.0 > 0).then(|| count as f64 / seconds(self.span))
    }
}

fn rank(quantile: Quantile, count: u64) -> u64 {
    (count * u64::from(quantile.0)).div_ceil(1_000_000).max(1)
}

pub(super) fn seconds(duration: SimDuration) -> f64 {
    duration.0 as f64 / 1e9
}
