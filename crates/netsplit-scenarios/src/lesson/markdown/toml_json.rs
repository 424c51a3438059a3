//! Converts TOML to JSON. Times such as `"1.2s"` remain strings, which the library parses.

use serde_json::{Value, json};

use super::{Fields, Read, error_at};

/// Each action replays the run up to its time.
const MOST_ACTIONS: usize = 100;

/// Converts a value to JSON. TOML has no null, so `"nothing"` under `ok` stands for a read that found no value.
pub(super) fn json(key: &str, value: &toml::Value) -> Value {
    match value {
        toml::Value::String(text) if key == "ok" && text == "nothing" => Value::Null,
        toml::Value::String(text) => json!(text),
        toml::Value::Integer(number) => json!(number),
        toml::Value::Float(number) => json!(number),
        toml::Value::Boolean(flag) => json!(flag),
        toml::Value::Datetime(date) => json!(date.to_string()),
        toml::Value::Array(items) => items.iter().map(|item| json(key, item)).collect(),
        toml::Value::Table(table) => Value::Object(fields(table)),
    }
}

fn fields(table: &toml::Table) -> Fields {
    table.iter().map(|(name, value)| (name.clone(), json(name, value))).collect()
}

/// Converts a list of timed actions, each either `"1.2s crash:n3"` or `{ at = "1.2s", do = { … } }` in document syntax.
pub(super) fn doing(value: &toml::Value, line: usize) -> Read<Value> {
    let items = value.as_array().filter(|items| items.len() <= MOST_ACTIONS);
    let items =
        items.ok_or_else(|| error_at(line, format!("actions must be a list of at most {MOST_ACTIONS}")))?;
    items.iter().map(|item| done(item, line)).collect()
}

fn done(item: &toml::Value, line: usize) -> Read<Value> {
    match item {
        toml::Value::String(text) => match text.split_once(' ') {
            Some((at, control)) if at.starts_with(|first: char| first.is_ascii_digit()) => {
                Ok(json!({ "at": at, "do": control }))
            }
            _ => Err(error_at(
                line,
                format!("“{text}” is not a time followed by a control, such as “1.2s crash:n3”"),
            )),
        },
        toml::Value::Table(table) if table.len() == 2 && table.contains_key("at") => {
            let fields = fields(table);
            let what =
                fields.get("do").ok_or_else(|| error_at(line, "this entry is missing its action: do"))?;
            Ok(json!({ "at": fields["at"], "what": what }))
        }
        _ => Err(error_at(line, "an action must look like “1.2s crash:n3” or { at = \"1.2s\", do = { … } }")),
    }
}
