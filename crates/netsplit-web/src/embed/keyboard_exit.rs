//! Leaving an embedded page with the keyboard.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::host::Host;
use crate::browser;

/// Gives the focus back to the host.
pub fn leave() {
    let focus = browser::document().and_then(|document| document.active_element());
    if let Some(focus) = focus.and_then(|focus| focus.dyn_into::<HtmlElement>().ok()) {
        // If this fails, the element keeps the focus.
        let _lost = focus.blur();
    }
    if let Some(host) = Host::find() {
        host.take_focus();
    }
}
