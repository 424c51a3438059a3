//! Interfaces to other tools: exports a run up to its cursor in the formats they read, and imports the client
//! histories they write.
//!
//! | format | module | consumers |
//! |---|---|---|
//! | trace: JSON lines | [`trace`] | `netsplit replay`, `jq`, notebooks; its JSON Schema is `trace.schema.json` |
//! | vector-clock log | [`shiviz`] | ShiViz |
//! | sequence diagram | [`mermaid`] | Mermaid: Markdown pages, wikis |
//! | service map: flowchart | `service_map` | Mermaid; also read back |
//! | client history: EDN | [`jepsen`] | Jepsen, Knossos |
//! | client history with the order that explains it | [`porcupine`] | any browser; as data, Porcupine's visualisation |
//!
//! The modules [`history`] and [`edn`] import client histories from Jepsen and other tools, in any of their
//! formats, and [`content`] detects the format of user input.
//!
//! Event exporters replay the run in their own [`Walk`](walk::Walk), so the cursor does not move and events
//! that the run has since evicted are still included:
//!
//! ```
//! use netsplit_formats::shiviz;
//! use netsplit_scenarios::{gallery, open::open};
//!
//! let record = gallery::find("raft/first-election").expect("it is in the gallery").record()?;
//! let mut run = open(&record)?;
//! run.seek(run.until())?;
//! let mut log = Vec::new();
//! shiviz::write(&*run, |_, event| format!("step {}", event.step.0), &mut log)?;
//! assert!(log.starts_with(b"(?<event>"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The caller supplies the event descriptions: the page and the command line use those from `netsplit-view`.
#![warn(missing_docs)]

use std::io;

use netsplit_sim::event::Event;
use netsplit_sim::run::{Run, Stopped};
use thiserror::Error;

pub mod content;
pub mod edn;
pub mod history;
pub mod jepsen;
pub mod mermaid;
mod plainly;
pub mod porcupine;
pub mod service_map;
pub mod shiviz;
pub mod trace;
pub mod walk;

/// Describes an event in one sentence, given the run immediately after that event.
pub type Tell = fn(&dyn Run, &Event) -> String;

/// Why an export failed.
#[derive(Debug, Error)]
pub enum ExportError {
    /// The file cannot be written to.
    #[error("it cannot be written: {0}")]
    Io(#[from] io::Error),
    /// The run cannot be replayed.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// Serialises a value of this crate to one line of JSON.
fn to_json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("every key is a string")
}
