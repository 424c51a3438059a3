//! Arranges the members of a card, cluster by cluster.

use std::f64::consts::{FRAC_PI_2, PI, TAU};

use crate::geometry::Point;

/// Larger clusters are arranged like single members, and their links are not drawn.
pub(super) const LARGEST_CLUSTER: usize = 7;
/// The distance between single members, in radii.
const PITCH: f64 = 2.6;
/// The distance within a cluster, in radii. It leaves room to draw a wall between two members.
const CLUSTER_PITCH: f64 = 3.4;

/// Points around the origin, and the size of the box that their members need.
#[derive(Default)]
pub(super) struct Packing {
    pub(super) offsets: Vec<Point>,
    pub(super) size: Point,
}

/// Arranges `count` members of this radius; `None` if they do not fit in `room`.
pub(super) fn pack(count: usize, cluster: usize, radius: f64, room: Point) -> Option<Packing> {
    let is_clustered = (2..=LARGEST_CLUSTER).contains(&cluster);
    let shapes = [
        (is_clustered && cluster > 2).then(|| ring(cluster, radius)),
        is_clustered.then(|| row(cluster, radius)),
        // Clusters are given up only when members would otherwise be too small to see.
        (!is_clustered || radius < 5.0).then(|| row(1, radius)),
    ];
    shapes.iter().flatten().find_map(|shape| tiled(shape, count, room))
}

fn ring(count: usize, radius: f64) -> Packing {
    let reach = radius * CLUSTER_PITCH / (2.0 * (PI / count as f64).sin());
    let place = |number: usize| {
        let angle = TAU * number as f64 / count as f64 - FRAC_PI_2;
        Point::new(angle.cos(), angle.sin()) * reach
    };
    let far =
        (0..count).map(place).fold(Point::default(), |far, at| Point::new(far.x.max(at.x), far.y.max(at.y)));
    let margin = radius * CLUSTER_PITCH;
    Packing {
        offsets: (0..count).map(|number| place(number) + Point::new(0.0, (reach - far.y) / 2.0)).collect(),
        size: Point::new(2.0 * far.x + margin, reach + far.y + margin * 0.85),
    }
}

fn row(count: usize, radius: f64) -> Packing {
    let pitch = radius * if count > 1 { CLUSTER_PITCH } else { PITCH };
    Packing {
        offsets: (0..count).map(|number| Point::new(centered(number, count) * pitch, 0.0)).collect(),
        size: Point::new(pitch * count as f64, radius * PITCH),
    }
}

/// Repeats a shape in rows, a little wider than high if there is room.
fn tiled(shape: &Packing, count: usize, room: Point) -> Option<Packing> {
    let tiles = count.div_ceil(shape.offsets.len()).max(1);
    let (most_columns, most_rows) = ((room.x / shape.size.x) as usize, (room.y / shape.size.y) as usize);
    if most_columns * most_rows < tiles {
        return None;
    }
    let columns = (tiles * 2).isqrt().max(4).min(most_columns).max(tiles.div_ceil(most_rows));
    let rows = tiles.div_ceil(columns);
    let columns = tiles.div_ceil(rows);
    let offsets = (0..tiles).flat_map(|tile| {
        let (x, y) = (centered(tile % columns, columns), centered(tile / columns, rows));
        shape.offsets.iter().map(move |offset| Point::new(x * shape.size.x, y * shape.size.y) + *offset)
    });
    let size = Point::new(shape.size.x * columns as f64, shape.size.y * rows as f64);
    Some(Packing { offsets: offsets.take(count).collect(), size })
}

/// The distance of one of `count` items from their middle, in items.
fn centered(number: usize, count: usize) -> f64 {
    number as f64 - (count as f64 - 1.0) / 2.0
}
