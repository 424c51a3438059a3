//! What a server stores, in a few cells or lines beneath it.

use netsplit_words::say;

use crate::geometry::Point;
use crate::node_picture::{CellPicture, StorePicture};
use crate::path_data as svg;

use super::element::element;
use super::{Content, Element};

/// Cells of a log or rows of a table, beginning at `top` below the middle of their server.
pub fn store(picture: &StorePicture, top: f64, cell: f64) -> Content {
    match picture {
        StorePicture::Nothing => Content::Nothing,
        StorePicture::Log { earlier, cells } => log(*earlier, cells, top, cell).into(),
        StorePicture::Rows { rows, more } => table(rows, *more, top).into(),
    }
}

fn log(earlier: u64, cells: &[CellPicture], top: f64, step: f64) -> Box<Element> {
    // With narrow cells servers stand so close that a number beside them would lie over the next log.
    const APART: f64 = 16.0;
    let left = -(cells.len() as f64) * step / 2.0;
    let more = (earlier > 0 && step >= APART).then(|| {
        element!("text", "class" = "log-more", "x" = "-4", "y" = "13.5")
            .words(["+", &earlier.to_string()].concat())
    });
    let cells =
        cells.iter().enumerate().map(|(place, cell)| log_cell(cell, place as f64 * step, step).into());
    element!("g", "class" = "store", "transform" = svg::translate(Point::new(left, top)))
        .with(vec![more.into(), Content::List(cells.collect())])
}

fn log_cell(cell: &CellPicture, x: f64, step: f64) -> Box<Element> {
    let (label, has_room) = fitted(&cell.label, step);
    let open = if cell.settled { None } else { Some("is-open") };
    let volatile = if cell.durable { None } else { Some("is-volatile") };
    let height = (step * 0.8).clamp(14.0, 20.0);
    let frame = element!("rect", "x" = "1", "width" = step - 2.0, "height" = height, "rx" = "4");
    let epoch = has_room.then(|| element!("tspan", "class" = "epoch").words(cell.epoch.clone()));
    let words = element!("text", "x" = step / 2.0, "y" = height / 2.0 + 4.2)
        .with(vec![Content::Words(label.into()), epoch.into()]);
    let class = [Some("log-cell"), open, volatile];
    element!("g", "class" = class, "transform" = svg::translate(Point::new(x, 0.0)))
        .with(vec![element!("title").words(cell.title.clone()).into(), frame.into(), words.into()])
        .keyed(cell.index)
}

/// What a cell of this width shows of its label, and whether the epoch has room beside it. The title says all of it.
fn fitted(label: &str, width: f64) -> (String, bool) {
    const FRAME: f64 = 2.0;
    const LETTER: f64 = 7.0;
    const DIGIT: f64 = 9.0;
    const EPOCH: f64 = 5.0;
    let (room, length) = (width - FRAME, label.chars().count() as f64);
    // A number that is cut short would read as another number.
    if label.len() > 1 && length * DIGIT > room && label.chars().all(|one| one.is_ascii_digit() || one == '…')
    {
        return ("…".to_owned(), false);
    }
    (label.chars().take((room / LETTER).max(1.0) as usize).collect(), length * LETTER + EPOCH <= room)
}

fn table(rows: &[String], more: u64, top: f64) -> Box<Element> {
    let more = (more > 0).then(|| say!("and {more} more", more));
    let line = |(index, row): (usize, &String)| {
        let y = top + 12.0 + 14.0 * index as f64;
        element!("text", "class" = "store-row mono", "y" = y).words(row.clone()).into()
    };
    element!("g", "class" = "store").with(rows.iter().chain(&more).enumerate().map(line).collect())
}

#[cfg(test)]
mod tests {
    use super::fitted;

    #[test]
    fn a_number_shows_whole_or_not_at_all() {
        assert_eq!(
            ["7", "17", "175", "…74", "noop"].map(|label| fitted(label, 22.0).0),
            ["7", "17", "…", "…", "no"]
        );
    }
}
