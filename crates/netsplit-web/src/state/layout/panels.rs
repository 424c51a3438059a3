//! Where the panels stand, and how large they are when open.

use super::{Content, Layout, Task};
use crate::state::msg::{Frame, Panel};
use crate::state::options::Options;

/// The usual height of the open drawer.
pub(super) const DRAWER: f64 = 260.0;
/// The width in which an explanation has its sentences beside seven lanes.
const EXPLANATION_WIDTH: f64 = 720.0;
/// The narrowest stage beside a panel.
pub(super) const LEAST_STAGE_WIDTH: f64 = 280.0;
/// The height that a panel leaves for the verdicts, the cluster and the transport, if it can.
const STAGE_AND_TRANSPORT: f64 = 262.0;

/// `height` is `None` if the page chooses it.
pub(super) fn frame(width: f64, height: Option<f64>, options: &Options, content: Content) -> Frame {
    let has_task = content.task.is_in_panel();
    // A figure shows the panels that its author has named, all at once if its column is wide enough.
    let is_roomy = if options.fills_window() {
        width >= 1_200.0 && height.is_none_or(|height| height >= 860.0)
    } else {
        content.has_tabs && width >= 761.0 && options.panels.is_some()
    };
    let is_upright = height.map_or(content.has_tabs && !has_task, |height| height >= 740.0);
    if is_roomy && !content.is_presenting && content.task != Task::Sequence {
        Frame::Roomy
    } else if width < 600.0 || (width < 1_000.0 && is_upright) {
        Frame::Stacked
    } else {
        Frame::Beside
    }
}

/// See the fields of [`Layout`] with these names.
pub(super) struct PanelSizes {
    pub sheet: f64,
    pub side: f64,
    pub drawer: f64,
}

pub(super) fn sizes(layout: &Layout, content: Content) -> PanelSizes {
    let sheet = match layout.frame {
        Frame::Stacked => sheet_height(layout, content),
        Frame::Beside | Frame::Roomy => sheet_width(layout, content),
    };
    let side = match (layout.width, content.side) {
        _ if content.shows_explanation => (0.42 * layout.width).clamp(360.0, EXPLANATION_WIDTH).round(),
        // The 80 columns of a classic, unless two stages need the room.
        (1_400.0.., Some(Panel::Code)) if !content.is_comparing => 672.0,
        (1_200.0.., Some(Panel::Code)) => 500.0,
        (1_200.0.., _) | (_, Some(Panel::Lesson | Panel::Code)) => 336.0,
        _ => 280.0,
    };
    let drawer = content.drawer_height.map_or(DRAWER, f64::from).min(0.46 * layout.height);
    PanelSizes { sheet: sheet.round(), side, drawer: drawer.round() }
}

fn sheet_height(layout: &Layout, content: Content) -> f64 {
    if content.shows_explanation {
        // The stage only has to show where a sentence leads.
        return 0.6 * (layout.height - layout.header_height());
    }
    let wanted = match content.task {
        _ if content.edits_map => 0.32 * layout.height,
        Task::Read if content.sheet == Some(Panel::Lesson) => (0.34 * layout.height).min(260.0),
        Task::Answer if content.sheet == Some(Panel::Lesson) => (0.52 * layout.height).min(400.0),
        Task::Sequence if content.shows_puzzle => 0.37 * layout.height,
        Task::Sequence => 0.29 * layout.height,
        Task::Code => 0.56 * layout.height,
        _ => 0.38 * layout.height,
    };
    let sentence = if content.sheet == Some(Panel::Lesson) || content.shows_text { 0.0 } else { 50.0 };
    let spare = layout.height - layout.header_height() - STAGE_AND_TRANSPORT - sentence;
    wanted.min(spare).max((0.4 * layout.height).min(150.0))
}

fn sheet_width(layout: &Layout, content: Content) -> f64 {
    let (share, least, most) = match (content.sheet, layout.is_task_first) {
        _ if content.shows_explanation => (0.48, 360.0, EXPLANATION_WIDTH),
        _ if content.edits_lesson => (0.24, 240.0, 400.0),
        _ if content.has_sequence_sheet() => (0.34, 280.0, 480.0),
        (Some(Panel::Code), true) => (0.58, 320.0, 672.0),
        (Some(Panel::Code), false) => (0.41, 320.0, 672.0),
        (_, true) if content.is_presenting => (0.34, 280.0, 400.0),
        (_, true) => (0.46, 280.0, 420.0),
        (_, false) => (0.36, 320.0, 560.0),
    };
    (share * layout.width).max(least).min(most).min(layout.width - LEAST_STAGE_WIDTH)
}
