//! The clipboard, which may be unavailable in an old browser, in an iframe or without https.

use std::future::Future;
use std::pin::Pin;

use js_sys::{Array, Function, Object, Promise, Reflect};
use netsplit_words::say;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use web_sys::{Blob, HtmlTextAreaElement};

use crate::browser;

type Picture = Pin<Box<dyn Future<Output = Result<Blob, JsValue>>>>;

/// The only image format that every clipboard accepts.
const PNG: &str = "image/png";

/// Content to copy.
pub enum Clip {
    /// Plain text.
    Text(String),
    /// An image that has yet to be rendered.
    Png(Picture),
}

impl Clip {
    /// Advice for the user if the browser denies the copy.
    pub(super) fn refusal(&self) -> &'static str {
        match self {
            Self::Text(_) => {
                say!("This browser does not allow the page to copy: select the text and copy it yourself.")
            }
            Self::Png(_) => {
                say!("This browser did not let the page copy a picture: save it as a file instead.")
            }
        }
    }

    /// Copies the content and returns whether that succeeded. The browser is called immediately, because some
    /// allow copying only during a click. An image is passed as a promise and rendered afterwards.
    pub(super) fn copy(self) -> impl Future<Output = bool> {
        let (asked, text) = match self {
            Self::Text(text) => (write_text(&text), Some(text)),
            Self::Png(picture) => (write_png(picture), None),
        };
        async move {
            let copied = match asked {
                Some(asked) => JsFuture::from(asked).await.is_ok(),
                None => false,
            };
            copied || text.is_some_and(|text| copy_selected(&text))
        }
    }
}

/// Looks up a clipboard method, if it is available.
fn service(name: &str) -> Option<(JsValue, Function)> {
    let navigator = web_sys::window()?.navigator();
    // Without https there is no clipboard at all, although its type is not optional.
    let clipboard = Reflect::get(&navigator, &JsValue::from_str("clipboard")).ok()?;
    let service = Reflect::get(&clipboard, &JsValue::from_str(name)).ok()?.dyn_into().ok()?;
    Some((clipboard, service))
}

fn write_text(text: &str) -> Option<Promise> {
    let (clipboard, write) = service("writeText")?;
    write.call1(&clipboard, &JsValue::from_str(text)).ok()?.dyn_into().ok()
}

fn write_png(picture: Picture) -> Option<Promise> {
    let (clipboard, write) = service("write")?;
    let window = web_sys::window()?;
    let make: Function = Reflect::get(&window, &JsValue::from_str("ClipboardItem")).ok()?.dyn_into().ok()?;
    let promised = future_to_promise(async move { picture.await.map(JsValue::from) });
    let watched = JsFuture::from(promised.clone());
    // A browser that denies the copy immediately never awaits the promise, and would report a failure to
    // render the image as unhandled.
    spawn_local(async move { drop(watched.await) });
    let parts = Object::new();
    Reflect::set(&parts, &JsValue::from_str(PNG), &promised).ok()?;
    let item = Reflect::construct(&make, &Array::of1(&parts)).ok()?;
    write.call1(&clipboard, &Array::of1(&item)).ok()?.dyn_into().ok()
}

/// The legacy method, for pages without a secure origin.
fn copy_selected(text: &str) -> bool {
    let Some(document) = browser::document() else { return false };
    let area =
        document.create_element("textarea").ok().and_then(|e| e.dyn_into::<HtmlTextAreaElement>().ok());
    let host = document.query_selector("dialog[open]").ok().flatten();
    let Some((area, host)) = area.zip(host.or_else(|| document.body().map(Into::into))) else { return false };
    area.set_value(text);
    area.set_class_name("unseen");
    if host.append_child(&area).is_err() {
        return false;
    }
    area.select();
    let copied = Reflect::get(&document, &JsValue::from_str("execCommand"))
        .and_then(JsCast::dyn_into::<Function>)
        .and_then(|function| function.call1(&document, &JsValue::from_str("copy")))
        .is_ok_and(|answer| answer.is_truthy());
    area.remove();
    copied
}
