//! The card of a group, and how much it shows at its size.

use netsplit_sim::id::NodeId;

use crate::geometry::Point;

use super::rect::CenteredRect;

/// A group, or those of its members that are in one region.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The position of its group.
    pub group: usize,
    /// Its outline, in pixels of the stage's box.
    pub area: CenteredRect,
    pub(super) members: Vec<NodeId>,
    pub(super) cluster: usize,
    pub(super) region: usize,
}

impl Card {
    /// The number of rows of the grid that it wants.
    pub(super) fn weight(&self) -> usize {
        self.members.len().div_ceil(9).max(1) + usize::from(self.cluster > 2)
    }
}

/// What the cards of a diagram show besides their members. All have the same form, which suits the smallest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// Symbol, name and caption above; a bar and figures below.
    Full,
    /// Symbol and name above; a bar below.
    Compact,
    /// Symbol, name and bar on the left.
    Flat,
    /// A small name above.
    Tiny,
}

impl Form {
    pub(super) fn fitting(room: Point) -> Self {
        if room.x >= 100.0 && room.y >= 92.0 {
            Self::Full
        } else if room.x >= 48.0 && room.y >= 40.0 {
            Self::Compact
        } else if room.x >= 140.0 && room.y >= 20.0 {
            Self::Flat
        } else {
            Self::Tiny
        }
    }

    /// The margins around the members: left and top, then right and bottom.
    pub(super) const fn margins(self) -> (Point, Point) {
        match self {
            Self::Full => (Point::new(5.0, 38.0), Point::new(5.0, 30.0)),
            Self::Compact => (Point::new(3.0, 17.0), Point::new(3.0, 6.0)),
            Self::Flat => (Point::new(84.0, 1.0), Point::new(3.0, 1.0)),
            Self::Tiny => (Point::new(1.0, 11.0), Point::new(1.0, 1.0)),
        }
    }

    /// The width of a card with few members, if there is room.
    pub(super) const fn width(self) -> f64 {
        match self {
            Self::Full | Self::Flat => 156.0,
            Self::Compact | Self::Tiny => 120.0,
        }
    }
}
