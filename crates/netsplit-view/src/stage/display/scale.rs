//! Axes with round numbers, and lines with no more points than there are pixels.

use crate::format;
use crate::geometry::Point;

/// The smallest of 1, 2, 5, 10, 20, … that divides `span` into at most `most` steps.
pub(super) fn round_step(span: f64, most: f64) -> f64 {
    let mut steps = (0..20).flat_map(|power| [1.0_f64, 2.0, 5.0].map(|digit| digit * 10.0_f64.powi(power)));
    steps.find(|step| span <= step * most).unwrap_or(span)
}

/// The multiples of `step` from `low` to `high`.
pub(super) fn multiples(step: f64, low: f64, high: f64) -> impl Iterator<Item = f64> {
    ((low / step).ceil() as i64..=(high / step).floor() as i64).map(move |count| count as f64 * step)
}

/// A whole number: `−1,200`.
pub(super) fn whole(value: f64) -> String {
    let digits = format::grouped(value.abs().round() as u64);
    if value < 0.0 { format!("−{digits}") } else { digits }
}

/// A number of thousandths, with its sign: `+1.25`.
pub(super) fn thousandths(value: f64) -> String {
    let size = value.abs().round() as u64;
    let sign = match size {
        0 => "",
        _ if value < 0.0 => "−",
        _ => "+",
    };
    let fraction = format!(".{:03}", size % 1_000);
    let fraction = format::decimal(fraction.trim_end_matches('0').trim_end_matches('.'));
    format!("{sign}{}{fraction}", format::grouped(size / 1_000))
}

/// A time in nanoseconds as seconds, without trailing zeros: `1.5 s`.
pub(super) fn seconds(nanoseconds: f64) -> String {
    format!("{} s", thousandths(nanoseconds / 1e6).trim_start_matches('+'))
}

/// Keeps the first, highest, lowest and last point of each column of pixels, so that no peak is lost.
pub(super) fn thinned(points: &[Point]) -> Vec<Point> {
    let mut kept = Vec::new();
    for column in points.chunk_by(|one, other| one.x as i64 == other.x as i64) {
        let by_height = |one: &usize, other: &usize| column[*one].y.total_cmp(&column[*other].y);
        let highest = (0..column.len()).min_by(by_height).unwrap_or(0);
        let lowest = (0..column.len()).max_by(by_height).unwrap_or(0);
        kept.extend(
            [0, highest.min(lowest), highest.max(lowest), column.len() - 1].map(|index| column[index]),
        );
    }
    kept.dedup();
    kept
}
