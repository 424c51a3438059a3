//! Detects the format of user input from its content rather than its file name, for the page and the command line.

use netsplit_map::mermaid::{has_unfenced_flowchart, is_flowchart};
use netsplit_scenarios::document::json;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::lesson::own::is_lesson;
use netsplit_words::say;

use crate::history::comments::without_heading;
use crate::history::form::is_history;

/// How Mermaid's other common diagrams begin.
const OTHER_DIAGRAMS: [&str; 8] = [
    "classDiagram",
    "erDiagram",
    "gantt",
    "gitGraph",
    "journey",
    "mindmap",
    "stateDiagram",
    "stateDiagram-v2",
];

/// The format of an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Empty or only whitespace.
    Nothing,
    /// An image, which may identify the run that it shows.
    Picture,
    /// A run with its events, as [`trace`](crate::trace) writes it.
    Trace,
    /// A log with vector clocks, as [`shiviz`](crate::shiviz) writes it.
    ClockLog,
    /// A sequence diagram, as [`mermaid`](crate::mermaid) writes it.
    SequenceDiagram,
    /// A history with the order that explains it, as [`porcupine`](crate::porcupine) writes it.
    ExplainedHistory,
    /// A history of client operations, in a format that [`history`](crate::history) reads.
    History,
    /// A scenario or a run: a JSON object that matches none of the other formats.
    Document,
    /// None of the above; possibly a link.
    Other,
    /// A Mermaid flowchart, alone or in Markdown.
    Flowchart,
    /// A service map in JSON, without a scenario around it.
    Map,
    /// A lesson in Markdown.
    Lesson,
    /// An architecture in a format that is not read.
    ForeignArchitecture,
    /// A Mermaid diagram that is neither a flowchart nor a sequence diagram.
    OtherDiagram,
    /// The arrows of a flowchart, without its first line.
    Arrows,
}

impl Content {
    /// Detects the format of `text`, which need not be complete or valid.
    pub fn of(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        let rows = without_heading(text);
        let first_name = rows.strip_prefix('{').and_then(|rest| rest.trim_start().strip_prefix('"'));
        let begins_with = |name: &str| {
            first_name.and_then(|rest| rest.strip_prefix(name)).is_some_and(|rest| rest.starts_with('"'))
        };
        if text.is_empty() {
            Self::Nothing
        } else if is_lesson(text) {
            Self::Lesson
        } else if text.starts_with('<') && text.contains("<svg") {
            Self::Picture
        } else if begins_with("trace") {
            Self::Trace
        } else if begins_with("Partitions") {
            Self::ExplainedHistory
        } else if begins_with("parts") || begins_with("changes") || is_map(text) {
            Self::Map
        } else if text.starts_with('/')
            && json::strict(text).trim_start().starts_with('{')
            && !is_history(rows)
        {
            Self::Document
        } else if is_flowchart(text) && !(text.contains("```") && links_to_run(text)) {
            Self::Flowchart
        } else if is_foreign_architecture(text) && first_link(text).is_none() {
            Self::ForeignArchitecture
        } else if text.starts_with("sequenceDiagram") || has_diagram(text, &["sequenceDiagram"]) {
            Self::SequenceDiagram
        } else if text.starts_with("(?<") || text.lines().nth(1).is_some_and(is_clocked) {
            Self::ClockLog
        } else if is_history(rows) {
            Self::History
        } else if text.starts_with('{') {
            Self::Document
        } else if has_unfenced_flowchart(text) && !links_to_run(text) {
            Self::Flowchart
        } else if has_diagram(text, &OTHER_DIAGRAMS) {
            Self::OtherDiagram
        } else if begins_with_arrows(text) {
            Self::Arrows
        } else {
            Self::Other
        }
    }
}

impl Content {
    /// Explains why input of this kind cannot be opened (it was written for other tools); otherwise `None`.
    pub fn why_not(self) -> Option<&'static str> {
        match self {
            Self::Nothing => Some(say!("It is empty.")),
            Self::ClockLog => Some(say!(
                "It is a log with vector clocks, which records what happened but not how to run it again: open \
                 the trace (JSON lines) or the link of the same run instead."
            )),
            Self::SequenceDiagram => Some(say!(
                "It is a sequence diagram, which shows what happened but not how to run it again: open the trace \
                 (JSON lines) or the link of the same run instead. To draw its messages, write them as a sequence \
                 that begins with a line such as `messages A B`."
            )),
            Self::OtherDiagram => Some(say!(
                "It is a kind of Mermaid diagram that is not read. Write a flowchart instead, beginning with the line `flowchart LR`."
            )),
            Self::Arrows => Some(say!(
                "It seems to be a Mermaid flowchart without its first line. Begin it with the line `flowchart LR`."
            )),
            Self::ExplainedHistory => Some(say!(
                "It is a history in Porcupine's format, which can be exported but not imported: open the same \
                 history as EDN instead."
            )),
            Self::ForeignArchitecture => Some(say!(
                "It is an architecture for Docker Compose, Kubernetes, Graphviz or PlantUML, or in Mermaid's architecture-beta or C4 form. Only flowcharts are read: write `flowchart LR`, and then a line such as `web --> db` for each call."
            )),
            _ => None,
        }
    }
}

fn is_foreign_architecture(text: &str) -> bool {
    const STARTS: [&str; 8] = [
        "services:",
        "apiVersion:",
        "digraph ",
        "@startuml",
        "architecture-beta",
        "C4Context",
        "C4Container",
        "C4Deployment",
    ];
    text.lines().take(100).any(|line| STARTS.iter().any(|start| line.starts_with(start)))
}

/// Whether a line begins one of these Mermaid diagrams. Comments, front matter or Markdown may come first.
fn has_diagram(text: &str, kinds: &[&str]) -> bool {
    text.lines().take(100).any(|line| kinds.contains(&line.trim())) && first_link(text).is_none()
}

fn begins_with_arrows(text: &str) -> bool {
    // A comment of HTML also ends like an arrow.
    let has_arrow =
        |line: &str| !line.contains("<!--") && ["-->", "==>", "-.->"].iter().any(|it| line.contains(it));
    text.lines().take(20).any(has_arrow) && first_link(text).is_none()
}

fn is_map(text: &str) -> bool {
    text.contains("\"parts\"") && json::parse(text).is_ok_and(|document| document.get("parts").is_some())
}

/// A text that links to a run opens that run, whatever diagrams it also has.
fn links_to_run(text: &str) -> bool {
    let names_run = |link: String| ["scenario=", "#s=", "#src="].iter().any(|item| link.contains(item));
    first_link(text).is_some_and(names_run)
}

/// Returns whether a line is a host and its vector clock: `n1 {"n1":4}`.
fn is_clocked(line: &str) -> bool {
    let clock = line.split_once(' ').map(|(_, clock)| clock);
    clock.is_some_and(|clock| clock.starts_with("{\"") && clock.ends_with('}'))
}
