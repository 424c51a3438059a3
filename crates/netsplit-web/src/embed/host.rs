//! Sends messages to the host page and receives them from it. Only messages from the parent window are accepted.

use js_sys::JSON;
use serde_json::Value;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Window};

use super::host_event::HostEvent;
use super::host_request;
use super::host_session::HostSessionEvent;
use super::lent_storage::Surroundings;
use crate::browser::{LOCAL_STORAGE, Storage, storage_policy};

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
    pub(super) fn post(&self, message: &Value) {
        self.post_to(message, "*");
    }

    fn post_to(&self, message: &Value, origin: &str) {
        if let Ok(message) = JSON::parse(&message.to_string()) {
            // Failure means that the host is gone, so there is nothing to do.
            let _sent = self.window.post_message(&message, origin);
        }
    }

    /// Returns the focus to the host.
    pub(crate) fn take_focus(&self) {
        // A browser may keep the focus here until the user clicks elsewhere.
        let _taken = self.window.focus();
    }
}

impl Surroundings for Host {
    fn own_storage(&self) -> &dyn Storage {
        &LOCAL_STORAGE
    }

    fn is_partitioned(&self) -> bool {
        storage_policy::is_cross_site()
    }

    fn send(&self, message: &Value, origin: &str) {
        self.post_to(message, origin);
    }
}

/// What a message from the parent window means for the session.
pub fn heard(event: &MessageEvent) -> Option<HostSessionEvent> {
    let message = message_of(event)?;
    if message["subject"] != "netsplit.items" {
        return host_request::read(&message).map(HostSessionEvent::Heard);
    }
    // Work is sent only to an origin that can be named.
    let origin = event.origin();
    origin.starts_with("http").then_some(HostSessionEvent::Lent { message, origin })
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
