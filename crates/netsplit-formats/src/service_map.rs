//! Files that hold only a service map: a Mermaid flowchart, or the map's JSON.

use netsplit_map::{Map, Problem, mermaid};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::document::{Scenario, json};
use netsplit_scenarios::input::warnings;
use netsplit_words::say;
use serde_json::Value;

use crate::content::Content;

/// A run of the map in a text, with the default load, and remarks on what was guessed, repaired or skipped.
pub fn read(text: &str) -> Result<(RunRecord, Vec<String>), Problem> {
    if Content::of(text) == Content::Map {
        return read_json(text.trim_start_matches('\u{feff}'));
    }
    let imported = mermaid::import(text)?;
    Ok((run_of(&imported)?, imported.lines()))
}

/// Why the map of a flowchart may not be the one that its author meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The import has a question.
    Guesses,
    /// A label has a setting that was not read.
    UnreadSettings,
}

/// The doubt about a text, if it is a flowchart.
pub fn doubt(text: &str) -> Option<Doubt> {
    let imported = (Content::of(text) == Content::Flowchart).then(|| mermaid::import(text))?.ok()?;
    let guesses = imported.readings.iter().any(|it| it.is_doubtful).then_some(Doubt::Guesses);
    guesses.or(imported.has_unread_settings.then_some(Doubt::UnreadSettings))
}

/// A run of an imported flowchart, with the default load.
pub fn run_of(imported: &mermaid::Imported) -> Result<RunRecord, Problem> {
    record(imported.title.as_deref(), &imported.map)
}

fn read_json(text: &str) -> Result<(RunRecord, Vec<String>), Problem> {
    let problem = |text| Problem { part: None, call: None, text };
    let mut document = json::parse(text).map_err(|error| problem(error.to_string()))?;
    let title = match document.as_object_mut().and_then(|fields| fields.remove("title")) {
        None => None,
        Some(Value::String(title)) => Some(title),
        Some(_) => return Err(problem(say!("`title` must be a string").to_owned())),
    };
    let map = Map::from_json(&document)?;
    let record = record(title.as_deref(), &map)?;
    let mut remarks = warnings::of_file(text, &record);
    remarks.extend(map.warnings().iter().map(|warning| format!("{warning}.")));
    Ok((record, remarks))
}

fn record(title: Option<&str>, map: &Map) -> Result<RunRecord, Problem> {
    RunRecord::from_map(title.unwrap_or(say!("Service map")), map)
}

/// The map of a scenario as a flowchart with its title; `None` if it has no map.
pub fn flowchart(scenario: &Scenario) -> Option<Result<String, Problem>> {
    // A JSON string is valid YAML. Mermaid would find a directive even there.
    let title = Value::from(scenario.title.as_str()).to_string().replace('%', "\\u0025");
    Some(scenario.map()?.map(|map| format!("---\ntitle: {title}\n---\n{}", mermaid::export(&map))))
}
