//! The latency figure: the distribution of the answered requests, beside the share that failed.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::Summary;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::latency::{BINS, Bar, LatencyPicture, LatencyRow, Percentile, marks};
use super::overview::MeasuredRun;
use super::scale::DurationScale;
use super::{per_second, share};
use crate::format;

/// The latencies of one or two runs, on a shared scale.
pub(super) fn latency(runs: &[MeasuredRun<'_>]) -> Option<LatencyPicture> {
    let all = runs.iter().flat_map(|run| run.whole.latencies.cumulative()).map(|(latency, _)| latency);
    // Without any answer, the figure still has to say how many requests failed.
    let scale = DurationScale::over(all).or_else(|| DurationScale::over([SimDuration::from_millis(1)]))?;
    let edges = scale.edges(BINS);
    let counts: Vec<Vec<u64>> = runs.iter().map(|run| counts(&run.whole, &edges)).collect();
    let fullest = counts.iter().flatten().copied().max().unwrap_or(0).max(1);
    let bar = |(count, ends): (&u64, &[SimDuration])| {
        let answered = 1_000.0 * *count as f64 / fullest as f64;
        (*count > 0).then(|| Bar {
            from_x: scale.x(ends[0]),
            to_x: scale.x(ends[1]),
            answered,
            unanswered: 0.0,
        })
    };
    let rows = runs
        .iter()
        .zip(&counts)
        .map(|(run, counts)| row(run, scale, counts.iter().zip(edges.windows(2)).filter_map(bar).collect()));
    Some(LatencyPicture { ticks: scale.ticks(), rows: rows.collect() })
}

/// The number of answered requests in each bin.
fn counts(summary: &Summary, edges: &[SimDuration]) -> Vec<u64> {
    let (mut counts, mut shorter) = (vec![0; edges.len() - 1], 0);
    for (latency, up_to) in summary.latencies.cumulative() {
        let bin = edges.partition_point(|edge| *edge <= latency).saturating_sub(1).min(counts.len() - 1);
        counts[bin] += up_to - shorter;
        shorter = up_to;
    }
    counts
}

fn row(run: &MeasuredRun<'_>, scale: DurationScale, bars: Vec<Bar>) -> LatencyRow {
    let summary = &run.whole;
    let percentile = |quantile: Quantile| Some(number(quantile.name(), summary.percentile(quantile)?));
    let mut percentiles: Vec<Percentile> = Quantile::REPORTED.into_iter().filter_map(percentile).collect();
    let marks = marks(&percentiles, scale);
    percentiles.extend(summary.mean().map(|mean| number(say!("mean").to_owned(), mean)));
    let answered = say!(
        "{answered} answered, {share} failed; goodput {goodput}",
        answered = format::grouped(summary.answered()),
        share = share(summary.failed(), summary.ended()),
        goodput = per_second(summary.goodput().unwrap_or(0.0))
    );
    let values = percentiles.iter().map(|percentile| format!("{} {}", percentile.name, percentile.text));
    let told = Vec::from_iter(values.chain([answered.clone()])).join(", ") + ".";
    let unanswered = unanswered(summary);
    LatencyRow { name: run.name.to_owned(), bars, marks, percentiles, answered, unanswered, told }
}

fn number(name: String, value: SimDuration) -> Percentile {
    Percentile { name, value, at_least: false, text: format::duration(value) }
}

/// `3 timed out, 2 in flight`; empty if every request was answered.
fn unanswered(summary: &Summary) -> String {
    let some = |count: u64| (count > 0).then(|| format::grouped(count));
    let parts = [
        some(summary.timed_out).map(|count| say!("{count} timed out", count)),
        some(summary.refused).map(|count| say!("{count} refused", count)),
        some(summary.shed).map(|count| say!("{count} shed", count)),
        some(summary.in_flight).map(|count| say!("{count} in flight", count)),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}
