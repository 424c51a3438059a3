//! Queue length and utilisation of servers over time.

use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_sim::id::NodeId;
use netsplit_sim::load::Load;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::over_time::TimeAxis;
use crate::format;

/// The load of one server.
#[derive(Clone, Debug, PartialEq)]
pub struct LoadRow {
    /// Identifies the server.
    pub server: NodeId,
    /// One bar per period.
    pub bars: Vec<LoadBar>,
    /// The peak queue length.
    pub longest_queue: u32,
    /// A one-sentence summary.
    pub told: String,
}

/// One period. Positions and heights are per-mille.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LoadBar {
    /// The left and right edges.
    pub x: (f64, f64),
    /// The fraction of the period that workers were busy.
    pub busy: f64,
    /// The period's peak queue length, relative to the overall peak.
    pub queue: f64,
}

/// One row for each server that has a service time.
pub fn rows(run: &dyn Run, axis: &TimeAxis) -> Vec<LoadRow> {
    let row = |server| {
        let load = run.load(server)?;
        let longest_queue = load.periods.iter().map(|period| period.longest_queue).max().unwrap_or(0);
        let bars = (0..).zip(&load.periods).map(|(index, period)| {
            let (from, to) = (index * load.period.0, ((index + 1) * load.period.0).min(run.now().0));
            LoadBar {
                x: (per_mille(from, axis.window.to.0), per_mille(to, axis.window.to.0)),
                busy: per_mille(period.busy.0, to.saturating_sub(from)),
                queue: per_mille(period.longest_queue.into(), longest_queue.into()),
            }
        });
        Some(LoadRow { server, bars: bars.collect(), longest_queue, told: told(&load, run.now()) })
    };
    run.topology().servers().filter_map(row).collect()
}

fn per_mille(part: u64, whole: u64) -> f64 {
    (part as f64 * 1_000.0 / whole.max(1) as f64).min(1_000.0)
}

/// Formats parts per million as a whole percentage: `80 %`.
pub(crate) fn utilisation(ppm: u32) -> String {
    format::percent((ppm + 5_000) / 10_000 * 10_000)
}

/// Every measure of a server: `Utilisation 80 %; mean queue length 3.2; …`.
fn told(load: &Load, now: SimTime) -> String {
    let told = |measure: &Measure| {
        let value = measure.of_server(load, now)?;
        let text = match measure.unit() {
            Unit::Share => utilisation((value * 1e6).round() as u32),
            Unit::Seconds => format::duration(SimDuration((value * 1e9).round() as u64)),
            _ if value.fract() == 0.0 => format::grouped(value as u64),
            _ => super::cost::number(value),
        };
        Some([measure.title(), &text].join(" "))
    };
    format::capital(&Vec::from_iter(Measure::ALL.iter().filter_map(told)).join("; ")) + "."
}
