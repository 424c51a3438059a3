//! Puts the application into the document, and takes it out again.

use std::cell::Cell;

use gloo::events::EventListener;
use yew::{AppHandle, Renderer};

use super::app::App;
use crate::browser;

thread_local! {
    static MOUNTED: Cell<Option<AppHandle<App>>> = const { Cell::new(None) };
}

/// Mounts the application. Two events on the window unmount it and mount a new one, which reads the URL again. With
/// them, the end-to-end tests start afresh without loading the page's modules each time.
pub(crate) fn start() {
    mount();
    if let Some(window) = web_sys::window() {
        EventListener::new(&window, "netsplit-unmount", |_| unmount()).forget();
        EventListener::new(&window, "netsplit-mount", |_| mount()).forget();
    }
}

fn mount() {
    let renderer = match browser::document().and_then(|document| document.get_element_by_id("app")) {
        Some(root) => Renderer::<App>::with_root(root),
        None => Renderer::<App>::new(),
    };
    MOUNTED.set(Some(renderer.render()));
}

fn unmount() {
    if let Some(app) = MOUNTED.take() {
        app.destroy();
    }
}
