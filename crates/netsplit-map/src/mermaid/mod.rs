//! Mermaid's flowcharts, to and from maps.
//!
//! | step | file |
//! |---|---|
//! | finding the diagram in a text | `locate.rs` |
//! | its syntax: boxes and arrows | `syntax.rs`, `chart.rs`, `label.rs` |
//! | a first draft, by the words of each box | `draft.rs`, `guess.rs`, `words.rs`, `subgraphs.rs` |
//! | the passes over it, and what they share | `prose.rs`, `kinds.rs`, `merge.rs`, `arrows.rs`, `routers.rs`, `implied.rs`; `steps.rs` |
//! | what a chart leaves open: which arrows a request needs, and how many machines a box is | `choices.rs`, `needs.rs`, `machines.rs` |
//! | the map, its settings, and how it was read | `finish.rs`, `defaults.rs`, `reading.rs` |
//! | writing a flowchart, and reading back the settings in its comments | `write.rs`, `saved.rs` |
//!
//! The parser is our own because it needs only boxes and arrows, and its size counts on the page.

mod arrows;
mod chart;
mod choices;
mod defaults;
mod draft;
mod finish;
mod guess;
mod implied;
mod kinds;
mod label;
mod locate;
mod machines;
mod merge;
mod needs;
mod prose;
mod quantities;
mod reading;
mod routers;
mod saved;
mod steps;
mod subgraphs;
mod syntax;
mod words;
mod write;

use netsplit_words::say;

use crate::{Map, Problem};
use draft::Draft;
pub use reading::{CONFIRMED, Corrections, Reading, Subject};
pub use write::export;

/// The longest text, in megabytes.
const MEGABYTES: usize = 4;
/// The most remarks that are listed.
const REMARKS: usize = 200;

/// In this order, since each relies on those before it. They change nothing in an export that was not edited.
const PASSES: &[fn(&mut Draft)] = &[
    Draft::drop_notes,
    Draft::dissolve_decisions,
    Draft::doubt_feeders,
    Draft::drop_bystanders,
    Draft::follow_requests,
    Draft::revise_ends,
    Draft::merge_boxes,
    Draft::add_change_feeds,
    Draft::direct_links,
    Draft::revise_brokers,
    Draft::revise_caches,
    Draft::break_cycles,
    Draft::revise_routers,
    Draft::ask_about_calls,
    Draft::split_guarded_gateways,
    Draft::add_gateways,
    Draft::add_users,
    Draft::add_other_users,
    Draft::add_services,
    Draft::drop_idle,
    Draft::doubt_ends,
    Draft::doubt_alternatives,
    Draft::ask_about_machines,
    Draft::separate_reads_from_writes,
    Draft::widen_unused_links,
];

/// A map that was read from a flowchart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Imported {
    /// The map, which has passed [`Map::check`].
    pub map: Map,
    /// The title in the diagram's front matter.
    pub title: Option<String>,
    /// How its boxes and arrows were read, the doubtful ones first. Empty for an unchanged export.
    pub readings: Vec<Reading>,
    /// What else there is to say, a sentence each.
    pub remarks: Vec<String>,
    /// Whether a label has a setting, such as a time, that the map does not have.
    pub has_unread_settings: bool,
}

impl Imported {
    /// The readings and the remarks, a line each.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = Vec::from_iter(
            self.readings.iter().filter_map(Reading::line).chain(self.remarks.iter().cloned()),
        );
        if lines.len() > REMARKS {
            let count = lines.split_off(REMARKS).len();
            lines.push(say!("Further remarks that are not listed: {count}.", count));
        }
        lines
    }
}

/// Whether a text is a flowchart, or Markdown that contains one. It need not be valid.
pub fn is_flowchart(text: &str) -> bool {
    locate::flowcharts(text).next().is_some()
}

/// Whether a flowchart stands between the paragraphs of a text, without a fence.
pub fn has_unfenced_flowchart(text: &str) -> bool {
    locate::in_prose(text).is_some()
}

/// Reads the first flowchart of a text.
pub fn import(text: &str) -> Result<Imported, Problem> {
    import_with(text, &Corrections::new())
}

/// Like [`import`], where the reader has said what some boxes and arrows mean.
pub fn import_with(text: &str, corrections: &Corrections) -> Result<Imported, Problem> {
    if text.len() > MEGABYTES << 20 {
        let text = say!("the text is longer than {most} MB; keep only the flowchart", most = MEGABYTES);
        return Err(Problem::of_map(text));
    }
    let mut found = locate::flowcharts(text);
    let Some(first) = found.next().or_else(|| locate::in_prose(text)) else {
        return Err(Problem::of_map(say!("there is no flowchart; begin it with the line `flowchart LR`")));
    };
    let line = text[..first.start].matches('\n').count() + 1;
    let chart = syntax::parse(first.body, line)?;
    let mut draft = Draft::of(&chart, corrections)?;
    PASSES.iter().for_each(|pass| pass(&mut draft));
    let (map, readings, mut remarks) = (draft.map()?, draft.readings(&chart), draft.remarks);
    if found.next().is_some() {
        remarks.insert(0, say!("Only the first flowchart was read, at line {line}.", line));
    }
    let unread = quantities::remark(&chart);
    let has_unread_settings = unread.is_some();
    remarks.extend(unread);
    if !chart.skipped.is_empty() {
        let mut lines: Vec<String> = chart.skipped.iter().take(20).map(usize::to_string).collect();
        lines.extend((chart.skipped.len() > lines.len()).then(|| "…".to_owned()));
        remarks.push(say!(
            "Lines that only affect the drawing were skipped: {lines}.",
            lines = lines.join(", ")
        ));
    }
    Ok(Imported {
        map,
        readings,
        title: first.title.map(label::title).filter(|title| !title.is_empty()),
        remarks,
        has_unread_settings,
    })
}

/// An error in a line of the text.
fn at_line(line: usize, reason: &str) -> Problem {
    let reason = reason.replace(char::is_control, " ");
    Problem::of_map(say!("line {line} of the flowchart: {reason}", line, reason))
}

#[cfg(test)]
mod tests;
