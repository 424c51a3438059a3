//! Keyboard navigation through the operations: along a lane and between lanes.

use netsplit_checkers::history::Row;
use netsplit_view::history::HistoryPicture;
use netsplit_view::history::bars::BarPicture;

/// A direction of navigation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// To the previous operation.
    Left,
    /// To the next operation.
    Right,
    /// To the nearest operation in the lane above.
    Up,
    /// To the nearest operation in the lane below.
    Down,
    /// To the first visible operation.
    First,
    /// To the last visible operation.
    Last,
}

impl Direction {
    /// The direction for a key.
    pub fn of(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "Home" => Self::First,
            "End" => Self::Last,
            _ => return None,
        })
    }
}

/// The next operation in a direction; `None` if there is none.
pub fn next(picture: &HistoryPicture, from: Row, way: Direction) -> Option<Row> {
    let from = picture.bars.iter().find(|bar| bar.row == from)?;
    let own = || picture.bars.iter().filter(|bar| bar.lane == from.lane);
    let found = match way {
        Direction::First => own().next(),
        Direction::Last => own().next_back(),
        Direction::Left => own().rfind(|bar| bar.row < from.row),
        Direction::Right => own().find(|bar| bar.row > from.row),
        Direction::Up => beside(picture, from, picture.bars.iter().rfind(|bar| bar.lane < from.lane)?.lane),
        Direction::Down => beside(picture, from, picture.bars.iter().find(|bar| bar.lane > from.lane)?.lane),
    };
    found.map(|bar| bar.row)
}

/// The operation in a lane that is nearest to `from`.
fn beside<'a>(picture: &'a HistoryPicture, from: &BarPicture, lane: usize) -> Option<&'a BarPicture> {
    let middle = |bar: &BarPicture| (bar.from + bar.to) / 2.0;
    let far = |bar: &BarPicture| (middle(bar) - middle(from)).abs();
    let own = picture.bars.iter().filter(|bar| bar.lane == lane);
    own.min_by(|one, other| far(one).total_cmp(&far(other)))
}
