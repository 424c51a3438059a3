//! The window's size, its pointer and full screen, and the scale at which the page is drawn in it.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, MouseEvent};

use super::document;

/// Matches if the main pointer is a finger.
pub(crate) const COARSE: &str = "(pointer: coarse)";

thread_local! {
    /// Mirrors the style of the document, which is slow to read in every frame. Each new application sets it.
    static SCALE: Cell<f64> = const { Cell::new(1.0) };
}

fn root() -> Option<HtmlElement> {
    document()?.document_element()?.dyn_into().ok()
}

/// The width and height in CSS pixels. Unlike those of the window, they ignore a pinch.
pub(crate) fn size() -> Option<(f64, f64)> {
    root().map(|root| (f64::from(root.client_width()), f64::from(root.client_height())))
}

/// The factor by which the page is enlarged.
pub(crate) fn scale() -> f64 {
    SCALE.get()
}

/// Device pixels for each pixel of the page, within the limits that a canvas can afford.
pub(crate) fn pixel_ratio() -> f64 {
    (web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()) * scale()).clamp(1.0, 3.0)
}

/// The pointer's position in an element, in the page's pixels.
pub(crate) fn pointer_in(element: &Element, event: &MouseEvent) -> (f64, f64) {
    let bounds = element.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()) - bounds.x(), f64::from(event.client_y()) - bounds.y());
    (x / scale(), y / scale())
}

/// Gives the style sheets the scale, the kind of pointer, and named lengths in pixels.
pub(crate) fn set_style(scale: f64, is_coarse: bool, lengths: &[(&str, f64)]) {
    SCALE.set(scale);
    let Some(root) = root() else { return };
    let lengths = lengths.iter().map(|(name, length)| (*name, decimal(*length) + "px"));
    // The content security policy forbids a style attribute, but not these calls. None fails with a valid name.
    for (name, value) in lengths.chain([("--scale", decimal(scale))]) {
        let _set = root.style().set_property(name, &value);
    }
    let _set = root.set_attribute("data-pointer", if is_coarse { "coarse" } else { "fine" });
}

fn decimal(value: f64) -> String {
    js_sys::Number::from(value).to_fixed(2).map(String::from).unwrap_or_default()
}

/// Whether the browser and the host allow full screen, and whether the page fills it.
pub(crate) fn full_screen() -> (bool, bool) {
    document().map_or((false, false), |it| (it.fullscreen_enabled(), it.fullscreen_element().is_some()))
}

/// Enters or leaves full screen, where that is allowed. It must be called while a click is handled.
pub(crate) fn fill_screen(is_wanted: bool) {
    let (Some(document), Some(root)) = (document(), root()) else { return };
    let (target, method): (&wasm_bindgen::JsValue, _) = match (is_wanted, full_screen()) {
        (true, (true, false)) => (&root, "requestFullscreen"),
        (false, (_, true)) => (&document, "exitFullscreen"),
        _ => return,
    };
    // web-sys drops the promise, and an unhandled refusal would stop the page. If refused, the page keeps its size.
    let method = js_sys::Reflect::get(target, &method.into()).map(js_sys::Function::from);
    if let Ok(promise) = method.and_then(|method| method.call0(target)?.dyn_into::<js_sys::Promise>()) {
        wasm_bindgen_futures::spawn_local(async move {
            let _refused = wasm_bindgen_futures::JsFuture::from(promise).await;
        });
    }
}
