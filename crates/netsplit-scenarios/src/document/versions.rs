//! Document versions.

use serde_json::Value;

use super::error::OpenError;

/// The version of the document syntax. Every earlier version is still read.
pub const SCHEMA: u32 = 2;

/// The version of a link that names none. It differs from version 2 in one way: an entry of `network.links` takes the
/// settings that it omits from the frozen defaults, not from `network.link`.
pub(crate) const FIRST_SCHEMA: u32 = 1;

/// The version of the kernel's semantics. Incremented when a change alters the digest of any run.
pub const ENGINE: u32 = 1;

/// The schema that a document names, if any. A newer one than this release reads is an error.
pub(crate) fn schema_of(document: &Value) -> Result<Option<u32>, OpenError> {
    match document.get("schema").and_then(Value::as_u64) {
        Some(newer) if newer > u64::from(SCHEMA) => Err(OpenError::NewerSchema(newer)),
        named => Ok(named.map(|schema| schema as u32)),
    }
}
