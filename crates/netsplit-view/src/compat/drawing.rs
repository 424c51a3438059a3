//! Deprecated functions of `drawing`.

use netsplit_sim::compat::conventions;

use super::stage::node_facts;
use crate::drawing::client::result;
use crate::drawing::link::note_at;
use crate::drawing::node::{outline_and_name, surroundings};
use crate::drawing::store::store_at;
use crate::drawing::wall::placed_side;
use crate::drawing::{Content, Element};
use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::layout::Sizes;
use crate::stage::link_picture::LinkPicture;
use crate::stage::logs::Entry;
use crate::stage::node_picture::{Answer, CellPicture, ClientPicture, NodeFacts, NodePicture, StorePicture};
use crate::stage::wall_picture::SideText;
use crate::stage::words_place::{PlacedSide, side_lines};
use crate::svg::path_data as svg;
use crate::tokens;

/// The server's outline and name.
#[deprecated(note = "`picture` draws a whole stage")]
pub fn face(picture: &NodePicture, sizes: &Sizes) -> Vec<Content> {
    outline_and_name(picture, &node_facts(picture), sizes)
}

/// Everything around the outline except the stored data. `left` is the fraction remaining on the server's
/// timer; `door` is whether a wall has a door for the server.
#[deprecated(note = "`picture` draws a whole stage")]
pub fn round(picture: &NodePicture, sizes: &Sizes, left: f64, door: bool) -> Vec<Content> {
    surroundings(picture, &node_facts(picture), sizes, left, door)
}

/// Log cells or table rows, starting `top` below the centre of their server.
#[deprecated(note = "`picture` draws a whole stage")]
pub fn store(picture: &StorePicture, top: f64, cell: f64) -> Content {
    let cells = if let StorePicture::Log { cells, .. } = picture { &cells[..] } else { &[] };
    let entry = |cell: &CellPicture| {
        let digit = |subscript: char| u64::from(subscript).saturating_sub('₀'.into());
        let epoch =
            cell.epoch.chars().fold(0_u64, |number, it| number.saturating_mul(10).saturating_add(digit(it)));
        Entry {
            cell: cell.clone(),
            epoch,
            kind: conventions::entry_kind(&cell.label),
            is_doomed: false,
            is_typed: false,
        }
    };
    let entries = cells.iter().map(entry).collect();
    store_at(picture, &NodeFacts { entries, ..NodeFacts::default() }, Point::new(0.0, top), cell)
}

/// A label, centred on `at`, that describes what one side can still do.
#[deprecated(note = "`picture` draws a whole stage")]
pub fn side(side: &SideText, at: Point, board: &Board) -> Box<Element> {
    let lines = side_lines(&super::stage::side_label(side).facts, board);
    placed_side(&PlacedSide { lines, able: Some(side.able), centre: at })
}

/// The client's last operation and its status, in one line below it. The label is kept inside the board.
#[deprecated(note = "`picture` draws a whole stage, with labels that avoid each other")]
pub fn operation(picture: &ClientPicture, sizes: &Sizes, board: &Board) -> Content {
    if picture.answer == Answer::Idle {
        return Content::Nothing;
    }
    let x = svg::nudge(
        board.to_px(picture.at).x,
        svg::text_width(&picture.operation, tokens::LABEL),
        board.element.width,
    );
    result(&picture.operation, picture.answer, false, Point::new(x, sizes.client + 19.0))
}

/// The link's label, placed short of the middle because all diagonals of a ring cross there.
#[deprecated(note = "`picture` draws a whole stage, with labels that avoid each other")]
pub fn note(picture: &LinkPicture, a: Point, b: Point) -> Content {
    if picture.label.is_empty() {
        return Content::Nothing;
    }
    note_at(picture, a.towards(b, 0.4) - Point::new(0.0, 9.0))
}
