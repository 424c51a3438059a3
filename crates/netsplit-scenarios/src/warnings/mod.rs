//! What is doubtful in a file that opens: its author probably meant something else.

mod ignored;
mod inert;
mod partial_cut;
mod real_systems;
mod repeated_keys;
mod switches;
mod units;

use netsplit_words::say;

use crate::document::run_record::RunRecord;
use crate::document::{Scenario, json};
use crate::registry::presets;
pub use ignored::{idle_flaws, ignored, ignored_in_file, ignored_in_map};
pub use partial_cut::{of_partial_cut, relayed_heartbeats};
pub(crate) use real_systems::missing_replicas;

/// Further warnings are only counted.
const MOST: usize = 10;

/// What can be read in two ways in the JSON of a scenario that Netsplit has not written itself.
pub fn ambiguities(text: &str, record: &RunRecord) -> Vec<String> {
    let document = json::parse(text).ok().filter(|document| document.get("engine").is_none());
    shortened(document.map(|document| misreadings(text, &document, record)).unwrap_or_default())
}

fn misreadings(text: &str, document: &serde_json::Value, record: &RunRecord) -> Vec<String> {
    let repeated = repeated_keys::find(&json::strict(text)).into_iter().flatten();
    let repeated = repeated
        .map(|place| say!("{place} is given twice, and only the last one counts; merge them.", place));
    repeated.chain(units::implausible(document, &record.scenario)).collect()
}

/// The warnings about the JSON of a scenario, a map or an exercise, given the record that was read from it.
pub fn of_file(text: &str, record: &RunRecord) -> Vec<String> {
    // Such a text does not open, and the error says why.
    let Ok(document) = json::parse(text) else { return Vec::new() };
    let mut warnings = misreadings(text, &document, record);
    warnings.extend(inert::settings(&document["params"], &record.scenario));
    warnings.extend(inert::preset(&document["params"], &record.scenario));
    warnings.extend(switches::notes(&document["params"], record));
    // A saved file names every parameter, and so has not chosen a preset.
    let chosen =
        document["params"][presets::PARAMETER].as_str().filter(|_| document["params"]["ring"].is_null());
    warnings.extend(chosen.and_then(|chosen| real_systems::older_preset(chosen, &record.scenario)));
    warnings.extend(real_systems::short_timeout(record));
    warnings.extend(missing_replicas(&record.scenario));
    warnings.extend(of_partial_cut(record));
    warnings.extend(inert::no_replicas(&record.scenario));
    warnings.extend(inert::lab(&record.scenario));
    warnings.extend(inert::links(&record.scenario));
    warnings.extend(inert::after_the_end(record));
    warnings.extend(inert::periods(&record.scenario));
    if document["map"].is_object()
        && document["network"]["link"]["delay"].is_null()
        && record.regions().is_none()
    {
        warnings.push(say!("The links have the default delay of about 20 ms, so each call keeps a worker busy for 40 ms more; within a datacenter, set network.link.delay to 1 ms.").to_owned());
    }
    shortened(warnings)
}

/// The hint about a preset that was set on an open scenario.
pub fn of_preset(chosen: &str, scenario: &Scenario) -> Option<String> {
    real_systems::older_preset(chosen, scenario)
}

/// The notes on settings that have come to matter through a change, such as a further fault.
pub fn of_change(before: &RunRecord, after: &RunRecord) -> Vec<String> {
    let [known, mut notes] = [before, after].map(|record| {
        let mut notes = switches::notes(&serde_json::Value::Null, record);
        notes.extend(real_systems::short_timeout(record));
        notes.extend(of_partial_cut(record));
        notes.extend(missing_replicas(&record.scenario));
        notes
    });
    notes.retain(|note| !known.contains(note));
    notes
}

/// A sentence for each of these parameters and flaws that lacks another setting. Sequences, searches and the
/// command line all refuse by this rule.
pub fn without_effect(names: &[&str], scenario: &Scenario) -> Vec<String> {
    // `collect` would bring a sort of its own into the page.
    let mut written = serde_json::Map::new();
    written.extend(names.iter().map(|name| ((*name).to_owned(), true.into())));
    let mut warnings = inert::settings(&written.into(), scenario);
    warnings.retain(|warning| names.iter().any(|name| warning.split(' ').next() == Some(name)));
    warnings
}

/// The warnings about parameters that were set on an open scenario.
pub fn of_settings(names: &[&str], scenario: &Scenario) -> Vec<String> {
    let mut warnings = without_effect(names, scenario);
    let overridden =
        names.iter().filter(|name| scenario.rollouts.iter().any(|it| it.params.contains_key(**name)));
    warnings.extend(
        overridden.map(|name| say!("{name} has another value for some nodes, under rollouts.", name)),
    );
    warnings
}

/// The first warnings, and the number of the others.
fn shortened(mut warnings: Vec<String>) -> Vec<String> {
    if warnings.len() > MOST + 1 {
        let count = warnings.split_off(MOST).len();
        warnings.push(say!("There are {count} more warnings.", count));
    }
    warnings
}
