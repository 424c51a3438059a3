//! A measure against two variables, as a map of cells. Each cell states its value, so shades only help to see the
//! pattern.

use netsplit_scenarios::measure::grid::{Cell, Grid, GridAxis};

use super::axis::Axis;
use super::crossing::exceeds;
use super::words::{button_name, detail, exact, is_unbounded, value};

/// The number of shades.
pub const SHADES: usize = 5;

/// A map of cells.
#[derive(Clone, Debug, PartialEq)]
pub struct CellMap {
    /// The values of the first variable.
    pub columns: Vec<String>,
    /// The values of the second, the highest first, each with its cells.
    pub rows: Vec<(String, Vec<MapCell>)>,
    /// The values at which the lightest shade begins and the darkest ends.
    pub legend: [String; 2],
}

/// One cell of the map.
#[derive(Clone, Debug, PartialEq)]
pub struct MapCell {
    /// Its number in the sweep.
    pub point: usize,
    /// The seed of the run that it opens; `None` if it has no run.
    pub seed: Option<u64>,
    /// Its value.
    pub value: String,
    /// The share that failed, or the range over the seeds.
    pub detail: Option<String>,
    /// From 0 to `SHADES - 1`; `None` if it has no value.
    pub shade: Option<usize>,
    /// Whether it is above the limit.
    pub exceeds: bool,
    /// The name of its button.
    pub name: String,
}

/// The map of a grid whose second variable is `y`.
pub fn cell_map(grid: &Grid, y: &GridAxis, limit: Option<f64>) -> CellMap {
    let (measure, unit) = (grid.measure, grid.measure.unit());
    let axis = Axis::over(grid.cells.iter().filter_map(|cell| cell.estimate()?.value), unit);
    let shade = |cell: &Cell| {
        let estimate = cell.estimate()?;
        let place = if is_unbounded(measure, estimate) { 1_000.0 } else { axis.place(estimate.value?) };
        Some(((place / 1_000.0 * SHADES as f64) as usize).min(SHADES - 1))
    };
    let mut cells = grid.cells.iter().enumerate().map(|(point, cell)| MapCell {
        point,
        seed: cell.estimate().map(|estimate| estimate.seed),
        value: value(measure, cell),
        detail: detail(measure, cell),
        shade: shade(cell),
        exceeds: limit.and_then(|limit| exceeds(cell, limit)).unwrap_or(false),
        name: button_name(grid, point, cell),
    });
    let columns = Vec::from_iter(grid.x.values.iter().map(|x| exact(*x, grid.x.unit)));
    let mut rows = Vec::new();
    for height in &y.values {
        rows.push((exact(*height, y.unit), Vec::from_iter(cells.by_ref().take(columns.len()))));
    }
    rows.reverse();
    CellMap { columns, rows, legend: [axis.from, axis.to].map(|end| exact(end, unit)) }
}
