//! Opening a file that the user chose, dropped or named by URL: a document, a history, or an image that
//! contains a link.

use std::borrow::Cow;

use netsplit_scenarios::input::text::{self, NotText};
use netsplit_view::format;
use netsplit_words::say;
use wasm_bindgen::JsCast;

use crate::browser::loading;
use crate::parts::ANALYSIS;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// Fetches a document and opens it.
pub fn fetch(app: &AppHandle, address: String, fragment: String) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        app.send(match fetched(&address).await {
            Some(Ok(text)) => Msg::OpenDocument { text, fragment },
            Some(Err(reason)) => not_opened(&address, reason),
            None => Msg::Warn(
                say!(
                    "The file could not be fetched: it does not exist, or its site does not allow other \
                      pages to read it."
                )
                .to_owned(),
            ),
        });
    });
}

async fn fetched(address: &str) -> Option<Result<String, NotText>> {
    let promise = web_sys::window()?.fetch_with_str(address);
    let response: web_sys::Response =
        wasm_bindgen_futures::JsFuture::from(promise).await.ok()?.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    text_of(response.array_buffer().ok()?).await
}

/// Decodes a file as text, whichever program saved it; `None` if the browser cannot read it.
async fn text_of(bytes: js_sys::Promise) -> Option<Result<String, NotText>> {
    let bytes = wasm_bindgen_futures::JsFuture::from(bytes).await.ok()?;
    let bytes = js_sys::Uint8Array::new(&bytes).to_vec();
    Some(text::decode(&bytes).map(Cow::into_owned))
}

fn not_opened(name: &str, reason: NotText) -> Msg {
    let reason = format::capital(&reason.to_string());
    Msg::Warn([&*say!("{name} was not opened.", name), " ", &reason, "."].concat())
}

/// Reads a chosen file and opens it: a document, or a history of client operations.
pub fn read_file(app: &AppHandle, file: web_sys::File) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match text_of(file.array_buffer()).await {
            Some(Ok(text)) => open_text(app, Some(file.name()), text),
            Some(Err(reason)) => app.send(not_opened(&file.name(), reason)),
            None => app.send(Msg::Warn(say!("The file could not be read.").to_owned())),
        }
    });
}

/// Detects the format of a text and opens it.
pub fn open_text(app: AppHandle, name: Option<String>, text: String) {
    loading::when_possible(move || {
        (ANALYSIS.get()?.recognise)(name.as_deref(), &text).map(|msg| app.send(msg))
    });
}
