//! A freehand stroke: point sampling and loop detection.

use netsplit_view::geometry::{Point, intersection};

/// Points closer together than this are merged.
const GRAIN: f64 = 6.0;
/// A stroke shorter than this counts as accidental.
const SHORTEST: f64 = 48.0;
/// A loop smaller than this, in square pixels, is a kink rather than a lasso.
const SMALLEST_LOOP: f64 = 2_400.0;
/// A stroke is closed if the distance between its ends is within this fraction of its length. For three quarters of a
/// circle it is 0.3, and for a half 0.64.
const GAP: f64 = 0.38;

/// A stroke in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct Stroke {
    points: Vec<Point>,
}

impl Stroke {
    /// Starts a stroke at this point.
    pub fn from(at: Point) -> Self {
        Self { points: vec![at] }
    }

    /// Extends the stroke to this point.
    pub fn push(&mut self, at: Point) {
        if self.points.last().is_none_or(|last| last.distance(at) >= GRAIN) {
            self.points.push(at);
        }
    }

    /// The points recorded so far.
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Returns whether the stroke is long enough to be deliberate.
    pub(crate) fn is_long_enough(&self) -> bool {
        length(&self.points) >= SHORTEST
    }
}

/// Returns the loop that a stroke forms, either by crossing itself or because its ends meet.
pub(crate) fn closed_loop(points: &[Point]) -> Option<Vec<Point>> {
    let crossing = self_crossing(points);
    let round = crossing.or_else(|| ends_meet(points).then(|| points.to_vec()))?;
    (area(&round) >= SMALLEST_LOOP).then_some(round)
}

fn ends_meet(points: &[Point]) -> bool {
    match points {
        [first, _, .., last] => first.distance(*last) <= GAP * length(points),
        _ => false,
    }
}

/// Returns the largest loop between two crossing segments of the stroke.
fn self_crossing(points: &[Point]) -> Option<Vec<Point>> {
    let mut widest: Option<Vec<Point>> = None;
    for (i, early) in points.windows(2).enumerate() {
        for (j, late) in points.windows(2).enumerate().skip(i + 2) {
            let Some(along) = intersection(early[0], early[1], late[0], late[1]) else { continue };
            let mut round = vec![early[0].towards(early[1], along)];
            round.extend_from_slice(&points[i + 1..=j]);
            if widest.as_ref().is_none_or(|known| area(known) < area(&round)) {
                widest = Some(round);
            }
        }
    }
    widest
}

fn length(points: &[Point]) -> f64 {
    points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

fn area(polygon: &[Point]) -> f64 {
    let next = polygon.iter().cycle().skip(1);
    let doubled: f64 = polygon.iter().zip(next).map(|(a, b)| a.x * b.y - b.x * a.y).sum();
    doubled.abs() / 2.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(points: &[(f64, f64)]) -> Vec<Point> {
        points.iter().map(|&(x, y)| Point::new(x, y)).collect()
    }

    #[test]
    fn a_straight_stroke_is_open() {
        assert_eq!(closed_loop(&path(&[(0.0, 0.0), (100.0, 50.0), (300.0, 120.0)])), None);
    }

    #[test]
    fn ends_that_overshoot_are_cut_off_the_loop() {
        let alpha = path(&[(0.0, 0.0), (200.0, 200.0), (300.0, 100.0), (200.0, 0.0), (0.0, 200.0)]);
        let round = closed_loop(&alpha).expect("it crosses itself");
        assert_eq!(round.first(), Some(&Point::new(100.0, 100.0)));
        assert!(!round.contains(&Point::new(0.0, 0.0)) && !round.contains(&Point::new(0.0, 200.0)));
    }

    #[test]
    fn a_wide_gap_leaves_the_stroke_open() {
        assert_eq!(closed_loop(&path(&[(0.0, 0.0), (200.0, 0.0), (200.0, 400.0), (0.0, 400.0)])), None);
    }

    #[test]
    fn three_quarters_of_a_circle_are_a_lasso_and_a_half_is_not() {
        let on_circle = |degrees: i32| {
            let (y, x) = f64::from(degrees).to_radians().sin_cos();
            Point::new(x, y) * 60.0
        };
        let closes =
            |degrees| closed_loop(&Vec::from_iter((0..=degrees).step_by(10).map(on_circle))).is_some();
        assert_eq!([180, 270].map(closes), [false, true]);
    }

    #[test]
    fn a_trembling_hand_makes_no_lasso() {
        let kink = path(&[(0.0, 0.0), (50.0, 0.0), (56.0, 8.0), (48.0, 8.0), (56.0, -4.0), (200.0, 0.0)]);
        assert_eq!(closed_loop(&kink), None);
    }

    #[test]
    fn near_points_are_one() {
        let mut stroke = Stroke::from(Point::new(0.0, 0.0));
        for step in 1..=100 {
            stroke.push(Point::new(f64::from(step), 0.0));
        }
        assert!(stroke.points().len() <= 18, "{}", stroke.points().len());
        assert!(stroke.is_long_enough());
    }
}
