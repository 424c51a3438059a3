//! The numbers and results of a sweep in words.

use netsplit_scenarios::measure::grid::{Cell, Estimate, Grid, GridAxis};
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::format;

/// A value that was chosen, with all its digits: `1.25 s`.
pub fn exact(value: f64, unit: Unit) -> String {
    quantity(value, unit, 6)
}

/// A value that was measured, with three digits: `31.4 ms`.
pub fn rounded(value: f64, unit: Unit) -> String {
    quantity(value, unit, 3)
}

pub(super) fn quantity(value: f64, unit: Unit, digits: i32) -> String {
    let (value, suffix) = match unit {
        _ if value.is_infinite() => return say!("never").to_owned(),
        Unit::Seconds if value >= 1.0 || value == 0.0 => (value, " s"),
        Unit::Seconds if value >= 1e-3 => (value * 1e3, " ms"),
        Unit::Seconds => (value * 1e6, " µs"),
        Unit::PerSecond => (value, "/s"),
        // Nearly all must not read as all.
        Unit::Share if value < 1.0 => ((value * 100.0).min(100.0 - 10_f64.powi(2 - digits)), " %"),
        Unit::Share => (value * 100.0, " %"),
        _ => (value, ""),
    };
    if value >= 1_000.0 || value <= 0.0 {
        return format::grouped(value.round() as u64) + suffix;
    }
    let scale = 10_f64.powi((digits - 1 - value.log10().floor() as i32).clamp(0, 9));
    format::decimal((value * scale).round() / scale) + suffix
}

/// What a sweep shows: `p99 latency against rate; 3 seeds of 30 s a point`.
pub fn heading(grid: &Grid, seeds: u64, length: SimTime) -> String {
    let titles = Vec::from_iter([&grid.x].into_iter().chain(&grid.y).map(|axis| axis.title.clone()));
    say!(
        "{measure} against {variables}; {seeds, plural, one {# seed} other {# seeds}} of {length} a point",
        measure = grid.measure.title(),
        variables = format::joined(&titles),
        seeds,
        length = exact(length.0 as f64 / 1e9, Unit::Seconds)
    )
}

/// A variable with one of its values: `rate 500/s`.
pub(super) fn setting(axis: &GridAxis, index: usize) -> String {
    let value = axis.values.get(index).map(|value| exact(*value, axis.unit));
    format!("{} {}", axis.title, value.unwrap_or_default())
}

/// The values of a point: `rate 7/s, fault length 5 s`.
fn place(grid: &Grid, point: usize) -> String {
    let width = grid.x.values.len().max(1);
    let x = setting(&grid.x, point % width);
    match &grid.y {
        Some(y) => format!("{x}, {}", setting(y, point / width)),
        None => x,
    }
}

/// A cell's value alone.
pub fn value(measure: Measure, cell: &Cell) -> String {
    match cell {
        Cell::Pending => "…".to_owned(),
        Cell::Invalid(_) => say!("invalid").to_owned(),
        Cell::Measured(estimate) => match estimate.value {
            Some(value)
                if estimate.waiting.is_some()
                    && (measure.is_latency() || matches!(measure.name(), "failed" | "outage")) =>
            {
                ["≥ ", &rounded(value, measure.unit())].concat()
            }
            Some(value) => rounded(value, measure.unit()),
            None if is_unbounded(measure, estimate) => say!("no answer").to_owned(),
            None => "–".to_owned(),
        },
    }
}

/// Whether the value is beyond every scale: a recovery that never came, or a latency without any answer.
pub(super) fn is_unbounded(measure: Measure, estimate: &Estimate) -> bool {
    estimate.value.map_or(measure.is_latency() && estimate.failed.is_some(), f64::is_infinite)
}

/// The share of failed requests, if the measure is a latency and any have failed.
pub(super) fn failed(measure: Measure, estimate: &Estimate) -> Option<f64> {
    estimate.failed.filter(|share| measure.is_latency() && *share > 0.0)
}

/// What must stand beside a cell's value: the share that failed, or the range over the seeds.
pub fn detail(measure: Measure, cell: &Cell) -> Option<String> {
    let estimate = cell.estimate()?;
    if let Some(share) = failed(measure, estimate) {
        return Some(say!("{share} failed", share = rounded(share, Unit::Share)));
    }
    let (low, high) = estimate.range?;
    let [low, high] = [low, high].map(|value| rounded(value, measure.unit()));
    (low != high).then(|| say!("{low} to {high}", low, high))
}

/// A cell's value with its detail: `412 ms, 3 % failed`.
pub fn reading(measure: Measure, cell: &Cell) -> String {
    Vec::from_iter([value(measure, cell)].into_iter().chain(detail(measure, cell))).join(", ")
}

/// The name of the button that opens a point.
pub(super) fn button_name(grid: &Grid, point: usize, cell: &Cell) -> String {
    say!(
        "Open the run with {place}: {reading}",
        place = place(grid, point),
        reading = reading(grid.measure, cell)
    )
}

/// Why points are invalid or doubtful, one sentence for each reason. Latencies without failures say so.
pub fn notes(grid: &Grid) -> Vec<String> {
    let mut reasons: Vec<(&str, usize, usize)> = Vec::new();
    for (point, cell) in grid.cells.iter().enumerate() {
        let own = match cell {
            Cell::Pending => Vec::new(),
            Cell::Invalid(reason) => vec![reason.as_str()],
            Cell::Measured(estimate) => estimate.warnings.iter().map(String::as_str).collect(),
        };
        for reason in own {
            match reasons.iter_mut().find(|(known, ..)| *known == reason) {
                Some((_, _, more)) => *more += 1,
                None => reasons.push((reason, point, 0)),
            }
        }
    }
    let note = |(reason, point, more): (&str, usize, usize)| match more {
        0 => say!("At {place}: {reason}.", place = place(grid, point), reason),
        _ => say!(
            "At {place} and {more, plural, one {# more point} other {# more points}}: {reason}.",
            place = place(grid, point),
            more,
            reason
        ),
    };
    reasons.into_iter().map(note).chain(general_note(grid).map(str::to_owned)).collect()
}

fn general_note(grid: &Grid) -> Option<&'static str> {
    let estimates = Vec::from_iter(grid.cells.iter().filter_map(Cell::estimate));
    if estimates.iter().all(|estimate| estimate.failed.is_none()) {
        None
    } else if estimates.iter().all(|estimate| estimate.strict.or(estimate.value).is_none()) {
        Some(say!(
            "These runs do not have this measure: a recovery needs a fault, and a queue needs a time per request."
        ))
    } else if estimates.iter().any(|estimate| failed(grid.measure, estimate).is_some()) {
        Some(say!("Latencies leave out failed requests. For a limit, a failed request is infinitely slow."))
    } else if estimates.iter().any(|estimate| estimate.waiting.is_some()) {
        Some(say!("For a limit, a request that is stuck at the end counts as failed."))
    } else {
        grid.measure.is_latency().then_some(say!("No request failed."))
    }
}
