//! A measure against one variable, as a line chart. Positions are per-mille, with heights from the bottom.

use netsplit_scenarios::measure::Unit;
use netsplit_scenarios::measure::grid::{Cell, Grid};

use super::axis::Axis;
use super::words::{button_name, exact, failed, is_unbounded, quantity};
use crate::timeline::Tick;

/// A line chart.
#[derive(Clone, Debug, PartialEq)]
pub struct LineChart {
    /// Labelled values of the variable.
    pub ticks: Vec<Tick>,
    /// Labelled values of the measure; their positions are heights.
    pub levels: Vec<Tick>,
    /// The limit; its position is a height.
    pub limit: Option<Tick>,
    /// The points that have a result.
    pub dots: Vec<Dot>,
    /// The pieces of the line, each between two neighbours with finite values.
    pub segments: Vec<[(f64, f64); 2]>,
}

/// One point of the chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// Its number in the sweep.
    pub point: usize,
    /// The seed of the run that it opens.
    pub seed: u64,
    /// Its horizontal position.
    pub x: f64,
    /// Its height.
    pub height: f64,
    /// The lowest and the highest run.
    pub range: Option<(f64, f64)>,
    /// Whether its value is beyond every scale. It is then drawn at the top.
    pub is_unbounded: bool,
    /// The share of failed requests, if the measure is a latency and any have failed.
    pub failed: Option<String>,
    /// The name of its button.
    pub name: String,
}

/// The chart of a grid with one variable.
pub fn line_chart(grid: &Grid, limit: Option<f64>) -> LineChart {
    let last = grid.x.values.last().copied().unwrap_or_default();
    let across = Axis::over(grid.x.values.iter().copied(), grid.x.unit).until(last);
    let estimates = grid.cells.iter().filter_map(Cell::estimate);
    let values = estimates.flat_map(|it| it.value.into_iter().chain(it.range.map(|(_, high)| high)));
    let up = Axis::over(values.chain(limit), grid.measure.unit());
    let dot = |(point, (x, cell)): (usize, (&f64, &Cell))| {
        let estimate = cell.estimate()?;
        let is_unbounded = is_unbounded(grid.measure, estimate);
        Some(Dot {
            point,
            seed: estimate.seed,
            x: across.place(*x),
            height: if is_unbounded { 1_000.0 } else { up.place(estimate.value?) },
            range: estimate.range.map(|(low, high)| (up.place(low), up.place(high))),
            is_unbounded,
            failed: failed(grid.measure, estimate).map(|share| quantity(share, Unit::Share, 2)),
            name: button_name(grid, point, cell),
        })
    };
    let dots = Vec::from_iter(grid.x.values.iter().zip(&grid.cells).enumerate().filter_map(dot));
    let are_joined =
        |pair: &&[Dot]| pair[0].point + 1 == pair[1].point && pair.iter().all(|dot| !dot.is_unbounded);
    let segments =
        dots.windows(2).filter(are_joined).map(|pair| [0, 1].map(|end| (pair[end].x, pair[end].height)));
    let segments = segments.collect();
    let limit = limit.map(|limit| Tick { x: up.place(limit), label: exact(limit, grid.measure.unit()) });
    LineChart { ticks: across.ticks(), levels: up.ticks(), limit, dots, segments }
}
