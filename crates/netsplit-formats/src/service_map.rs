//! Files that hold only a service map: a Mermaid flowchart, or the map's JSON.

use netsplit_map::{Map, Problem, mermaid};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_words::say;
use serde_json::Value;

use crate::content::Content;

/// A run of the map in a text, with the default load, and remarks on what was guessed, repaired or skipped.
pub fn read(text: &str) -> Result<(RunRecord, Vec<String>), Problem> {
    let (map, title, remarks) = if Content::of(text) == Content::Map {
        let map = Map::parse(text.trim_start_matches('\u{feff}'))?;
        let remarks = map.warnings().iter().map(|warning| format!("{warning}.")).collect();
        (map, None, remarks)
    } else {
        let imported = mermaid::import(text)?;
        (imported.map, imported.title, imported.remarks)
    };
    Ok((RunRecord::from_map(title.as_deref().unwrap_or(say!("Service map")), &map)?, remarks))
}

/// The map of a scenario as a flowchart with its title; `None` if it has no map.
pub fn flowchart(scenario: &Scenario) -> Option<Result<String, Problem>> {
    // A JSON string is valid YAML. Mermaid would find a directive even there.
    let title = Value::from(scenario.title.as_str()).to_string().replace('%', "\\u0025");
    Some(scenario.map()?.map(|map| format!("---\ntitle: {title}\n---\n{}", mermaid::export(&map))))
}
