//! What became of a set of requests, as text.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::Summary;
use netsplit_words::say;

use crate::format;

/// Stands for a value that cannot be measured.
const NOTHING: &str = "–";

/// Outcome statistics for a set of requests.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    summary: Summary,
    /// Total number of requests.
    pub asked: u64,
    /// Number of requests that failed.
    pub unanswered: u64,
    /// Number of requests in flight.
    pub waiting: u64,
}

impl Figures {
    pub(super) fn of(summary: Summary) -> Self {
        Self { asked: summary.asked(), unanswered: summary.failed(), waiting: summary.in_flight, summary }
    }

    /// The measurements behind the figures.
    pub fn summary(&self) -> &Summary {
        &self.summary
    }

    /// Adds the figures of another run.
    pub fn merge(&mut self, other: &Self) {
        self.summary.merge(&other.summary);
        self.asked += other.asked;
        self.unanswered += other.unanswered;
        self.waiting += other.waiting;
    }

    /// Formats a percentile of the answered requests: `82 ms`. Show it with the share that failed.
    pub fn percentile(&self, quantile: Quantile) -> String {
        self.summary.percentile(quantile).map_or_else(|| NOTHING.to_owned(), format::duration)
    }

    /// Formats their mean latency.
    pub fn mean(&self) -> String {
        self.summary.mean().map_or_else(|| NOTHING.to_owned(), format::duration)
    }

    /// Formats the share of the ended requests that failed: `17 %`.
    pub fn failed(&self) -> String {
        self.summary.failed_share().map_or_else(|| NOTHING.to_owned(), share)
    }

    /// Formats the goodput: `308/s`.
    pub fn goodput(&self) -> String {
        match self.summary.goodput() {
            None => NOTHING.to_owned(),
            Some(rate) if rate == 0.0 || rate >= 10.0 => {
                format!("{}/s", format::grouped(rate.round() as u64))
            }
            Some(rate) if rate >= 1.0 => format!("{}/s", format::decimal(format!("{rate:.1}"))),
            Some(rate) => format!("{}/s", format::decimal(format!("{rate:.2}"))),
        }
    }

    /// `45 of 60 answered, 12 failed (21 %), 3 in flight`.
    pub fn counts(&self) -> String {
        self.counts_blaming(None)
    }

    /// The same, and the clients that all failures came from.
    pub(super) fn counts_blaming(&self, clients: Option<String>) -> String {
        let [answered, asked, failed, waiting] =
            [self.summary.answered(), self.asked, self.unanswered, self.waiting].map(format::grouped);
        let parts = [
            Some(say!("{answered} of {asked} answered", answered, asked)),
            (self.unanswered > 0).then(|| say!("{failed} failed ({share})", failed, share = self.failed())),
            clients.map(|clients| say!("all of them from {clients}", clients)),
            (self.waiting > 0).then(|| say!("{waiting} still in flight", waiting)),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(", ")
    }
}

/// Two significant digits, but neither 0 % nor 100 % unless that is so.
fn share(share: f64) -> String {
    let ppm = (share * 1e6).ceil() as u32;
    let step = 10_u32.pow(ppm.max(10).ilog10() - 1);
    let rounded = (ppm + step / 2) / step * step;
    format::percent(if rounded == 1_000_000 { ppm / 100 * 100 } else { rounded })
}

#[cfg(test)]
mod tests {
    use super::share;

    #[test]
    fn a_share_is_never_rounded_to_none_or_all() {
        let shown = [0.0, 1e-7, 0.000_71, 1.0 / 6.0, 0.998_76, 1.0].map(share);
        assert_eq!(shown, ["0 %", "0.0001 %", "0.071 %", "17 %", "99.87 %", "100 %"]);
    }
}
