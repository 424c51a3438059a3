//! Draws a server's load next to it: queued messages and the recent utilisation of its workers.

use netsplit_sim::load::Load;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::geometry::Point;
use crate::metrics::load::utilisation;
use crate::stage::board::Board;
use crate::stage::layout::Layout;
use crate::svg::path_data::translate;

use super::Content;
use crate::svg::element::element;

/// The number of queue slots drawn, and the width of each.
const PLACES: u32 = 8;
const PLACE: f64 = 6.0;
/// With fewer messages, the recent utilisation swings with each of them, so the average of the run is shown.
const FEW: u64 = 400;
/// Servers smaller than this leave no room for labels.
const ROOMY: f64 = 20.0;

/// The queues of all servers that have a service time.
pub fn queues(run: &dyn Run, layout: &Layout, board: &Board) -> Vec<Content> {
    let mut drawn = Vec::new();
    // Cards show the queues of their members.
    if layout.diagram().is_some() {
        return drawn;
    }
    for id in run.topology().servers() {
        if let Some(load) = run.load(id) {
            let sizes = layout.sizes(board.size);
            let at = board.to_px(layout.at(id)) + Point::new(sizes.arc + 6.0, 0.0);
            drawn.push(queue(&load, at, sizes.node >= ROOMY && board.size.width >= 560.0));
        }
    }
    drawn
}

fn queue(load: &Load, at: Point, is_roomy: bool) -> Content {
    let step = if is_roomy { PLACE } else { PLACE / 2.0 };
    let place = |number: u32| {
        let class = [Some("queue-place"), (number < load.waiting).then_some("is-taken")];
        element!(
            "rect",
            "class" = class,
            "x" = f64::from(number) * step,
            "y" = "-6",
            "width" = step * 0.7,
            "height" = "12"
        )
        .into()
    };
    let line = |y: &'static str, words: String| {
        element!("text", "class" = "queue-words", "y" = y).words(words).into()
    };
    let mut content: Vec<Content> = (0..PLACES).map(place).collect();
    if is_roomy {
        content.push(line("-11", say!("{count} waiting", count = load.waiting)));
        let busy = if load.begun < FEW { load.utilisation_ppm() } else { load.recent_utilisation_ppm() };
        content.push(line("19", say!("{share} busy", share = utilisation(busy))));
    }
    element!("g", "class" = "queue", "transform" = translate(at), "aria-hidden" = "true").with(content).into()
}
