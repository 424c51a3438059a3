//! The address bar, and the link that is stored where it survives a panic.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use super::delayed_task::DelayedTask;

/// The address bar. An embedded page never writes to it.
pub struct AddressBar {
    inner: Rc<Inner>,
    later: DelayedTask,
    /// The time up to which the allowance of changes is used, in milliseconds.
    used_until: Cell<f64>,
}

struct Inner {
    embedded: bool,
    shown: RefCell<String>,
    wanted: RefCell<Option<String>>,
}

/// Browsers reject more than about a hundred URL changes in half a minute.
const PATIENCE_MS: u32 = 500;
/// The allowance of this much time can be saved up.
const BURST_MS: f64 = 15_000.0;

impl AddressBar {
    /// Wraps the address bar in its current state.
    pub fn new(embedded: bool) -> Self {
        let inner = Rc::new(Inner { embedded, shown: RefCell::new(fragment()), wanted: RefCell::default() });
        let later = {
            let inner = inner.clone();
            DelayedTask::new(move || inner.write_wanted())
        };
        Self { inner, later, used_until: Cell::new(-BURST_MS) }
    }

    /// The fragment, if something other than this page changed it.
    pub fn changed(&self) -> Option<String> {
        let now = fragment();
        let other = *self.inner.shown.borrow() != now;
        self.inner.shown.replace(now.clone());
        // What was about to be written belongs to the entry that has been left.
        self.inner.wanted.borrow_mut().take_if(|_| other);
        other.then_some(now)
    }

    /// Shows this fragment: at once, so that a reload finds it, or after a short delay if there have been many.
    pub fn replace(&self, fragment: String) {
        self.inner.wanted.replace(Some(fragment));
        let now = super::frame::clock();
        let due = self.used_until.get().max(now - BURST_MS) + f64::from(PATIENCE_MS);
        self.used_until.set(due.min(now));
        if due <= now {
            self.inner.write_wanted();
        } else if !self.inner.embedded {
            self.later.after(PATIENCE_MS);
        }
    }

    /// Pushes this fragment as a new history entry, so that Back returns to the old one.
    pub fn push(&self, fragment: String) {
        // The entry that is left must have the last change.
        self.inner.write_wanted();
        self.inner.write(fragment, web_sys::History::push_state_with_url);
    }
}

type Write = fn(&web_sys::History, &JsValue, &str, Option<&str>) -> Result<(), JsValue>;

impl Inner {
    fn write_wanted(&self) {
        if let Some(fragment) = self.wanted.take() {
            self.write(fragment, web_sys::History::replace_state_with_url);
        }
    }

    fn write(&self, fragment: String, write: Write) {
        if self.embedded || *self.shown.borrow() == fragment {
            return;
        }
        let history = web_sys::window().and_then(|window| window.history().ok());
        let url = if fragment.is_empty() { "#" } else { &fragment };
        // A sandbox may reject this. The URL then stays unchanged, and sharing still works.
        if history.is_some_and(|history| write(&history, &JsValue::NULL, "", Some(url)).is_ok()) {
            self.shown.replace(fragment);
        }
    }
}

/// The fragment of the URL, with its `#`.
pub fn fragment() -> String {
    location().and_then(|location| location.hash().ok()).unwrap_or_default()
}

/// The query of the URL, with its `?`.
pub fn query() -> String {
    location().and_then(|location| location.search().ok()).unwrap_or_default()
}

/// The URL of the page without query and fragment.
pub fn page() -> String {
    let href = location().and_then(|location| location.href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Reloads the page with a different query.
pub fn visit(query: &str, fragment: &str) {
    let Some(location) = location() else { return };
    // A sandbox may reject this, in which case the page stays unchanged.
    let _gone = location.set_href(&[&page(), query, fragment].concat());
}

fn location() -> Option<web_sys::Location> {
    web_sys::window().map(|window| window.location())
}

/// Calls a function of `window.netsplit`, which is defined outside the module. Does nothing if that object is
/// missing, because tests mount the page without it.
pub(crate) fn call_outside(name: &str, argument: &str) {
    let host =
        web_sys::window().and_then(|window| Reflect::get(&window, &JsValue::from_str("netsplit")).ok());
    let Some(host) = host.filter(JsValue::is_object) else { return };
    let function = Reflect::get(&host, &JsValue::from_str(name)).ok();
    if let Some(function) = function.and_then(|function| function.dyn_into::<Function>().ok()) {
        // There is nowhere to report an exception from the call.
        let _answer = function.call1(&host, &JsValue::from_str(argument));
    }
}
