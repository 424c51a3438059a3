//! The browser's storage, behind a trait so that native tests can stand in for it.

use wasm_bindgen::JsValue;
use web_sys::Window;

/// A place that keeps texts for later visits.
pub trait Storage {
    /// The text under this key.
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the text was accepted.
    fn set(&self, key: &str, text: &str) -> bool;
    /// Returns whether the key is gone.
    fn remove(&self, key: &str) -> bool;
    /// All keys, in no particular order.
    fn keys(&self) -> Vec<String>;
}

/// The storage that all tabs of this site share.
pub(crate) const LOCAL_STORAGE: WebStorage = WebStorage(Window::local_storage);
/// The storage of this tab, which outlives a reload.
pub(crate) const TAB_STORAGE: WebStorage = WebStorage(Window::session_storage);

/// One of the two storages of the window.
pub(crate) struct WebStorage(fn(&Window) -> Result<Option<web_sys::Storage>, JsValue>);

impl WebStorage {
    /// Whether the page may use it.
    pub(crate) fn is_allowed(&self) -> bool {
        self.open().is_some()
    }

    /// Sandboxes and privacy settings deny access.
    fn open(&self) -> Option<web_sys::Storage> {
        (self.0)(&web_sys::window()?).ok().flatten()
    }
}

impl Storage for WebStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.open()?.get_item(key).ok().flatten()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&self, key: &str) -> bool {
        self.open().is_some_and(|storage| storage.remove_item(key).is_ok())
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = self.open() else { return Vec::new() };
        (0..).map_while(|index| storage.key(index).ok().flatten()).collect()
    }
}
