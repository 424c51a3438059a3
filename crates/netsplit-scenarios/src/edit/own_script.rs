//! The title and summary of a scenario whose script the user has edited.

use netsplit_protocols::script;
use netsplit_words::word;

use super::code;
use crate::document::{Scenario, limits};

/// The title that a script gives itself in its leading comment.
pub fn title(text: &str) -> String {
    let title = script::title_of(text);
    if title.is_empty() { word!("Your protocol").to_owned() } else { clipped(&title, limits::TITLE) }
}

/// The leading comment of a script.
pub fn summary(text: &str) -> String {
    let lines = text.lines().map(str::trim).skip_while(|line| line.is_empty());
    let comment = lines.map_while(|line| line.strip_prefix("//"));
    let words: Vec<&str> = comment.flat_map(|line| line.trim_start_matches('/').split_whitespace()).collect();
    clipped(&words.join(" "), limits::SUMMARY)
}

/// Takes the title and the summary from the script where it describes itself differently than the script
/// of the `original` scenario does, and from `original` otherwise, so that undoing an edit restores both.
pub fn describe(scenario: &mut Scenario, original: &Scenario) {
    if let Some(description) = description(scenario, original) {
        (scenario.title, scenario.summary) = description;
    }
}

fn description(scenario: &Scenario, original: &Scenario) -> Option<(String, String)> {
    let (text, before) = (code::text(scenario)?, code::text(original)?);
    if has_authored_title(original, &before) {
        return None;
    }
    // The starter's summary is about its three lines; other summaries still fit after a small experiment.
    let is_starter = original.is_from(code::NEW);
    let is_outdated = summary(&text) != summary(&before) || (is_starter && text != before);
    Some((
        if title(&text) == title(&before) { original.title.clone() } else { title(&text) },
        if is_outdated { summary(&text) } else { original.summary.clone() },
    ))
}

/// Whether the author of a document chose its title. Its summary may then be an assignment, which must stay.
fn has_authored_title(scenario: &Scenario, text: &str) -> bool {
    !(scenario.origin().is_some() || scenario.title.is_empty() || scenario.title == title(text))
}

fn clipped(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    text.chars().take(most - 1).chain(['…']).collect()
}
