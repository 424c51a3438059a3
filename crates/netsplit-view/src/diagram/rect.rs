//! Rectangles that may be turned, and a collection that finds those which overlap another.

use crate::geometry::Point;

/// A rectangle around its centre.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TurnedRect {
    /// Its centre.
    pub centre: Point,
    /// Its length along `direction`.
    pub width: f64,
    /// Its length across that.
    pub height: f64,
    /// A unit vector that does not point to the left.
    pub direction: Point,
}

impl TurnedRect {
    pub(crate) fn upright(centre: Point, width: f64, height: f64) -> Self {
        Self { centre, width, height, direction: Point::new(1.0, 0.0) }
    }

    pub(crate) fn of_line(from: Point, to: Point) -> Self {
        let length = from.distance(to).max(f64::EPSILON);
        let direction = (to - from) * (if to.x < from.x { -1.0 } else { 1.0 } / length);
        Self { centre: from.towards(to, 0.5), width: length, height: 1.0, direction }
    }

    /// A line with the room that it needs to be seen apart from a box.
    pub(crate) fn of_arrow(from: Point, to: Point) -> Self {
        Self { height: 2.0, ..Self::of_line(from, to) }
    }

    /// The unit vector that points up from it.
    pub(crate) fn normal(&self) -> Point {
        Point::new(self.direction.y, -self.direction.x)
    }

    /// How far it reaches from its centre along a unit vector.
    pub fn reach(&self, axis: Point) -> f64 {
        (self.width * dot(self.direction, axis).abs() + self.height * dot(self.normal(), axis).abs()) / 2.0
    }

    /// Its upper left and its lower right bound.
    pub fn bounds(&self) -> [Point; 2] {
        let half = Point::new(self.reach(Point::new(1.0, 0.0)), self.reach(Point::new(0.0, 1.0)));
        [self.centre - half, self.centre + half]
    }

    /// Two rectangles are apart if the direction of one of their edges separates them. Touching is no overlap.
    pub fn overlaps(&self, other: &Self) -> bool {
        let offset = other.centre - self.centre;
        let axes = [self.normal(), self.direction, other.normal(), other.direction];
        axes.into_iter().all(|axis| dot(offset, axis).abs() + 0.01 < self.reach(axis) + other.reach(axis))
    }
}

fn dot(one: Point, other: Point) -> f64 {
    one.x * other.x + one.y * other.y
}

/// Rectangles by height, so that a search takes as long in a long diagram as in a short one.
#[derive(Default)]
pub(crate) struct RectIndex {
    rows: Vec<Vec<TurnedRect>>,
}

impl RectIndex {
    const ROW: f64 = 48.0;
    /// An area is long if it spans more rows than this. Only late arrows and walls do.
    const LONG: usize = 16;
    /// A row with so many areas takes no long one. Nothing could avoid them all, and each would slow every search.
    const CROWDED: usize = 24;

    fn rows_of(area: &TurnedRect) -> [usize; 2] {
        area.bounds().map(|corner| (corner.y / Self::ROW) as usize)
    }

    pub(crate) fn add(&mut self, area: TurnedRect) {
        let [first, last] = Self::rows_of(&area);
        if self.rows.len() <= last {
            self.rows.resize_with(last + 1, Vec::new);
        }
        let takes = |row: &&mut Vec<TurnedRect>| last - first <= Self::LONG || row.len() < Self::CROWDED;
        self.rows[first..=last].iter_mut().filter(takes).for_each(|row| row.push(area));
    }

    /// The areas that overlap this one, each once.
    pub(crate) fn overlapping<'a>(&'a self, area: &'a TurnedRect) -> impl Iterator<Item = &'a TurnedRect> {
        let [first, last] = Self::rows_of(area);
        let rows = self.rows.iter().enumerate().take(last + 1).skip(first);
        rows.flat_map(move |(number, row)| {
            let is_new = move |other: &TurnedRect| number == first || Self::rows_of(other)[0] == number;
            row.iter().filter(move |other| other.overlaps(area) && is_new(other))
        })
    }
}
