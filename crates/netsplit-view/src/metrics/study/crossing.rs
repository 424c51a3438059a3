//! Between which two values of a variable a measure crosses a limit.

use netsplit_scenarios::measure::grid::{Cell, Grid};
use netsplit_words::say;

use super::words::{exact, reading, setting};
use crate::format;

/// Whether a cell is above the limit, where a failed request is infinitely slow; `None` if it has no value.
pub(super) fn exceeds(cell: &Cell, limit: f64) -> Option<bool> {
    Some(cell.estimate()?.strict? > limit)
}

/// One sentence for each row of the grid that has values.
pub fn sentences(grid: &Grid, limit: f64) -> Vec<String> {
    let of_row = |(row, cells): (usize, &[Cell])| {
        let sentence = sentence(grid, cells, limit)?;
        Some(match &grid.y {
            Some(y) => format!("{}: {sentence}", format::capital(&setting(y, row))),
            None => sentence,
        })
    };
    grid.cells.chunks(grid.x.values.len().max(1)).enumerate().filter_map(of_row).collect()
}

fn sentence(grid: &Grid, cells: &[Cell], limit: f64) -> Option<String> {
    let points = grid.x.values.iter().zip(cells);
    let points = points.filter_map(|(x, cell)| Some((exact(*x, grid.x.unit), cell, exceeds(cell, limit)?)));
    let points = Vec::from_iter(points);
    let (measure, variable, limit) = (grid.measure.title(), &grid.x.title, exact(limit, grid.measure.unit()));
    let mut crossings = points.windows(2).filter(|pair| pair[0].2 != pair[1].2);
    let Some([(from, before, _), (to, after, _)]) = crossings.next() else {
        let ((from, _, is_above), (to, ..)) = (points.first()?, points.last()?);
        return Some(if *is_above {
            say!(
                "The limit of {limit} for {measure} is exceeded throughout {variable} {from} to {to}.",
                limit,
                measure,
                variable,
                from,
                to
            )
        } else {
            say!(
                "The limit of {limit} for {measure} is not exceeded from {variable} {from} to {to}.",
                limit,
                measure,
                variable,
                from,
                to
            )
        });
    };
    let first = say!(
        "The limit of {limit} for {measure} is crossed between {variable} {from} ({before}) and {to} ({after}).",
        limit,
        measure,
        variable,
        from,
        before = reading(grid.measure, before),
        to,
        after = reading(grid.measure, after)
    );
    Some(match crossings.next() {
        Some(_) => format!("{first} {}", say!("It is crossed again further on.")),
        None => first,
    })
}
