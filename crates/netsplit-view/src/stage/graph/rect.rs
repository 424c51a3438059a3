//! Rectangles in pixels.

use crate::geometry::Point;

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct CenteredRect {
    /// Its center.
    pub center: Point,
    /// Its width and height.
    pub size: Point,
}

impl CenteredRect {
    /// Its upper left corner.
    pub fn corner(&self) -> Point {
        self.center - self.size * 0.5
    }

    /// Whether a point is inside it.
    pub fn contains(&self, point: Point) -> bool {
        self.overlaps(&Self { center: point, size: Point::default() })
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let gap = self.gap(other);
        gap.x < 0.0 && gap.y < 0.0
    }

    /// The free space between two areas along each axis; negative where their extents overlap.
    pub(super) fn gap(&self, other: &Self) -> Point {
        let apart = other.center - self.center;
        Point::new(apart.x.abs(), apart.y.abs()) - (self.size + other.size) * 0.5
    }
}

/// Swaps the axes if `is_turned`, so that one piece of code serves both directions of flow.
pub(super) const fn turned(point: Point, is_turned: bool) -> Point {
    if is_turned { Point::new(point.y, point.x) } else { point }
}
