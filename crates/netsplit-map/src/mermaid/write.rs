//! Writes a map as a flowchart.

use super::{label, saved};
use crate::{Kind, Map};

/// A flowchart that [`import`](super::import) reads back as the same map.
pub fn export(map: &Map) -> String {
    let ids: Vec<String> = map.parts.iter().enumerate().map(|(at, part)| id(at, &part.name)).collect();
    let mut lines = vec!["flowchart LR".to_owned()];
    for (part, id) in map.parts.iter().zip(&ids) {
        let (open, close) = brackets(part.kind);
        lines.push(format!("  {id}{open}\"{}\"{close}", label::escape(&part.name)));
    }
    for (part, id) in map.parts.iter().zip(&ids) {
        let arrow = if part.kind.is_asynchronous() { "-.->" } else { "-->" };
        let targets = part.calls.iter().filter_map(|call| map.position(&call.to));
        lines.extend(targets.map(|target| format!("  {id} {arrow} {}", ids[target])));
    }
    let json = map.to_json();
    let list = |name: &str| json[name].as_array().into_iter().flatten();
    lines.extend(list("parts").zip(&ids).map(|(part, id)| saved::comment(id, part)));
    lines.extend(list("changes").map(|change| saved::comment(saved::CHANGE, change)));
    lines.join("\n") + "\n"
}

/// The number keeps it unique, and apart from keywords such as `end`.
fn id(position: usize, name: &str) -> String {
    let letters: String = name.chars().filter(char::is_ascii_alphanumeric).take(12).collect();
    format!("p{}_{}", position + 1, letters.to_ascii_lowercase())
}

/// The shape of a kind, among those that every version of Mermaid draws.
pub(super) const fn brackets(kind: Kind) -> (&'static str, &'static str) {
    match kind {
        Kind::Users => ("([", "])"),
        Kind::Balancer | Kind::Gateway => ("{{", "}}"),
        Kind::Limiter => ("[\\", "/]"),
        Kind::Service => ("[", "]"),
        Kind::Worker => ("(", ")"),
        Kind::Cdn => ("((", "))"),
        Kind::Cache | Kind::Database | Kind::View => ("[(", ")]"),
        Kind::Queue | Kind::Topic | Kind::Log => ("[[", "]]"),
    }
}
