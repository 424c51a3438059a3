//! The drawn shape of a wall, stored with its cuts so that it can be displayed and edited again.

use netsplit_sim::bounded::{list, one_of, signed};
use netsplit_sim::id::NodeId;
use serde::{Deserialize, Deserializer, Serialize};

use super::limits;

/// The geometry of a wall, for display only. The source of truth is the set of links that its
/// [`SetWall`](netsplit_sim::intervention::Intervention::SetWall) cuts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sketch {
    /// Points in thousandths of the stage's box, (0, 0) at the top left; they may lie outside of it.
    #[serde(deserialize_with = "path")]
    pub path: Vec<(i32, i32)>,
    /// The kind of line.
    pub shape: WallShape,
    /// Whether it cuts in one direction only.
    pub one_way: bool,
    /// Whether that direction is reversed.
    pub flipped: bool,
    /// Nodes whose links the wall does not cut.
    #[serde(deserialize_with = "list::<{ limits::EVERYONE }, _, _>")]
    pub doors: Vec<NodeId>,
}

#[derive(Deserialize)]
#[serde(expecting = "a point [x, y]")]
struct Point(
    #[serde(deserialize_with = "signed::<{ limits::SKETCH_REACH }, _, _>")] i32,
    #[serde(deserialize_with = "signed::<{ limits::SKETCH_REACH }, _, _>")] i32,
);

fn path<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<(i32, i32)>, D::Error> {
    let points: Vec<Point> = list::<{ limits::SKETCH_POINTS }, _, _>(from)?;
    Ok(points.into_iter().map(|Point(x, y)| (x, y)).collect())
}

/// The kind of line that forms a wall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WallShape {
    /// An infinite straight line, from the palette.
    #[default]
    Line,
    /// A stroke drawn across the stage; its ends extend to the edges.
    Stroke,
    /// A closed loop drawn around some nodes.
    Lasso,
}

impl<'de> Deserialize<'de> for WallShape {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(from, &[("line", Self::Line), ("stroke", Self::Stroke), ("lasso", Self::Lasso)])
    }
}
