//! The storage of the embedding site, which `embed.js` lends to its frames. It lasts where a frame's own does not.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::browser::Storage;

/// The browser around a frame.
pub trait Surroundings {
    /// The frame's own storage.
    fn own_storage(&self) -> &dyn Storage;
    /// Whether that storage has only what was stored inside the embedding site.
    fn is_partitioned(&self) -> bool;
    /// Sends a message to the host, if it has this origin.
    fn send(&self, message: &Value, origin: &str);
}

/// A copy of the host's items, since messages are asynchronous and storage is not.
///
/// An item that only the frame's own storage has is read from there. It moves to the host with its next change, unless
/// it may have been stored outside the host's site.
pub struct LentStorage<S> {
    surroundings: S,
    origin: String,
    items: RefCell<BTreeMap<String, String>>,
    /// Whether the host has refused the last item.
    is_full: bool,
}

impl<S: Surroundings> LentStorage<S> {
    /// The storage of a host with this origin, before its items have arrived.
    pub fn new(surroundings: S, origin: String) -> Self {
        Self { surroundings, origin, items: RefCell::default(), is_full: false }
    }

    /// Takes in a message `netsplit.items`. Returns whether anything has changed.
    pub fn hear(&mut self, message: &Value, origin: &str) -> bool {
        if origin != self.origin {
            return false;
        }
        let was_full = self.is_full;
        self.is_full = message["isFull"].as_bool().unwrap_or(was_full);
        let mut has_changed = self.is_full != was_full;
        for (key, text) in message["items"].as_object().into_iter().flatten() {
            has_changed |= self.replace(key, text.as_str());
        }
        has_changed
    }

    /// Returns whether the item had another text.
    fn replace(&self, key: &str, text: Option<&str>) -> bool {
        let mut items = self.items.borrow_mut();
        let before = match text {
            Some(text) => items.insert(key.to_owned(), text.to_owned()),
            None => items.remove(key),
        };
        before.as_deref() != text
    }

    fn store(&self, key: &str, text: Option<&str>) -> bool {
        // Two tabs would otherwise send the same work back and forth.
        if self.replace(key, text) || self.is_full {
            self.surroundings
                .send(&json!({ "subject": "netsplit.store", "key": key, "text": text }), &self.origin);
        }
        !self.is_full
    }

    fn is_private(&self, key: &str) -> bool {
        !self.items.borrow().contains_key(key)
            && self.surroundings.own_storage().get(key).is_some()
            && !self.surroundings.is_partitioned()
    }
}

impl<S: Surroundings> Storage for LentStorage<S> {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned().or_else(|| self.surroundings.own_storage().get(key))
    }

    fn set(&self, key: &str, text: &str) -> bool {
        if self.is_private(key) {
            self.surroundings.own_storage().set(key, text)
        } else {
            self.store(key, Some(text))
        }
    }

    fn remove(&self, key: &str) -> bool {
        let own = self.surroundings.own_storage();
        self.store(key, None) && (own.get(key).is_none() || own.remove(key))
    }

    fn keys(&self) -> Vec<String> {
        let items = self.items.borrow();
        let own = self.surroundings.own_storage().keys().into_iter().filter(|key| !items.contains_key(key));
        own.chain(items.keys().cloned()).collect()
    }
}
