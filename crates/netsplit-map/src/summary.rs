//! Short texts about parts and changes.

use netsplit_words::say;
use serde_json::Value;

use crate::{Map, Part, Replication};

impl Part {
    /// What it is, in the reader's language.
    pub fn caption(&self) -> &'static str {
        match self.replication {
            _ if self.managed => say!("managed"),
            Replication::Async => self.kind.title(),
            Replication::Raft => say!("Raft cluster"),
            Replication::Quorum => say!("quorum cluster"),
        }
    }
}

impl Map {
    /// What an entry of `changes` sets: `api: workers 32, retries 0 (→ db)`. It is compared with the part as drawn,
    /// and with the previous entry for that part, so that a change back is named too.
    pub fn describe_change(&self, change: usize) -> String {
        let Some(after) = self.changes.get(change) else { return String::new() };
        let previous = self.changes[..change].iter().rfind(|earlier| earlier.name == after.name);
        let bases: Vec<&Part> = previous.into_iter().chain(self.part(&after.name)).collect();
        let mut changed = Vec::new();
        for setting in after.kind.settings() {
            let value = after.get(setting);
            if bases.iter().any(|base| base.get(setting) != value) {
                changed.push(format!("{setting} {}", shown(&value)));
            }
        }
        for (index, call) in after.calls.iter().enumerate() {
            for setting in after.kind.call_settings() {
                let value = call.get(setting);
                if bases
                    .iter()
                    .filter_map(|base| base.calls.get(index))
                    .any(|base| base.get(setting) != value)
                {
                    changed.push(format!("{setting} {} (→ {})", shown(&value), call.to));
                }
            }
        }
        format!("{}: {}", after.name, changed.join(", "))
    }
}

fn shown(value: &Value) -> String {
    match value {
        Value::Null | Value::Bool(false) => say!("off").to_owned(),
        Value::Bool(true) => say!("on").to_owned(),
        Value::String(text) => text.clone(),
        Value::Object(fields) => fields
            .iter()
            .map(|(name, value)| format!("{name} {}", shown(value)))
            .collect::<Vec<_>>()
            .join(" "),
        Value::Number(_) | Value::Array(_) => value.to_string(),
    }
}
