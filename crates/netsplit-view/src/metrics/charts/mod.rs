//! Charts of load, errors and latency on one time axis. They cover the known part of a run, so seeking back does
//! not shorten them. Positions and heights are per-mille.

mod levels;
mod quantity;
mod shades;
mod stretches;

use netsplit_scenarios::measure::Sample;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::{Measured, named, share};
use crate::timeline::{self, Tick, Window};

use levels::ValueScale;
use quantity::Quantity;
pub use shades::Shade;

/// The charts of one run, or of two runs on shared scales.
#[derive(Clone, Debug, PartialEq)]
pub struct Charts {
    /// The known part of the runs.
    pub window: Window,
    /// Labelled times.
    pub ticks: Vec<Tick>,
    /// From top to bottom.
    pub charts: Vec<Chart>,
}

/// One chart of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// `Load`, after the run's name if there are two.
    pub title: String,
    /// Whether it is the run's first chart, which names the faults and the stretch that is read.
    pub is_first: bool,
    /// Labelled values; a tick's position is its height.
    pub levels: Vec<Tick>,
    /// Faults, and the times that are not measured.
    pub shades: Vec<Shade>,
    /// The stretches of time, each of which has one value per line.
    pub stretches: Vec<Stretch>,
    /// In the order of drawing.
    pub lines: Vec<Line>,
}

/// A stretch of time.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The left and right edges.
    pub x: (f64, f64),
    /// `40.000 s to 44.000 s`.
    pub label: String,
}

/// One quantity over time.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// `goodput`.
    pub name: &'static str,
    /// The class that styles it; `None` if its values are only read out.
    pub class: Option<&'static str>,
    /// Its height in each stretch that has a value.
    pub heights: Vec<Option<f64>>,
    texts: Vec<Option<String>>,
}

impl Chart {
    /// The number of the stretch at a position, if the run is known there.
    pub(crate) fn stretch_at(&self, x: f64) -> Option<usize> {
        self.stretches.iter().rposition(|stretch| (stretch.x.0..=stretch.x.1).contains(&x))
    }

    /// The label of the stretch at a position, for the chart that shows it.
    pub fn stretch_label(&self, x: f64) -> Option<&str> {
        self.stretch_at(x).filter(|_| self.is_first).map(|stretch| self.stretches[stretch].label.as_str())
    }

    /// Each line with its value at a position: `7.0 /s`, or a dash if it has none.
    pub fn readout(&self, x: f64) -> Vec<(&Line, &str)> {
        let stretch = self.stretch_at(x);
        let texts = self.lines.iter().map(|line| stretch.and_then(|at| line.texts.get(at)?.as_deref()));
        self.lines.iter().zip(texts.map(|text| text.unwrap_or("–"))).collect()
    }
}

impl Charts {
    /// The position of a time, or of the edge beyond which it lies.
    pub fn x(&self, time: SimTime) -> f64 {
        self.window.x(time).clamp(0.0, 1_000.0)
    }

    /// A time and all values at it, for screen readers.
    pub fn spoken(&self, time: SimTime) -> String {
        let mut parts = vec![time.to_string()];
        for chart in &self.charts {
            let values =
                chart.readout(self.x(time)).into_iter().map(|(line, text)| [line.name, text].join(" "));
            parts.push(named(&chart.title, &Vec::from_iter(values).join(", ")));
        }
        parts.join("; ")
    }
}

/// What the charts of one run have in common.
struct Track<'a> {
    name: &'a str,
    samples: Vec<Sample>,
    shades: Vec<Shade>,
}

/// The charts of the first run and, optionally, a second one; `None` until a request has arrived.
pub fn charts(first: Measured<'_>, second: Option<Measured<'_>>) -> Option<Charts> {
    charts_of(&Vec::from_iter([first].into_iter().chain(second)), stretches::known)
}

/// The charts of a run up to its cursor, for a picture, which must not depend on what else has been computed.
pub(crate) fn charts_so_far(run: &dyn Run) -> Option<Charts> {
    charts_of(&[Measured { name: "", run }], stretches::past)
}

fn charts_of(runs: &[Measured<'_>], samples: fn(&dyn Run) -> Vec<Sample>) -> Option<Charts> {
    let samples: Vec<Vec<Sample>> = runs.iter().map(|one| samples(one.run)).collect();
    if !samples.iter().flatten().any(|sample| sample.summary.offered().is_some_and(|rate| rate > 0.0)) {
        return None;
    }
    let end = samples.iter().flatten().map(|sample| sample.from + sample.summary.span).max()?;
    let window = Window { from: SimTime::ZERO, to: end };
    let tracks = runs.iter().zip(samples).map(|(one, samples)| Track {
        name: one.name,
        samples,
        shades: shades::shades(one.run, window),
    });
    let tracks = Vec::from_iter(tracks);
    let load: &[Quantity] = if tracks.iter().any(|track| has_retries(&track.samples)) {
        &[Quantity::Offered, Quantity::Attempts, Quantity::Goodput]
    } else {
        &[Quantity::Offered, Quantity::Goodput]
    };
    let kinds: [(&str, &[Quantity]); 3] = [
        (say!("Load"), load),
        (say!("Errors"), &[Quantity::Errors]),
        (say!("Latency"), &[Quantity::P99, Quantity::Mean, Quantity::P50]),
    ];
    let mut charts = Vec::new();
    for (title, quantities) in kinds {
        let samples = Vec::from_iter(tracks.iter().flat_map(|track| &track.samples));
        let scale = ValueScale::over(quantities, &samples);
        charts.extend(tracks.iter().map(|track| chart(track, title, quantities, scale, window)));
    }
    let ticks = timeline::tick_times(window).into_iter().map(|(at, label)| Tick { x: window.x(at), label });
    Some(Charts { window, ticks: ticks.collect(), charts })
}

/// Whether a line for the attempts would differ visibly from that of the offered load.
fn has_retries(samples: &[Sample]) -> bool {
    let sum = |quantity: Quantity| samples.iter().filter_map(|sample| quantity.of(sample)).sum::<f64>();
    sum(Quantity::Attempts) > 1.01 * sum(Quantity::Offered)
}

fn chart(
    track: &Track<'_>,
    title: &str,
    quantities: &[Quantity],
    scale: ValueScale,
    window: Window,
) -> Chart {
    let line = |quantity: &Quantity| {
        let values = || track.samples.iter().map(|sample| quantity.of(sample));
        Line {
            name: quantity.name(),
            class: Some(quantity.class()),
            heights: values().map(|value| value.map(|value| scale.height(value))).collect(),
            texts: values().map(|value| value.map(|value| quantity.text(value))).collect(),
        }
    };
    let mut lines = Vec::from_iter(quantities.iter().map(line));
    if quantities.iter().any(|quantity| quantity.is_latency()) {
        lines.push(failed(&track.samples));
    }
    let stretch = |sample: &Sample| {
        let (from, to) = (sample.from, sample.from + sample.summary.span);
        Stretch { x: (window.x(from), window.x(to)), label: say!("from {from} until {to}", from, to) }
    };
    Chart {
        title: named(track.name, title),
        is_first: quantities.contains(&Quantity::Offered),
        levels: scale.levels(),
        shades: track.shades.clone(),
        stretches: track.samples.iter().map(stretch).collect(),
        lines,
    }
}

/// Latencies are of the answered requests, so they never stand without the share that failed.
fn failed(samples: &[Sample]) -> Line {
    let text = |Sample { summary, .. }: &Sample| {
        (summary.ended() > 0).then(|| share(summary.failed(), summary.ended()))
    };
    Line { name: say!("failed"), class: None, heights: Vec::new(), texts: samples.iter().map(text).collect() }
}
