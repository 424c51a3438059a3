//! Small charts of a server's load in the last minute.

use netsplit_sim::describe::graph::Sample;
use netsplit_words::say;

use crate::drawing::plot::bar;
use crate::format;
use crate::svg::element::Content;

/// The seconds that a chart spans. The last one is at its right edge.
const SECONDS: usize = 60;

/// One quantity, with a bar for each second.
#[derive(Clone, Debug, PartialEq)]
pub struct SeriesChart {
    /// `Requests a second`.
    pub title: &'static str,
    /// `120, peak 340`.
    pub reading: String,
    /// The bars.
    pub bars: Vec<Content>,
}

/// The charts of these samples, oldest first. Errors have the scale of requests, so that their share shows.
pub fn charts(samples: &[Sample]) -> Vec<SeriesChart> {
    let samples = &samples[samples.len().saturating_sub(SECONDS)..];
    let values = |of: fn(&Sample) -> Option<f32>| -> Vec<u64> {
        samples.iter().filter_map(of).map(|value| value.round() as u64).collect()
    };
    let requests = values(|sample| Some(sample.rate));
    let busy = values(|sample| sample.utilization.map(|share| share * 100.0));
    let most = requests.iter().copied().max().unwrap_or(0);
    let all = [
        chart(say!("Requests a second"), "bar", &requests, most, ""),
        chart(say!("Errors a second"), "bar is-bad", &values(|sample| Some(sample.errors)), most, ""),
        chart(say!("Utilization"), "bar", &busy, 100, " %"),
        chart(say!("Queue length"), "bar queued", &values(|sample| Some(sample.queue as f32)), 0, ""),
    ];
    all.into_iter().flatten().collect()
}

/// `None` without values. The scale reaches `top`, or the peak if that is higher.
fn chart(
    title: &'static str,
    class: &'static str,
    values: &[u64],
    top: u64,
    unit: &str,
) -> Option<SeriesChart> {
    let (last, peak) = (*values.last()?, *values.iter().max()?);
    let top = top.max(peak).max(1) as f64;
    let x = |second: usize| second as f64 * 1_000.0 / SECONDS as f64;
    let bars = (SECONDS - values.len()..)
        .zip(values)
        .map(|(second, value)| bar(class, (x(second), x(second + 1)), 0.0, *value as f64 * 1_000.0 / top))
        .collect();
    let shown = |value: u64| format!("{}{unit}", format::grouped(value));
    Some(SeriesChart {
        title,
        reading: say!("{last}, peak {peak}", last = shown(last), peak = shown(peak)),
        bars,
    })
}
