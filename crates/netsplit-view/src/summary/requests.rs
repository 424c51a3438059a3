//! The numbers below the verdict on availability.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::Summary;
use netsplit_sim::run::Run;
use netsplit_sim::telemetry::InFlight;
use netsplit_words::say;

use crate::format;

/// How requests have ended. A request includes its retries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    /// Answered. This includes a compare-and-set that found another value.
    pub served: u64,
    /// Known to have had no effect.
    pub refused: u64,
    /// Given up, with an unknown outcome.
    pub timed_out: u64,
    /// Not ended yet.
    pub waiting: u64,
}

impl Requests {
    pub(super) fn of(run: &dyn Run, in_flight: &[InFlight]) -> Self {
        let timed_out = in_flight.iter().filter(|request| request.is_overdue).count() as u64;
        let mut requests = Self { waiting: in_flight.len() as u64 - timed_out, timed_out, ..Self::default() };
        for (_, counts) in run.telemetry().intervals().flat_map(|interval| &interval.groups) {
            requests.served += counts.answers;
            requests.refused += counts.refused + counts.shed;
            requests.timed_out += counts.timed_out;
        }
        requests
    }

    pub(super) fn failed(self) -> u64 {
        self.refused + self.timed_out
    }

    /// `3 served, 2 refused`.
    pub(super) fn text(self) -> String {
        let some = |count| (count > 0).then(|| format::grouped(count));
        let parts = [
            Some(say!("{count} served", count = format::grouped(self.served))),
            some(self.refused).map(|count| say!("{count} refused", count)),
            some(self.timed_out).map(|count| say!("{count} timed out", count)),
            some(self.waiting).map(|count| say!("{count} waiting", count)),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(", ")
    }
}

/// The figures of a load. Its latencies are merged only if they are shown.
pub(super) fn of_load(served: u64, failed: u64, summary: impl Fn() -> Summary) -> String {
    let count = format::grouped(served);
    match failed {
        0 if let Some(p99) = summary().percentile(Quantile(990_000)) => {
            say!("{count} served, 99 % within {time}", count, time = format::elapsed(p99))
        }
        0 => say!("{count} served", count),
        _ => say!("{count} served, {share} failed", count, share = share(failed, served)),
    }
}

/// The share of the failed.
pub(super) fn share(failed: u64, served: u64) -> String {
    percent((failed * 1_000_000 / (failed + served)) as u32)
}

/// A share above zero, to two digits. It is never 0 %, and 100 % only if that is exact.
pub(super) fn percent(ppm: u32) -> String {
    let ppm = ppm.max(1);
    format::percent(ppm - ppm % 10_u32.pow(ppm.ilog10().saturating_sub(1)))
}
