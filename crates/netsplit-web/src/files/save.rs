//! Saving files. The sandbox of a frame may block a download without any sign, so a frame always offers
//! another way.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use crate::browser;
use crate::state::model::Model;
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::AppHandle;

/// A text as a blob of this type.
pub fn blob(text: &str, kind: &str) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    Blob::new_with_str_sequence_and_options(&Array::of1(&JsValue::from_str(text)), &options)
}

/// Offers a text of this type as a download.
pub fn text(app: &AppHandle, name: &str, text: &str, kind: &str) {
    if blob(text, kind).and_then(|blob| offer(name, &blob)).is_err() || browser::is_framed() {
        app.send(Msg::OpenDialog(Dialog::Unsaved { name: name.to_owned(), text: Some(text.to_owned()) }));
    }
}

/// Offers the unfinished work on a lesson or an exercise as a download.
pub(crate) fn work(app: &AppHandle) {
    if let Some(file) = app.read(Model::offered_work_file) {
        text(app, &file.name, &file.text, "application/json");
    }
}

/// Offers a picture or a film as a download.
pub(crate) fn binary(app: &AppHandle, name: &str, blob: &Blob) {
    if offer(name, blob).is_err() || browser::is_framed() {
        app.send(Msg::OpenDialog(Dialog::Unsaved { name: name.to_owned(), text: None }));
    }
}

fn offer(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(blob)?;
    let document = browser::document().ok_or(JsValue::NULL)?;
    let anchor: HtmlAnchorElement = document.create_element("a")?.unchecked_into();
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&url)
}
