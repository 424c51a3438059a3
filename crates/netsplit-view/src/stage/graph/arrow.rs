//! Routes an edge as a curve from card to card, around the cards between them.

use crate::geometry::Point;

use super::rect::{CenteredRect, turned};

/// The sideways shifts that are tried for a curve's control points, in pixels.
const BOWS: [f64; 9] = [0.0, -50.0, 50.0, -100.0, 100.0, -150.0, 150.0, -220.0, 220.0];
const SAMPLES: u8 = 24;
/// The size of a rate's label.
const LABEL: Point = Point::new(42.0, 14.0);

/// An edge between two cards, in pixels of the stage's box.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrow {
    /// Its position in the graph's edges.
    pub(super) edge: usize,
    /// A cubic Bézier curve.
    pub(super) curve: [Point; 4],
    /// The place of its rate, if there is room.
    pub(super) label: Option<CenteredRect>,
}

impl Arrow {
    /// The arrow that crosses the fewest `cards` and stays on the `stage`.
    pub(super) fn new(
        edge: usize,
        ends: [CenteredRect; 2],
        cards: &[CenteredRect],
        stage: CenteredRect,
        is_down: bool,
    ) -> Self {
        let gap = ends[0].gap(&ends[1]);
        let is_down = if (gap.x > 4.0) == (gap.y > 4.0) { is_down } else { gap.y > 4.0 };
        let arrow = |bow: f64| Self { edge, curve: curve(ends, bow, is_down), label: None };
        let padded = |card: &CenteredRect| CenteredRect { size: card.size + Point::new(10.0, 10.0), ..*card };
        let others: Vec<CenteredRect> =
            cards.iter().filter(|card| !ends.contains(card)).map(padded).collect();
        let collisions = |arrow: &Self| {
            let points = (1..SAMPLES).map(|step| arrow.at(f64::from(step) / f64::from(SAMPLES)));
            points.filter(|at| !stage.contains(*at) || others.iter().any(|card| card.contains(*at))).count()
        };
        BOWS.into_iter().map(arrow).min_by_key(collisions).unwrap_or_else(|| arrow(0.0))
    }

    /// The point at a fraction of the curve.
    pub(super) fn at(&self, along: f64) -> Point {
        let [a, b, c, d] = self.curve;
        let middle = b.towards(c, along);
        a.towards(b, along).towards(middle, along).towards(middle.towards(c.towards(d, along), along), along)
    }

    /// Puts the label on or beside the middle of the curve, unless it would cover something that is `taken`.
    pub(super) fn place_label(&mut self, taken: &[CenteredRect]) {
        let heading = self.at(0.55) - self.at(0.45);
        let is_steep = heading.y.abs() > heading.x.abs() * 2.0;
        let aside = if is_steep { Point::new(LABEL.x / 2.0 + 5.0, 0.0) } else { Point::new(0.0, -11.0) };
        // Slanted arrows fan out side by side, where a label beside one would seem to belong to the next.
        let is_slanted = heading.x.abs().min(heading.y.abs()) > heading.x.abs().max(heading.y.abs()) / 8.0;
        let shifts = is_slanted.then(Point::default).into_iter().chain([aside, aside * -1.0]);
        let mut places = shifts.map(|shift| CenteredRect { center: self.at(0.5) + shift, size: LABEL });
        let label = places.find(|label| !taken.iter().any(|area| area.overlaps(label)));
        self.label = label;
    }
}

fn curve(ends: [CenteredRect; 2], bow: f64, is_down: bool) -> [Point; 4] {
    let [from, to] =
        ends.map(|end| CenteredRect { center: turned(end.center, is_down), size: turned(end.size, is_down) });
    let apart = to.center - from.center;
    let forward = apart.x.signum();
    // Each end moves toward the other, so that the arrows at one side of a card fan out in order.
    let port = |card: CenteredRect, sign: f64| {
        let most = card.size.y * 0.32;
        let shift = (apart.y * sign * 0.12 + bow * 0.2).max(-most).min(most);
        card.center + Point::new(sign * forward * card.size.x / 2.0, shift)
    };
    let (start, end) = (port(from, 1.0), port(to, -1.0));
    let half = ((end.x - start.x).abs() / 2.0).max(1.0);
    let reach = forward * if bow == 0.0 { half } else { half.min(26.0) };
    [start, start + Point::new(reach, bow), end + Point::new(-reach, bow), end].map(|at| turned(at, is_down))
}
