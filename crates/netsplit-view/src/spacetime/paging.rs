//! Chooses the visible time range: a readable length that advances page by page.

use netsplit_scenarios::document::Speed;
use netsplit_sim::time::{SimDuration, SimTime};

use crate::timeline::Window;

/// The initial window length: forty seconds of playback at the opening speed, or twenty on a narrow screen.
/// This leaves room for about thirty consecutive messages.
pub fn span(speed: Speed, until: SimTime, narrow: bool) -> SimDuration {
    // At a millionth of real time, one second of playback is a thousand nanoseconds.
    let nanos = u64::from(speed.0) * if narrow { 20_000 } else { 40_000 };
    SimDuration(nanos.clamp(1_000_000, until.0.max(1_000_000)))
}

/// The default window, used until the user chooses another. It depends only on the cursor position.
pub fn usual(span: SimDuration, cursor: SimTime, until: SimTime) -> Window {
    paged(Window { from: SimTime::ZERO, to: SimTime::ZERO + span }, cursor, until)
}

/// The window, shifted by as many pages as needed to show the cursor. A page is half a window, so that the
/// events leading up to the cursor stay visible.
pub fn paged(window: Window, cursor: SimTime, until: SimTime) -> Window {
    if window.from <= cursor && cursor <= window.to {
        return window;
    }
    let length = window.to.since(window.from).0;
    let page = (length / 2).max(1);
    // How far across the window the cursor can move before the page turns.
    let reach = length / 20 * 19;
    let from = if cursor < window.from {
        let pages = window.from.since(cursor).0.div_ceil(page);
        window.from.0.saturating_sub(pages * page)
    } else {
        let pages = cursor.since(window.from).0.saturating_sub(reach).div_ceil(page);
        let last = until.0.max(window.to.0) - length;
        (window.from.0 + pages * page).min(last)
    };
    Window { from: SimTime(from), to: SimTime(from + length) }
}
