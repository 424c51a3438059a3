//! Draws the client history: faults in the background, lanes, operations as intervals, and linearization points.

use crate::history::account::FaultKind;
use crate::history::bands::{BandPicture, LEVEL};
use crate::history::bars::{BarPicture, ViolationRole};
use crate::history::lanes::{HEIGHT, Lane};
use crate::history::words::Standing;
use crate::history::{HistoryPicture, Point};

use super::{Content, Element};
use crate::svg::element::element;

/// Half the height of an interval.
const HALF: f64 = 9.0;

/// Everything behind the operations.
pub fn ground(picture: &HistoryPicture, width: f64) -> Vec<Content> {
    let height = picture.height;
    let bands = picture.bands.iter().map(|found| band(found, height).into());
    let lanes = picture.lanes.iter().flat_map(|found| lane(found, width));
    let cursor = picture.cursor.map(|x| {
        element!("line", "class" = "history-cursor", "x1" = x, "x2" = x, "y1" = "0", "y2" = height).into()
    });
    bands.chain(lanes).chain(cursor).collect()
}

/// A band that spans a fault's duration.
fn band(band: &BandPicture, height: f64) -> Box<Element> {
    let kind = match band.kind {
        FaultKind::Wall => "is-wall",
        FaultKind::Outage => "is-outage",
        FaultKind::Other => "is-other",
    };
    let width = (band.to - band.from).max(1.0);
    let ground = element!("rect", "x" = band.from, "y" = "0", "width" = width, "height" = height);
    let title = element!("title").words(band.label.clone());
    let edge = element!("line", "x1" = band.from, "x2" = band.from, "y1" = "0", "y2" = height);
    let name = band.name.map(|(x, level)| {
        element!("text", "x" = x, "y" = (level as f64 + 0.75) * LEVEL).words(band.label.clone())
    });
    let content = vec![ground.with(vec![title.into()]).into(), edge.into(), name.into()];
    element!("g", "class" = [Some("history-band"), Some(kind)]).with(content)
}

fn lane(lane: &Lane, width: f64) -> [Content; 2] {
    let across = |class: &'static str, y: f64| {
        element!("line", "class" = class, "x1" = "0", "x2" = width, "y1" = y, "y2" = y)
    };
    let between = lane.first.then(|| across("history-between", lane.y - HEIGHT / 2.0));
    [between.into(), across("history-lane", lane.y).into()]
}

/// The classes of an operation: its outcome and its role in a violation.
pub const fn state(bar: &BarPicture) -> [Option<&'static str>; 2] {
    let standing = match bar.standing {
        Standing::Done => "is-done",
        Standing::Refused => "is-refused",
        Standing::Unknown => "is-unknown",
        Standing::Pending => "is-pending",
    };
    [Some(standing), part(bar.part)]
}

const fn part(part: ViolationRole) -> Option<&'static str> {
    match part {
        ViolationRole::Fine => None,
        ViolationRole::Beside => Some("is-beside"),
        ViolationRole::Witness => Some("is-witness"),
        ViolationRole::Stuck => Some("is-stuck"),
    }
}

/// An operation as an interval.
pub fn interval(bar: &BarPicture) -> Vec<Content> {
    let strike = (bar.standing == Standing::Refused).then(|| {
        element!(
            "line",
            "class" = "history-strike",
            "x1" = bar.from + 3.0,
            "x2" = bar.to - 3.0,
            "y1" = bar.y + HALF - 3.0,
            "y2" = bar.y - HALF + 3.0,
        )
    });
    vec![
        element!("path", "class" = "history-bar", "d" = bar.outline(HALF, true)).into(),
        element!("path", "class" = "history-edge", "d" = bar.outline(HALF, false)).into(),
        strike.into(),
    ]
}

/// The layer above the operations: their labels and the linearization points.
pub fn over(picture: &HistoryPicture) -> Vec<Content> {
    let labels = picture.bars.iter().filter_map(label);
    let points = picture.points.iter().map(|found| point(found, picture));
    labels.chain(points).map(Content::from).collect()
}

fn label(bar: &BarPicture) -> Option<Box<Element>> {
    let label = element!("text", "class" = [part(bar.part)], "x" = bar.label_x?, "y" = bar.y + 4.0);
    Some(label.words(bar.label.clone()))
}

/// A linearization point: a tick with a knob at the lower edge of its interval, below the label.
fn point(point: &Point, picture: &HistoryPicture) -> Box<Element> {
    let is_beside = picture.bars.iter().any(|bar| bar.row == point.row && bar.part == ViolationRole::Beside);
    let beside = if is_beside { Some("is-beside") } else { None };
    let (x, top, bottom) = (point.x, point.y + HALF - 4.0, point.y + HALF + 1.0);
    element!("g", "class" = [Some("history-point"), beside]).with(vec![
        element!("line", "class" = "history-casing", "x1" = x, "x2" = x, "y1" = top, "y2" = bottom).into(),
        element!("line", "x1" = x, "x2" = x, "y1" = top, "y2" = bottom).into(),
        element!("circle", "cx" = x, "cy" = bottom, "r" = "2.5").into(),
    ])
}
