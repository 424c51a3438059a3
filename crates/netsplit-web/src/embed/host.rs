//! Sends messages to the host page and receives them from it. Only messages from the parent window are accepted.

use js_sys::JSON;
use serde_json::Value;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};

use super::host_event::HostEvent;
use super::host_request::{self, HostRequest};

/// The host page.
pub struct Host {
    window: Window,
    told: u32,
}

/// Longer messages are ignored: a document has at most a million characters.
const LONGEST: u32 = 2_000_000;

impl Host {
    /// The parent window, if this page is embedded.
    pub fn find() -> Option<Self> {
        let here = web_sys::window()?;
        let window = here.parent().ok().flatten()?;
        (!js_sys::Object::is(&window, &here)).then_some(Self { window, told: 0 })
    }

    /// Sends an event to the host. Any host may know the state of its run, so the target origin is not restricted.
    pub fn tell(&mut self, said: &HostEvent) {
        self.told += 1;
        for message in said.messages(self.told) {
            self.post(&message);
        }
    }

    /// Sends one message. Unlike `tell`, it does not pull the code of all events into the main module.
    pub(super) fn post(&self, message: &serde_json::Value) {
        if let Ok(message) = JSON::parse(&message.to_string()) {
            // Failure means that the host is gone, so there is nothing to do.
            let _sent = self.window.post_message(&message, "*");
        }
    }

    /// Returns the focus to the host.
    pub(crate) fn take_focus(&self) {
        // A browser may keep the focus here until the user clicks elsewhere.
        let _taken = self.window.focus();
    }
}

/// Parses a message from the parent window into a request.
pub fn heard(event: &MessageEvent) -> Option<HostRequest> {
    host_request::read(&message_of(event)?)
}

/// The content of a message, if it comes from the parent window.
pub(super) fn message_of(event: &MessageEvent) -> Option<Value> {
    let parent = web_sys::window()?.parent().ok().flatten()?;
    let source: JsValue = event.source()?.into();
    if !js_sys::Object::is(&source, &parent) {
        return None;
    }
    // Data that cannot be serialised as JSON, such as a cyclic object, is not one of our messages.
    let text = JSON::stringify(&event.data()).ok()?;
    if !text.is_string() || text.length() > LONGEST {
        return None;
    }
    serde_json::from_str(&String::from(text.unchecked_into::<js_sys::JsString>())).ok()
}
