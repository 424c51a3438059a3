//! Small browser services. Any of them may be denied, and none is required.

pub mod address;
pub(crate) mod background;
pub mod delayed_task;
pub mod frame;
pub mod frame_schedule;
pub mod language;
pub(crate) mod loading;
pub mod panic_hook;
pub mod size;
pub mod slices;
mod storage;
pub(crate) mod storage_policy;
pub(crate) mod window;
pub(crate) mod zip;

pub use storage::Storage;
pub(crate) use storage::{LOCAL_STORAGE, TAB_STORAGE};

use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlDialogElement, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, Url};

/// A random seed that is short enough to read aloud.
pub(crate) fn fresh_seed() -> u64 {
    (js_sys::Math::random() * 1e6) as u64
}

/// Shows or hides the loading indicator at the top of the page.
pub(crate) fn set_busy(is_busy: bool) {
    if let Some(body) = document().and_then(|document| document.body()) {
        // Setting this attribute cannot fail.
        let _set = body.set_attribute("aria-busy", if is_busy { "true" } else { "false" });
    }
}

/// The document.
pub fn document() -> Option<Document> {
    thread_local! {
        /// A frame needs it several times.
        static DOCUMENT: Option<Document> = web_sys::window().and_then(|window| window.document());
    }
    DOCUMENT.with(Clone::clone)
}

/// Whether a physical keyboard is likely. On a touch screen, focusing a text box would open a keyboard over the page.
pub(crate) fn has_keys() -> bool {
    !matches("(pointer: coarse)")
}

/// Shows the dialog that was just put into the document, and gives a new popover the focus.
pub(crate) fn show_dialog() {
    let found = |selector| document().and_then(|document| document.query_selector(selector).ok().flatten());
    if let Some(dialog) = found("dialog.modal:not([open])") {
        // Showing a dialog that is already open fails, which is harmless.
        let _shown = dialog.unchecked_into::<HtmlDialogElement>().show_modal();
    }
    if let Some(popover) = found(".popover:not(:focus-within):not([data-shown])") {
        // Focus only once: a popover that loses the focus is about to close.
        let _marked = popover.set_attribute("data-shown", "");
        let _taken = popover.unchecked_into::<HtmlElement>().focus();
    }
}

/// Scrolls as little as needed to make the element with this id visible.
pub(crate) fn bring_into_view(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// The content of a `<meta>` element. With these, the build tells the page which files lie beside it.
pub(crate) fn meta(name: &str) -> Option<String> {
    document()?.query_selector(&["meta[name=", name, "]"].concat()).ok()??.get_attribute("content")
}

/// Whether the device has a network, as far as the browser knows.
pub(crate) fn is_online() -> bool {
    web_sys::window().is_some_and(|window| window.navigator().on_line())
}

/// Loads the editor for protocol scripts, which is a separate file. Without it, scripts appear in a plain text box.
pub(crate) fn bring_editor() {
    const ID: &str = "editor";
    let Some(document) = document().filter(|document| document.get_element_by_id(ID).is_none()) else {
        return;
    };
    let made = document.create_element("script").ok().zip(document.head()).zip(meta("editor"));
    if let Some(((script, head), file)) = made {
        // Setting these attributes cannot fail, and the head accepts any element.
        let set = [("id", ID), ("data-optional", ""), ("type", "module"), ("src", &*file)]
            .map(|(name, value)| script.set_attribute(name, value));
        let _brought = set.into_iter().all(|set| set.is_ok()).then(|| head.append_child(&script));
    }
}

/// Closes the open dialog.
pub fn close_dialog() {
    let shown = document().and_then(|document| document.query_selector("dialog.modal[open]").ok().flatten());
    if let Some(dialog) = shown {
        dialog.unchecked_into::<HtmlDialogElement>().close();
    }
}

/// Sets the window title from the run that is shown.
pub(crate) fn set_title(run: &str) {
    // Browsers trim a leading space before the dash, so the title would never compare equal.
    let title = if run.is_empty() { "Netsplit".to_owned() } else { say!("{run} – Netsplit", run) };
    if let Some(document) = document()
        && document.title() != title
    {
        document.set_title(&title);
    }
}

/// Declares the language of the page, for screen readers, hyphenation and translation tools.
pub(crate) fn set_language(code: &str) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        // Setting this attribute cannot fail.
        let _set = root.set_attribute("lang", code);
    }
}

/// Whether the page is inside another.
pub(crate) fn is_framed() -> bool {
    web_sys::window()
        .is_some_and(|window| window.parent().ok().flatten().is_some_and(|parent| parent != window))
}

/// A media query that can be watched for changes.
pub fn media(query: &str) -> Option<web_sys::MediaQueryList> {
    web_sys::window()?.match_media(query).ok().flatten()
}

/// Returns whether a media query currently matches.
pub fn matches(query: &str) -> bool {
    media(query).is_some_and(|list| list.matches())
}

/// The origin of a URL that the page may fetch: one with https, or one on its own site.
pub fn origin(address: &str) -> Option<String> {
    let url = Url::new(address).ok()?;
    let is_ours = url.protocol() == "http:" && url.origin() == web_sys::window()?.origin();
    (url.protocol() == "https:" || is_ours).then(|| url.origin())
}
