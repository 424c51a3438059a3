//! Saving files. A sandbox may block this; the page then reports it and continues.

use js_sys::Array;
use netsplit_words::say;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use crate::browser;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// A text as a blob of this type.
pub fn blob(text: &str, kind: &str) -> Result<Blob, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    Blob::new_with_str_sequence_and_options(&Array::of1(&JsValue::from_str(text)), &options)
}

/// Offers a blob as a download, or reports that it could not be saved.
pub fn save(app: &AppHandle, name: &str, blob: Result<Blob, JsValue>) {
    if blob.and_then(|blob| offer(name, &blob)).is_err() {
        app.send(Msg::Warn(say!("This browser did not let the page save a file.").to_owned()));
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
