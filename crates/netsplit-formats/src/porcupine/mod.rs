//! Exports a client history for Porcupine's visualisation: one partition per key, with the order that
//! explains the most operations, and faults as annotations.
//!
//! The visualisation uses times as coordinates, so they are written as ranks. It inserts state descriptions
//! into its page verbatim, so they are HTML-escaped.

mod page;
mod partition;
mod times;

use std::collections::BTreeMap;
use std::io::{self, Write};

use netsplit_checkers::history::{Key, Operation, Outcome, Request, Value};
use netsplit_checkers::verdict::Order;
use serde::Serialize;
use serde_json::{Value as Json, json};

use crate::history::{Band, ExportHistory};
use crate::to_json;
pub use page::write_page;
use partition::Partition;
use times::Times;

/// `Partitions` comes first, because that is how such a file is recognised.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Document {
    partitions: Json,
    annotations: Json,
}

/// Writes a history with the order from a linearizability verdict.
pub fn write(told: &ExportHistory<'_>, order: &Order, out: &mut dyn Write) -> io::Result<()> {
    let times = Times::of(told);
    let partitions: Json =
        partitions(told, order).values().map(|partition| partition.json(told, &times)).collect();
    let annotations: Json = told.bands.iter().map(|band| annotation(band, &times)).collect();
    writeln!(out, "{}", to_json(&Document { partitions, annotations }))
}

fn partitions(told: &ExportHistory<'_>, order: &Order) -> BTreeMap<Key, Partition> {
    let operations = told.history.operations();
    let mut keys: BTreeMap<Key, Partition> = BTreeMap::new();
    for (row, operation) in operations.iter().enumerate() {
        // Failed operations had no effect and need no explanation.
        if !matches!(operation.returned, Some((_, Outcome::Fail))) {
            keys.entry(operation.key).or_default().rows.push(row);
        }
    }
    for row in &order.0 {
        if let Some(partition) = operations.get(*row).and_then(|operation| keys.get_mut(&operation.key)) {
            partition.order.push(*row);
        }
    }
    keys
}

/// A short label for an operation's box.
fn described(operation: &Operation) -> String {
    let asked = match &operation.request {
        Request::Read => "read".to_owned(),
        Request::Write(value) => format!("write {}", shown(value)),
        Request::Cas { expected, new } => format!("cas {} → {}", shown(expected), shown(new)),
        Request::Append(text) => format!("append \"{text}\""),
        Request::Add(number) => format!("add {number}"),
        Request::Remove(number) => format!("remove {number}"),
        Request::Enqueue(value) => format!("enqueue {}", shown(value)),
        Request::Dequeue => "dequeue".to_owned(),
        Request::Acquire => "acquire".to_owned(),
        Request::Release => "release".to_owned(),
    };
    match &operation.returned {
        Some((_, Outcome::Ok(Some(value)))) => format!("{asked}: {}", shown(value)),
        Some((_, Outcome::Ok(None))) => asked,
        _ => format!("{asked}?"),
    }
}

fn shown(value: &Value) -> String {
    match value {
        Value::Absent => "nothing".to_owned(),
        Value::Number(number) => number.to_string(),
        Value::Text(text) => format!("\"{text}\""),
        Value::Many(numbers) => {
            let numbers: Vec<String> = numbers.iter().map(i64::to_string).collect();
            format!("{{{}}}", numbers.join(", "))
        }
    }
}

/// The annotation for a fault. Each fault gets its own row.
fn annotation(band: &Band, times: &Times) -> Json {
    let subject = band.label.split(": ").next().unwrap_or_default();
    json!({
        "ClientId": 0,
        "Tag": band.label,
        "Start": times.rank(band.from),
        "End": band.to.map_or(times.after_all(), |time| times.rank(time)),
        "Description": subject,
        "Details": escaped(&band.label),
        "Annotation": true,
        "TextColor": "",
        "BackgroundColor": "",
    })
}

/// Escapes `text` for HTML.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
