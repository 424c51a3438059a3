//! What the browser does with the page's storage. No API says so for a frame, so this has to infer it.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Whether some page around this frame belongs to another site. Browsers then give the frame a storage of its own for
/// the site in the address bar.
///
/// Only the browser knows which domains are one site. It shows that by refusing a strict cookie, which is deleted again
/// before any request could carry it.
pub(crate) fn is_cross_site() -> bool {
    const PROBE: &str = "netsplit-probe=1";
    let Some(document) = super::document() else { return true };
    let name = JsValue::from_str("cookie");
    let set =
        |age| Reflect::set(&document, &name, &[PROBE, "; SameSite=Strict; Max-Age=", age].concat().into());
    let cookies = set("1").and_then(|_| Reflect::get(&document, &name));
    let is_accepted = cookies.is_ok_and(|all| all.as_string().is_some_and(|all| all.contains(PROBE)));
    !(is_accepted && set("0").is_ok())
}

/// Whether the page that has this frame is of the same origin.
pub(crate) fn has_origin_of_host() -> bool {
    web_sys::window().is_some_and(|window| window.frame_element().is_ok_and(|frame| frame.is_some()))
}

/// Whether the browser empties the storage of a cross-site frame when it quits. Brave and WebKit do, and so do all
/// browsers on iOS.
pub(crate) fn empties_frames() -> bool {
    let Some(navigator) = web_sys::window().map(|window| window.navigator()) else { return false };
    let is_webkit = |agent: String| agent.contains("AppleWebKit/") && !agent.contains("Chrome/");
    navigator.user_agent().is_ok_and(is_webkit) || Reflect::has(&navigator, &"brave".into()) == Ok(true)
}

/// Asks the browser never to delete the site's storage by itself. Returns whether it has agreed.
pub(crate) async fn persist() -> bool {
    // `navigator.storage` is missing without HTTPS, which counts as a refusal.
    let Ok(request) = request_persistence() else { return false };
    JsFuture::from(request).await.is_ok_and(|answer| answer.is_truthy())
}

fn request_persistence() -> Result<Promise, JsValue> {
    let navigator = web_sys::window().ok_or(JsValue::NULL)?.navigator();
    let storage = Reflect::get(&navigator, &"storage".into())?;
    Reflect::get(&storage, &"persist".into())?.dyn_into::<Function>()?.call0(&storage)?.dyn_into()
}
