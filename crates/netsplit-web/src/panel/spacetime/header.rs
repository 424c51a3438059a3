//! The labels above the lanes: the names of walls, and the meaning of a cone's sides.

use netsplit_view::geometry::Point;
use netsplit_view::spacetime::SpaceTime;

use netsplit_view::spacetime::draw::bands;
use netsplit_view::spacetime::draw::pen::Pen;

use super::influence::InfluenceEnds;
use super::ink::Ink;
use netsplit_view::spacetime::draw::labels::Row;
use netsplit_view::spacetime::draw::place::{Place, TOP};

/// Draws the labels. Wall names take priority, unless that leaves a side of the cone unlabelled, in which
/// case walls get a short generic label.
pub fn draw(ink: &Ink<'_>, picture: &SpaceTime, place: &Place, influence: Option<&InfluenceEnds>) {
    ink.font(false, 1.0);
    for brief in [false, true] {
        let mut row = Row::default();
        let walls = bands::names(ink, picture, place, brief, &mut row);
        let sides = influence.map(|influence| influence.names(ink, &mut row));
        let (sides, complete) = sides.unwrap_or((Vec::new(), true));
        if complete || brief {
            for name in walls.iter().chain(&sides) {
                ink.text(name.colour, name.text, Point::new(name.at, TOP - 6.5));
            }
            return;
        }
    }
}
