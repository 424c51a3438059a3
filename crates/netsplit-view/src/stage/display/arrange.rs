//! Places the servers on a ring, in a tree, or as usual in a smaller space.

use std::f64::consts::TAU;
use std::ops::Range;

use netsplit_sim::describe::display::Arrangement;

use crate::geometry::Point;
use crate::stage::layout::StageSize;
use crate::stage::words_place::{Area, NARROW};

use super::plan::CELL_ROW;

/// With more servers than this, the ring is widened to make room.
const MOST_ON_CIRCLE: usize = 16;
/// Leaves that would be closer than this alternate between two heights.
const LEAF_GAP: f64 = 56.0;

/// The space for the participants, and who needs it.
pub(super) struct Room {
    pub size: StageSize,
    /// The largest radius that a server may get.
    pub node: f64,
    pub servers: usize,
    pub has_regions: bool,
    pub has_labels: bool,
}

/// The places in pixels that replace the `usual` stage points, and the bounds of the ring if there is one.
pub(super) fn places(arrangement: Arrangement, usual: &[Point], room: &Room) -> (Vec<Point>, Option<Area>) {
    let (servers, clients) = usual.split_at(room.servers.min(usual.len()));
    let StageSize { width, height } = room.size;
    let is_crowd = room.servers > 2 * MOST_ON_CIRCLE;
    let reach = if is_crowd { 14.0 } else { room.node * 1.4 + 2.0 };
    // The names of regions and the label of a ring's first server stand above the servers.
    let has_text_above = room.has_regions || (room.has_labels && arrangement == Arrangement::Ring);
    let top = reach + if has_text_above { 22.0 } else { 0.0 };
    let side = reach + if clients.is_empty() { 4.0 } else { width * 0.075 + room.node };
    let below = reach + if is_crowd { 0.0 } else { CELL_ROW };
    // The bounds of the servers' centers.
    let inner = Area {
        corner: Point::new(side, top),
        width: (width - 2.0 * side).max(1.0),
        height: (height - top - below).max(1.0),
    };
    let (mut places, bounds) = match arrangement {
        // Clients keep their place below the servers of their region.
        _ if room.has_regions => return (squeezed(usual, width, 1.0, inner), None),
        Arrangement::Usual => {
            let stretch = if clients.is_empty() && width < NARROW { 1.25 } else { 1.0 };
            (squeezed(servers, width, stretch, inner), None)
        }
        Arrangement::Ring => {
            let widest = if room.servers > MOST_ON_CIRCLE { 1.7 } else { 1.0 };
            let down = inner.height.min(inner.width);
            let bounds = Area::around(middle(inner), inner.width.min(down * widest), down);
            (ring(room.servers, bounds), Some(bounds))
        }
        Arrangement::Tree { children } => (tree(room.servers, usize::from(children.max(1)), inner), None),
    };
    let beside = StageSize { width, height: (height - CELL_ROW).max(1.0) };
    places.extend(clients.iter().map(|client| beside.to_px(*client)));
    (places, bounds)
}

pub(super) fn middle(area: Area) -> Point {
    area.corner + Point::new(area.width, area.height) * 0.5
}

/// Stage points that fill the height of `inner`, `stretch` times as far from the middle as usual.
fn squeezed(usual: &[Point], width: f64, stretch: f64, inner: Area) -> Vec<Point> {
    let top = usual.iter().map(|at| at.y).fold(f64::INFINITY, f64::min);
    let span = usual.iter().map(|at| at.y - top).fold(0.0, f64::max);
    let place = |at: &Point| {
        let down = if span < 1.0 { 0.5 } else { (at.y - top) / span };
        Point::new(width * (0.5 + (at.x - 500.0) * stretch / 1_000.0), inner.corner.y + down * inner.height)
    };
    usual.iter().map(place).collect()
}

/// Points at equal distances along an ellipse, clockwise from its top.
fn ring(count: usize, bounds: Area) -> Vec<Point> {
    const STEPS: usize = 240;
    let at = |step: f64| {
        let (sin, cos) = (TAU * step / STEPS as f64).sin_cos();
        middle(bounds) + Point::new(bounds.width * sin, -bounds.height * cos) * 0.5
    };
    let lengths: Vec<f64> = (0..STEPS).map(|step| at(step as f64).distance(at(step as f64 + 1.0))).collect();
    let whole: f64 = lengths.iter().sum();
    let place = |index: usize| {
        let mut left = whole * index as f64 / count as f64;
        for (step, length) in lengths.iter().enumerate() {
            if left < *length {
                return at(step as f64 + left / length);
            }
            left -= length;
        }
        at(0.0)
    };
    (0..count).map(place).collect()
}

/// The children of a server in a tree of `count` servers.
pub(super) fn children_of(parent: usize, children: usize, count: usize) -> Range<usize> {
    (parent * children + 1).min(count)..(parent * children + 1 + children).min(count)
}

/// Leaves stand at equal distances, and each parent above the middle of its leaves.
fn tree(count: usize, children: usize, inner: Area) -> Vec<Point> {
    let mut leaves = vec![1_usize; count];
    for parent in (0..count).rev() {
        leaves[parent] = leaves[children_of(parent, children, count)].iter().sum::<usize>().max(1);
    }
    // For each server, its first leaf and its level.
    let mut spots = vec![(0_usize, 0_usize); count];
    for parent in 0..count {
        let (mut first, level) = spots[parent];
        for child in children_of(parent, children, count) {
            spots[child] = (first, level + 1);
            first += leaves[child];
        }
    }
    let all = leaves.first().map_or(1.0, |all| *all as f64);
    let step = (inner.width / (all - 1.0).max(1.0)).min(200.0);
    let levels = spots.last().map_or(0.0, |(_, level)| *level as f64);
    let zigzag =
        if step < LEAF_GAP && all > 1.0 { (inner.height / (levels + 1.0) * 0.6).min(48.0) } else { 0.0 };
    let place = |(index, (&(first, level), &own)): (usize, (&(usize, usize), &usize))| {
        let across = first as f64 + (own as f64 - all) / 2.0;
        let down = if levels == 0.0 { 0.5 } else { level as f64 / levels };
        let is_lowered = first % 2 == 1 && children_of(index, children, count).is_empty();
        let y = down * (inner.height - zigzag) + if is_lowered { zigzag } else { 0.0 };
        Point::new(middle(inner).x + across * step, inner.corner.y + y)
    };
    spots.iter().zip(&leaves).enumerate().map(place).collect()
}
