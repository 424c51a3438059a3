//! A preset in a document stands for the parameters that the document does not name itself.

use serde_json::{Value, json};

use crate::document::error::OpenError;
use crate::registry::presets::{self, PARAMETER};

/// This must precede the frozen defaults: afterwards, an override that equals one of them could not be told apart.
pub(super) fn expand(document: &mut Value) -> Result<(), OpenError> {
    let protocol = document["protocol"].as_str().unwrap_or("raft").to_owned();
    let params = document.get_mut("params").and_then(Value::as_object_mut);
    let Some(params) = params.filter(|_| presets::is_shorthand(&protocol)) else { return Ok(()) };
    let Some(preset) = params.remove(PARAMETER) else { return Ok(()) };
    let values =
        preset.as_str().and_then(|name| presets::values(&protocol, name)).ok_or_else(|| OpenError::Bad {
            place: format!("params.{PARAMETER}"),
            allowed: presets::names(&protocol).join(" or "),
            given: preset.to_string().chars().take(60).collect(),
        })?;
    for (name, value) in values {
        params.entry(name).or_insert(json!(value));
    }
    Ok(())
}
