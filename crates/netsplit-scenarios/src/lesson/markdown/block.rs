//! Interactive fenced blocks: `predict`, `goal`, `question` and `netsplit`.

use serde_json::{Value, json};

use super::{Fields, Read, error_at, is_figure, keys, prose, toml_json};

/// Converts a block of this kind to `{kind: …}`; `None` for an ordinary code block.
pub(super) fn block(kind: &str, text: &str, line: usize) -> Read<Option<Value>> {
    let fields = match kind {
        "predict" => predict(text, line)?,
        "goal" => goal(text, line)?,
        "question" => question(text, line)?,
        "step" => {
            return Err(error_at(line, "a step block must appear only once, directly below its heading"));
        }
        _ if is_figure(kind) => {
            return Ok(Some(json!({ "figure": { "line": line, "text": text } })));
        }
        _ => return Ok(None),
    };
    Ok(Some(json!({ kind: fields })))
}

fn question(text: &str, line: usize) -> Read<Fields> {
    let table = keys::table(text, line, &["ask"])?;
    keys::require(&table, &["ask"], line)?;
    said(&table, &["ask"], line)
}

fn predict(text: &str, line: usize) -> Read<Fields> {
    let table = keys::table(text, line, &["ask", "do", "from", "at", "why", "choice"])?;
    keys::require(&table, &["ask", "at"], line)?;
    let mut fields = said(&table, &["ask", "why"], line)?;
    fields.insert("line".to_owned(), line.into());
    fields.extend(keys::values(&table, &["at", "from"]));
    let doing = table.get("do").map_or(Ok(json!([])), |doing| toml_json::doing(doing, line))?;
    fields.insert("do".to_owned(), doing);
    let choices = table.get("choice").and_then(toml::Value::as_array).map_or(&[][..], Vec::as_slice);
    if choices.len() < 2 {
        return Err(error_at(line, "a prediction needs at least two choices: [[choice]]"));
    }
    let lines = keys::lines_of_items(text, line, "choice");
    let choices = choices.iter().zip(lines).map(|(each, line)| choice(each, line));
    let choices = choices.collect::<Read<Vec<_>>>()?;
    fields.insert("choices".to_owned(), choices.into());
    Ok(fields)
}

fn choice(value: &toml::Value, line: usize) -> Read<Value> {
    let known = value.as_table().filter(|table| table.len() == 2);
    let parts = known.and_then(|table| Some((table.get("say")?, table.get("expect")?)));
    let (say, expect) =
        parts.ok_or_else(|| error_at(line, "a choice must have say and expect, and nothing else"))?;
    Ok(json!({ "say": inlines(say, "say", line)?, "expect": expected(expect) }))
}

fn goal(text: &str, line: usize) -> Read<Fields> {
    let known = ["name", "say", "expect", "at", "may", "hint", "done", "solution"];
    let table = keys::table(text, line, &known)?;
    keys::require(&table, &["name", "say", "expect"], line)?;
    let mut fields = said(&table, &["say", "hint", "done"], line)?;
    fields.insert("line".to_owned(), line.into());
    fields.extend(keys::values(&table, &["name", "at", "may"]));
    if let Some(expect) = table.get("expect") {
        fields.insert("expect".to_owned(), expected(expect));
    }
    let solution = match table.get("solution") {
        None => return Ok(fields),
        Some(toml::Value::String(link)) => json!({ "link": link }),
        Some(list) => json!({ "do": toml_json::doing(list, line)? }),
    };
    fields.insert("solution".to_owned(), solution);
    Ok(fields)
}

/// A list of expectations means that all of them must hold.
fn expected(value: &toml::Value) -> Value {
    let read = toml_json::json("expect", value);
    if read.is_array() { json!({ "all": read }) } else { read }
}

/// Parses the text fields of a block.
fn said(table: &toml::Table, names: &[&str], line: usize) -> Read<Fields> {
    let mut fields = Fields::new();
    for (name, text) in names.iter().filter_map(|name| table.get_key_value(*name)) {
        fields.insert(name.clone(), inlines(text, name, line)?);
    }
    Ok(fields)
}

fn inlines(text: &toml::Value, name: &str, line: usize) -> Read<Value> {
    let text = text.as_str().ok_or_else(|| error_at(line, format!("{name} must be text in quotes")))?;
    prose::paragraph(text, line)
}
