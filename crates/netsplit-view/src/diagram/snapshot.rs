//! The line of a snapshot's cut. Only the messages in transit cross it.

use super::layout::{Arrow, Diagram};
use super::marks::Marked;
use super::rect::{RectIndex, TurnedRect};
use super::story::Fate;
use crate::geometry::{Point, intersection};

/// How far a cut goes on beyond its outer lanes.
const OVERHANG: f64 = 20.0;
/// How far it stays from an arrow that must not cross it.
const BREAK: f64 = 8.0;

/// Adds the cut, which is broken at each lane that has not recorded its state. Returns the straight late messages that
/// are in its way.
///
/// If the author has ordered the lanes, a message between two servers that have not recorded their state may pass the
/// lane of one that has. No line can avoid that arrow, so the cut is broken around it too.
pub(crate) fn add_cut(diagram: &mut Diagram, lanes: &[Marked], taken: &RectIndex) -> Vec<usize> {
    let points = diagram.lanes.iter().zip(lanes).map(|(lane, marked)| Some(Point::new(lane.x, marked.cut?)));
    let points = Vec::from_iter(points);
    let is_future = |at: Point| points.iter().flatten().any(|cut| cut.x == at.x && cut.y < at.y);
    let stays_on_one_side = |it: &Arrow| is_future(it.from) == (it.fate.is_lost() || is_future(it.to));
    let arrows = Vec::from_iter(diagram.arrows.iter().enumerate().filter(|(_, it)| stays_on_one_side(it)));
    let crosses = |arrow: &Arrow, [one, other]: [Point; 2]| {
        arrow.parts().any(|[from, to]| intersection(from, to, one, other).is_some())
    };
    let cost = |part: &[Point; 2]| {
        100 * taken.overlapping(&TurnedRect::of_arrow(part[0], part[1])).count()
            + arrows.iter().filter(|(_, arrow)| crosses(arrow, *part)).count()
    };
    let overhang = Point::new(OVERHANG, 0.0);
    let mut parts = Vec::new();
    for run in points.split(Option::is_none) {
        let run = Vec::from_iter(run.iter().flatten().copied());
        parts.extend(run.first().map(|first| [*first - overhang, *first]));
        for two in run.windows(2) {
            let best = courses(two[0], two[1]).min_by_key(|course| course.iter().map(cost).sum::<usize>());
            parts.extend(best.into_iter().flatten());
        }
        parts.extend(run.last().map(|last| [*last, *last + overhang]));
    }
    let mut blocked = Vec::new();
    for &(index, arrow) in &arrows {
        if parts.iter().any(|part| crosses(arrow, *part)) {
            blocked.extend((arrow.fate == Fate::Late && arrow.bends.is_none()).then_some(index));
            parts = parts.into_iter().flat_map(|part| apart_from(arrow, part)).collect();
        }
    }
    diagram.cut = parts;
    blocked
}

/// The ways from one lane to the next, with the best first. Each is level beside the lanes, so that it passes above
/// their boxes. Boxes and words leave room for the one that falls straight down the middle.
fn courses(left: Point, right: Point) -> impl Iterator<Item = [[Point; 2]; 3]> {
    const SIXTHS: [[f64; 2]; 6] = [[2.0, 2.0], [3.0, 3.0], [2.0, 1.0], [1.0, 2.0], [1.0, 4.0], [4.0, 1.0]];
    let sixth = Point::new((right.x - left.x) / 6.0, 0.0);
    SIXTHS.into_iter().map(move |[before, after]| {
        let [first, second] = [left + sixth * before, right - sixth * after];
        [[left, first], [first, second], [second, right]]
    })
}

/// What remains of a part of the cut without the pieces that are near an arrow.
fn apart_from(arrow: &Arrow, [from, to]: [Point; 2]) -> Vec<[Point; 2]> {
    let steps = from.distance(to).ceil().max(1.0);
    let points = Vec::from_iter((0..=steps as u32).map(|step| from.towards(to, f64::from(step) / steps)));
    let areas = Vec::from_iter(arrow.areas());
    let is_near =
        |at: &Point| areas.iter().any(|it| it.overlaps(&TurnedRect::upright(*at, 2.0 * BREAK, 2.0 * BREAK)));
    let ends = |piece: &[Point]| if let [first, .., last] = *piece { Some([first, last]) } else { None };
    points.split(is_near).filter_map(ends).collect()
}
