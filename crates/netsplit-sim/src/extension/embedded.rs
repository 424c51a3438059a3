//! A part of a document whose type the kernel does not know.

use std::any::Any;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::{Arc, OnceLock};

/// JSON that its owner parses on first use, once for all clones. Whatever only passes it on links none of the owner's
/// code.
#[derive(Clone, Debug)]
pub struct Embedded {
    json: Arc<str>,
    parsed: Arc<OnceLock<Box<dyn Any + Send + Sync>>>,
}

impl Embedded {
    /// Keeps the text as it is.
    pub fn new(json: &str) -> Self {
        Self { json: json.into(), parsed: Arc::default() }
    }

    /// The text.
    pub fn json(&self) -> &str {
        &self.json
    }

    /// The result of `parse`, which must be the same function in every call.
    pub fn parsed<T: Any + Send + Sync>(&self, parse: fn(&str) -> T) -> &T {
        self.parsed.get_or_init(|| Box::new(parse(&self.json))).downcast_ref().expect("it has one owner")
    }
}

// The parsed value follows from the text, and never changes.
impl PartialEq for Embedded {
    fn eq(&self, other: &Self) -> bool {
        self.json == other.json
    }
}

impl Eq for Embedded {}
impl UnwindSafe for Embedded {}
impl RefUnwindSafe for Embedded {}
