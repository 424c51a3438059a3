//! Which arrow a pointer means. All points are in pixels of the stage's box.

use crate::geometry::{Point, distance_to_path};

use super::arrow::Arrow;
use super::diagram::Diagram;

/// How far from an arrow a pointer may be.
const REACH: f64 = 12.0;
/// The number of straight pieces that stand for a curve.
const PIECES: u8 = 16;

impl Diagram {
    /// The position of the edge whose arrow is nearest to a point, if one is within reach.
    pub fn edge_near(&self, point: Point) -> Option<usize> {
        let distances = self.arrows.iter().map(|arrow| (distance_to_path(point, &path(arrow)), arrow.edge));
        distances
            .filter(|(distance, _)| *distance <= REACH)
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|near| near.1)
    }

    /// The course of each arrow of an edge.
    pub fn courses_of(&self, edge: usize) -> Vec<Vec<Point>> {
        self.arrows.iter().filter(|arrow| arrow.edge == edge).map(path).collect()
    }
}

fn path(arrow: &Arrow) -> Vec<Point> {
    (0..=PIECES).map(|piece| arrow.at(f64::from(piece) / f64::from(PIECES))).collect()
}
