//! The paper's results for three replicas, and the tolerances for a given number of trials.

use netsplit_sim::time::SimDuration;

use super::legs::Legs;
use super::seen::TrialResults;
use super::setting::Setting;
use crate::tally::Tally;

/// One of the two tables.
#[derive(Clone, Copy, Debug)]
pub struct Table {
    /// The name of the fit that the table uses.
    pub fit: &'static str,
    /// The legs of that fit.
    pub legs: fn() -> Legs,
    /// Its rows.
    pub rows: &'static [Row],
    /// P(consistent) for R = W = 1 at selected values of t.
    pub probabilities: &'static [Probability],
}

/// One row. Each value is a 99.9th percentile, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// R and W.
    pub quorums: (u8, u8),
    /// Latency of reads.
    pub read: u64,
    /// Latency of writes.
    pub write: u64,
    /// The t after which reads see the write, as printed in the paper.
    pub printed_t: u64,
    /// The value that t converges to, unless it is zero. The printed values come from 50,000 trials at each t
    /// and are 3 to 13 % lower.
    pub converged_t: Option<u64>,
}

/// The probability that a read starting t after a write sees it, with R = W = 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Probability {
    /// t, in milliseconds.
    pub millis: u64,
    /// In percent.
    pub percent: f64,
    /// Whether the paper says "above".
    pub at_least: bool,
}

const fn row(quorums: (u8, u8), read: u64, write: u64, printed_t: u64, converged_t: Option<u64>) -> Row {
    Row { quorums, read, write, printed_t, converged_t }
}

const fn about(millis: u64, percent: f64) -> Probability {
    Probability { millis, percent, at_least: false }
}

/// Both tables.
pub const TABLES: [Table; 2] = [
    Table {
        fit: "LNKD-SSD",
        legs: Legs::lnkd_ssd,
        rows: &[
            row((1, 1), 660, 660, 1_850, Some(1_970)),
            row((1, 2), 660, 1_630, 1_790, Some(1_850)),
            row((2, 1), 1_630, 650, 0, None),
            row((2, 2), 1_620, 1_640, 0, None),
            row((3, 1), 4_140, 650, 0, None),
            row((1, 3), 650, 4_090, 0, None),
        ],
        probabilities: &[about(0, 97.4), Probability { millis: 5, percent: 99.999, at_least: true }],
    },
    Table {
        fit: "LNKD-DISK",
        legs: Legs::lnkd_disk,
        rows: &[
            row((1, 1), 660, 10_990, 45_500, Some(52_500)),
            row((1, 2), 650, 20_970, 43_300, Some(48_300)),
            row((2, 1), 1_630, 10_900, 13_600, Some(14_200)),
            row((2, 2), 1_640, 20_960, 0, None),
            row((3, 1), 4_120, 10_890, 0, None),
            row((1, 3), 650, 112_650, 0, None),
        ],
        probabilities: &[about(0, 43.9), about(10, 92.5)],
    },
];

/// The tolerance for probabilities, in percentage points; intended for 100,000 trials.
const HALF_A_POINT: f64 = 0.5;
/// Results from fewer trials are not compared.
const HUNDRED_THOUSAND: u64 = 100_000;
/// The narrow tolerances apply from this number of trials.
const MILLION: u64 = 1_000_000;
/// Latencies above this many microseconds (writes that wait for all three disks) have such a heavy tail that
/// even a million trials need a tolerance of 8 %.
const HEAVY: u64 = 100_000;

/// An observed value and the paper's corresponding value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Compared {
    /// The observed value.
    pub seen: f64,
    /// The paper's value, or the converged value.
    pub paper: f64,
    /// The tolerance; `None` if there are too few trials to compare.
    pub tolerance: Option<Tolerance>,
}

/// The allowed deviation from the paper's value, in the same unit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tolerance {
    /// At most this far in either direction.
    Within(f64),
    /// At most this far below; used where the paper says "above".
    Below(f64),
}

impl Compared {
    /// Whether the observed value is within tolerance.
    pub fn fits(&self) -> bool {
        let over = self.seen - self.paper;
        self.tolerance.is_none_or(|tolerance| match tolerance {
            Tolerance::Within(most) => over.abs() <= most,
            Tolerance::Below(most) => -over <= most,
        })
    }
}

impl Row {
    /// The setting for this row's trials.
    pub fn setting(&self, legs: Legs) -> Setting {
        Setting::of_three(self.quorums.0, self.quorums.1, legs)
    }

    /// Compares the sampled read latency, write latency and t with the paper, in milliseconds.
    pub fn compare(&self, seen: &TrialResults) -> [Compared; 3] {
        let [reads, writes] = self.compare_latencies(&seen.reads, &seen.writes);
        [reads, writes, self.compare_t(seen)]
    }

    /// Compares the read and write latencies with the paper, in milliseconds.
    pub fn compare_latencies(&self, reads: &Tally, writes: &Tally) -> [Compared; 2] {
        let trials = reads.total();
        let latency = |seen: SimDuration, paper: u64| {
            let share = match (trials, paper >= HEAVY) {
                (..HUNDRED_THOUSAND, _) => None,
                (MILLION.., false) => Some(0.03),
                (MILLION.., true) | (_, false) => Some(0.08),
                (_, true) => Some(0.25),
            };
            compared(seen, paper, share)
        };
        [latency(reads.quantile(999_000), self.read), latency(writes.quantile(999_000), self.write)]
    }

    /// Compares t, in milliseconds. A t of zero is not compared: the paper's "no staleness" for R = 2, W = 1
    /// on solid-state disks is really .06 % staleness at t = 0.
    fn compare_t(&self, seen: &TrialResults) -> Compared {
        let tolerance = (seen.trials() >= MILLION && self.converged_t.is_some()).then_some(0.04);
        compared(seen.t_visible(999_000).value, self.converged_t.unwrap_or(0), tolerance)
    }
}

fn compared(seen: SimDuration, paper_micros: u64, share: Option<f64>) -> Compared {
    let paper = paper_micros as f64 / 1e3;
    let tolerance = share.map(|share| Tolerance::Within(paper * share));
    Compared { seen: seen.0 as f64 / 1e6, paper, tolerance }
}

impl Probability {
    /// The delay before the read starts.
    pub fn t(&self) -> SimDuration {
        SimDuration::from_millis(self.millis)
    }

    /// Compares the share of consistent trials with the paper, in percent. The tolerance is half a point, or
    /// three standard errors where the paper says "above".
    pub fn compare(&self, share: f64, trials: u64) -> Compared {
        let error = libm::sqrt(self.percent * (100.0 - self.percent) / trials.max(1) as f64);
        let tolerance =
            if self.at_least { Tolerance::Below(3.0 * error) } else { Tolerance::Within(HALF_A_POINT) };
        Compared { seen: 100.0 * share, paper: self.percent, tolerance: Some(tolerance) }
    }
}
