//! View models for the metrics of a run at its cursor, or of two runs side by side: latency, throughput,
//! availability, staleness and cost.
//!
//! | concept | module |
//! |---|---|
//! | load, errors and latency over the known part of the run | [`charts`] |
//! | all figures at the cursor | [`overview`] |
//! | latency distribution and percentiles | `distribution`, [`latency`], [`scale`] |
//! | availability by [`sides`] of the wall | `availability`, [`over_time`] |
//! | client operations, for the figures that are computed from a history | [`asked`] |
//! | staleness of reads | [`staleness`] |
//! | messages and bytes per answered operation | [`cost`] |
//! | queues and utilisation of servers | [`load`] |
//! | metrics across many seeds | [`spread`] |
//! | how soon reads see a write | [`curve`] |
//!
//! Positions are per-mille of the plot's width or height.

pub mod answers;
pub mod asked;
mod availability;
pub mod charts;
pub mod cost;
pub mod curve;
mod distribution;
pub mod latency;
pub mod load;
pub mod over_time;
pub mod overview;
pub mod scale;
pub mod sides;
pub mod spread;
pub mod staleness;
pub mod study;

use netsplit_checkers::history::{History, Time};
use netsplit_checkers::measures::Stale;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::language;

use asked::ObservedOperation;
use cost::Sent;
use over_time::TimeAxis;
use staleness::{Read, StalenessPicture};

/// A run to be measured.
#[derive(Clone, Copy)]
pub struct Measured<'a> {
    /// The run's name when there are two runs; otherwise empty.
    pub name: &'a str,
    /// The run.
    pub run: &'a dyn Run,
}

pub(crate) fn stale(
    axis: &TimeAxis,
    runs: &[Measured<'_>],
    history: fn(&dyn Run) -> Option<History>,
) -> Option<StalenessPicture> {
    let reads: Vec<Vec<Read>> =
        runs.iter().map(|one| history(one.run).as_ref().map(reads).unwrap_or_default()).collect();
    let named: Vec<(&str, &[Read])> =
        runs.iter().zip(&reads).map(|(one, reads)| (one.name, &reads[..])).collect();
    staleness::staleness(axis, &named)
}

/// Every answered read of a known value.
fn reads(history: &History) -> Vec<Read> {
    let read = |stale: Stale| {
        let Time(at) = history.operations()[stale.read].called;
        Read { at: SimTime(at), versions: stale.versions, behind: SimDuration(stale.time.0) }
    };
    Stale::reads(history).into_iter().map(read).collect()
}

/// Every message sent up to the cursor, by kind.
pub(crate) fn sent(run: &dyn Run) -> Vec<Sent> {
    let kinds = run.about().messages.iter().zip(run.traffic());
    kinds
        .map(|(kind, traffic)| Sent {
            kind: kind.name.to_owned(),
            messages: traffic.messages.into(),
            bytes: traffic.bytes,
        })
        .collect()
}

/// The client operations of one run.
#[derive(Clone, Copy, Debug)]
pub struct Series<'a> {
    /// The run's name when there are two runs; otherwise empty.
    pub name: &'a str,
    /// Its operations.
    pub asked: &'a [ObservedOperation],
}

/// Prefixes the text with the run's name, if it has one.
fn named(name: &str, text: &str) -> String {
    if name.is_empty() { text.to_owned() } else { [name, ": ", text].concat() }
}

/// Formats a rate: `7.0 /s`, `5,000 /s`.
fn per_second(rate: f64) -> String {
    cost::number(rate) + " /s"
}

/// Formats a percentage with at most one decimal place: `97.5 %`. It is rounded down, but never to zero.
fn share(part: u64, of: u64) -> String {
    // Round down, as for nines, so that no percentage looks better than it is.
    let tenths = (u128::from(part) * 1_000 / u128::from(of.max(1))) as u64;
    let tenths = if part == 0 { 0 } else { tenths.clamp(1, 1_000) };
    match tenths % 10 {
        0 => format!("{} %", tenths / 10),
        digit => format!("{}{}{digit} %", tenths / 10, language().decimal),
    }
}

#[cfg(test)]
mod tests {
    use super::share;

    #[test]
    fn a_share_is_all_or_nothing_only_if_it_is() {
        let shown = [(0, 7), (1, 100_000), (2, 3), (99_999, 100_000), (7, 7), (0, 0)]
            .map(|(part, of)| share(part, of));
        assert_eq!(shown, ["0 %", "0.1 %", "66.6 %", "99.9 %", "100 %", "0 %"]);
    }
}
