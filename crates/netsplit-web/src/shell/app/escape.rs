//! What Esc does once no menu, form or drag has taken it: it cancels one thing, wherever the focus is.

use web_sys::KeyboardEvent;

use crate::browser;
use crate::embed::keyboard_exit;
use crate::stage::dom::is_inside;
use crate::state::model::Ui;
use crate::state::msg::{Choices, Msg, Tool};
use crate::state::stage_contract::AppHandle;

/// With nothing left to cancel, an embedded page gives the keyboard back to its host, and any other
/// ends its presentation.
pub(super) fn escape(app: &AppHandle, event: &KeyboardEvent) {
    // The browser closes these itself. Old ones refuse the second selector, so each is tried alone.
    if ["dialog[open]", ":popover-open"].into_iter().any(exists) {
        return;
    }
    let is_typing = is_inside(event, "input, textarea, select, [contenteditable]");
    if let Some(msg) = app.read(|model| cancellation(model.ui(), is_typing)) {
        event.prevent_default();
        app.send(msg);
    } else if app.read(|model| model.options().embed) {
        keyboard_exit::leave();
    } else if app.read(|model| model.ui().is_presenting) {
        app.send(Msg::Present(false));
    }
}

fn cancellation(ui: &Ui, is_typing: bool) -> Option<Msg> {
    if ui.popover.is_some() {
        Some(Msg::Popover(None))
    } else if ui.fills_page() {
        Some(Msg::Choose(Choices { fills: false, ..ui.choices }))
    } else if ui.tool != Tool::Hand {
        Some(Msg::Tool(Tool::Hand))
    } else {
        // The field may belong to the selection, and would vanish with it.
        (ui.selection.is_some() && !is_typing).then_some(Msg::Select(None))
    }
}

fn exists(selector: &str) -> bool {
    browser::document().is_some_and(|document| matches!(document.query_selector(selector), Ok(Some(_))))
}
