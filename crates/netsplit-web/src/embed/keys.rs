//! Forwards unused keys to the host, which may use them to turn slides but receives no key events while its
//! iframe has the focus.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use super::host::Host;
use super::host_event::Key;
use crate::state::stage_contract::AppHandle;

/// Elements in which the browser handles keys itself, for typing, choosing, and scrolling in panels.
const USES_ALL: &str =
    "input, textarea, select, dialog, [role=slider], .area-drawer, .area-side, .area-sheet";
/// Elements that Enter and Space activate.
const IS_PRESSED: &str = "button, summary, a[href], [role=button]";

/// Forwards a key to the host, unless it has a meaning here after all.
pub fn pass_on(app: &AppHandle, event: &KeyboardEvent) {
    if !app.read(|model| model.options().embed) || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let focus = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let within = |selector| {
        let found = focus.as_ref().map(|focus| focus.closest(selector));
        matches!(found, Some(Ok(Some(_))))
    };
    let key = event.key();
    let is_used = match key.as_str() {
        // Tab eventually leaves the iframe by itself, and Shift only modifies other keys.
        "Tab" | "Shift" | "Control" | "Alt" | "Meta" => true,
        // These step the run on the stage, and a user who has missed the stage does not intend anything else.
        "," | "." => true,
        "Enter" | " " if within(IS_PRESSED) => true,
        _ => within(USES_ALL),
    };
    if let Some(host) = Host::find().filter(|_| !is_used) {
        let key = Key { key, code: event.code(), key_code: event.key_code(), shift: event.shift_key() };
        host.post(&key.message());
    }
}
