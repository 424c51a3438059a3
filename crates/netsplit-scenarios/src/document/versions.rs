//! Document versions, and upgrades from older ones.

use serde_json::Value;

use super::error::OpenError;

/// The version of the document syntax. A syntax change increments it and adds an upgrade from the previous version.
pub const SCHEMA: u32 = 1;

/// The version of the kernel's semantics. Incremented when a change alters the digest of any run.
pub const ENGINE: u32 = 1;

/// Upgrades a document to the current schema, one version at a time. No older schema exists yet.
pub(crate) fn upgrade(document: &Value) -> Result<(), OpenError> {
    match document.get("schema").and_then(Value::as_u64) {
        Some(newer) if newer > u64::from(SCHEMA) => Err(OpenError::NewerSchema(newer)),
        _ => Ok(()),
    }
}
