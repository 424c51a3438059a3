//! Observes the visibility and height of an embedded page.

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};

/// Watches whether an element is on the screen, until dropped.
pub struct VisibilityObserver {
    observer: IntersectionObserver,
    _hear: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Calls `see` immediately and whenever the visibility changes. In a browser without such observers it is
    /// never called.
    pub fn watch(element: &Element, see: impl Fn(bool) + 'static) -> Option<Self> {
        let hear = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            // The last entry is the newest.
            if let Ok(entry) = entries.pop().dyn_into::<IntersectionObserverEntry>() {
                see(entry.is_intersecting());
            }
        });
        let observer = IntersectionObserver::new(hear.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _hear: hear })
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Watches the height of an element, until dropped.
pub struct HeightObserver {
    observer: ResizeObserver,
    _hear: Closure<dyn FnMut()>,
}

impl HeightObserver {
    /// Calls `see` with the height in whole pixels, immediately and whenever it changes.
    pub fn watch(element: &Element, see: impl Fn(u32) + 'static) -> Option<Self> {
        let watched = element.clone();
        let hear = Closure::<dyn FnMut()>::new(move || {
            see(watched.get_bounding_client_rect().height().ceil() as u32);
        });
        let observer = ResizeObserver::new(hear.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _hear: hear })
    }
}

impl Drop for HeightObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
