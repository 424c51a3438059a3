//! Leaving an embedded page with the keyboard.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

use super::host::Host;
use crate::browser;
use crate::state::msg::Tool;
use crate::state::stage_contract::AppHandle;

/// Gives the focus back to the host on Esc, unless Esc has another meaning here. Returns whether the key needs no
/// further handling.
pub fn leave(app: &AppHandle, event: &KeyboardEvent) -> bool {
    let idle = app.read(|model| {
        let ui = model.ui();
        let is_covered = ui.dialog.is_some() || ui.popover.is_some() || ui.fills_page();
        model.options().embed && !is_covered && ui.tool == Tool::Hand
    });
    if !idle || event.key() != "Escape" {
        return false;
    }
    let Some(document) = browser::document() else { return false };
    // The browser opens and closes a verdict's explanation, so the model does not know of it.
    if matches!(document.query_selector(":popover-open"), Ok(Some(_))) {
        return true;
    }
    if let Some(focus) = document.active_element().and_then(|focus| focus.dyn_into::<HtmlElement>().ok()) {
        // If this fails, the element keeps the focus.
        let _lost = focus.blur();
    }
    if let Some(host) = Host::find() {
        host.take_focus();
    }
    true
}
