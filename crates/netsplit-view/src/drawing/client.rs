//! Draws a client outside the cluster, with its last operation and the outcome.

use crate::geometry::Point;
use crate::stage::board::Board;
use crate::stage::layout::Sizes;
use crate::stage::node_picture::{Answer, ClientPicture};
use crate::stage::words_place::{LINE, NARROW, is_above, operation_lines};
use crate::svg::path_data as svg;

use super::Content;
use super::node::baseline;
use super::words::words;
use crate::svg::element::element;

/// If servers are smaller than this, a client's label would overlap one of them.
const ROOMY: f64 = 16.0;
/// The height of the legend at the bottom of a narrow stage, where it takes two lines.
const NARROW_KEY: f64 = 40.0;

/// The client's outline and name.
pub fn face(picture: &ClientPicture, sizes: &Sizes) -> Vec<Content> {
    let half = sizes.client;
    let small = if half < 14.0 { Some("is-small") } else { None };
    let body = element!(
        "rect",
        "class" = "client-body",
        "x" = -half,
        "y" = -half,
        "width" = half * 2.0,
        "height" = half * 2.0,
        "rx" = half * 0.55,
    );
    let name = element!("text", "class" = [Some("node-name"), small], "y" = baseline(sizes));
    vec![body.into(), name.words(picture.name.clone()).into()]
}

/// The outlines behind the face of a client that is drawn as a group.
#[doc(hidden)]
pub fn stack(sizes: &Sizes) -> Content {
    let half = sizes.client;
    let outline = |shift: f64| {
        let (x, y, side) = (half * (shift - 1.0), half * (-shift - 1.0), half * 2.0);
        element!(
            "rect",
            "class" = "client-stack",
            "x" = x,
            "y" = y,
            "width" = side,
            "height" = side,
            "rx" = half * 0.55
        )
        .into()
    };
    Content::List(vec![outline(0.32), outline(0.16)])
}

/// The client's last operation and its status. The label is kept inside the board.
pub fn operation(picture: &ClientPicture, sizes: &Sizes, board: &Board) -> Content {
    let answer = match picture.answer {
        Answer::Idle => return Content::Nothing,
        Answer::Pending => "is-pending",
        Answer::Done => "is-done",
        Answer::Refused => "is-refused",
        Answer::Unknown => "is-unknown",
    };
    if sizes.node < ROOMY {
        return Content::Nothing;
    }
    let lines = operation_lines(&picture.operation, board);
    let width = lines.iter().map(|line| svg::text_width(line, 12.8)).fold(0.0, f64::max);
    let at = board.to_px(picture.at);
    let above = sizes.client + 7.0 + LINE * (lines.len() - 1) as f64;
    let first = if is_above(at, board) { -above } else { sizes.client + 19.0 };
    if board.element.width < NARROW && at.y + first > board.element.height - NARROW_KEY {
        return Content::Nothing;
    }
    let at = Point::new(svg::nudge(at.x, width, board.element.width), first);
    words([Some("client-last"), Some(answer)], at, &lines).into()
}
