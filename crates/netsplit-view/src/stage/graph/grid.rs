//! Divides an area among the tiers. A tier with too many cards takes several columns, and too many columns
//! continue in a further band, which runs back.

use crate::geometry::Point;

use super::rect::{CenteredRect, turned};

/// A card's position in the diagram, and the number of rows that it wants.
pub(super) type Claim = (usize, usize);

/// A cell of this size shows a card well.
const ROOMY: Point = Point::new(150.0, 76.0);
const MOST_BANDS: usize = 8;
/// Splitting a tier and adding a band both hide the direction of flow, so they must gain this much in size.
const FOLDING: f64 = 0.72;

/// The room for each card, without the gaps for arrows. Tiers run downward if `is_down`, and else to the right.
pub(super) fn rooms(tiers: &[Vec<Claim>], area: CenteredRect, is_down: bool) -> Vec<(usize, CenteredRect)> {
    let whole = turned(area.size, is_down);
    let (rows, bands) = best_shape(tiers, whole, is_down);
    let columns = columns(tiers, rows);
    let per_band = columns.len().div_ceil(bands).max(1);
    let (along, band) = (whole.x / per_band as f64, whole.y / bands as f64);
    // A label takes less room beside a vertical arrow than along a horizontal one.
    let gap: f64 = if is_down { 0.24 } else { 0.29 };
    let mut rooms = Vec::new();
    for (number, column) in columns.iter().enumerate() {
        let (in_band, place) = (number / per_band, number % per_band);
        let place = if in_band % 2 == 1 { per_band - 1 - place } else { place };
        let mut top = band * in_band as f64;
        for &(card, weight) in column {
            let across = band * weight as f64 / weight_of(column) as f64;
            let center = Point::new(along * (place as f64 + 0.5), top + across / 2.0);
            let size = Point::new(along - (along * gap).min(90.0), across - (across * 0.12).min(14.0));
            let center = area.corner() + turned(center, is_down);
            rooms.push((card, CenteredRect { center, size: turned(size, is_down) }));
            top += across;
        }
    }
    rooms
}

/// The numbers of rows and of bands that give the best cells.
fn best_shape(tiers: &[Vec<Claim>], whole: Point, is_down: bool) -> (usize, usize) {
    let widest = tiers.iter().map(|tier| weight_of(tier)).max().unwrap_or(1);
    let mut best = (0.0, (1, 1));
    for rows in (1..=widest).rev() {
        let count = columns(tiers, rows).len();
        for bands in 1..=MOST_BANDS.min(count) {
            let cell = Point::new(whole.x / count.div_ceil(bands) as f64, whole.y / (rows * bands) as f64);
            let cell = turned(cell, is_down);
            let folds = i32::from(count > tiers.len()) + i32::from(bands > 1);
            let score = (cell.x / ROOMY.x).min(cell.y / ROOMY.y).min(1.0) * FOLDING.powi(folds);
            if score > best.0 {
                best = (score, (rows, bands));
            }
        }
    }
    best.1
}

fn columns(tiers: &[Vec<Claim>], rows: usize) -> Vec<Vec<Claim>> {
    let mut columns = Vec::new();
    for tier in tiers {
        let total = weight_of(tier);
        let even = total.div_ceil(total.div_ceil(rows).max(1));
        let mut column: Vec<Claim> = Vec::new();
        for &(card, weight) in tier {
            let (used, weight) = (weight_of(&column), weight.min(rows));
            if used + weight > rows || used >= even {
                columns.push(std::mem::take(&mut column));
            }
            column.push((card, weight));
        }
        columns.push(column);
    }
    columns
}

fn weight_of(claims: &[Claim]) -> usize {
    claims.iter().map(|(_, weight)| weight).sum()
}
