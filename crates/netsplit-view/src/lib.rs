//! View models of a run at a cursor: pure functions from a [`Run`](netsplit_sim::run::Run) and the page's
//! presentation state (positions, wall sketches, box size) to plain, comparable values.
//!
//! | concept | module |
//! |---|---|
//! | points, polylines, sides | [`geometry`] |
//! | node positions | [`layout`] |
//! | a run with a graph as cards and arrows, and the names of its nodes | `graph` |
//! | the names, ring or tree, arrows, labels and figure that a protocol asks for | `display` |
//! | what a drawn wall cuts, where, and how it is moved | [`wall`], [`groups`] |
//! | nodes, clients, links, walls on the stage | [`scene`], [`stage`], [`node_picture`], [`link_picture`], [`wall_picture`], `wall_form`, `placing` |
//! | pixels of the stage, outlines, lines | [`board`], [`mod@outline`], [`path_data`], [`wall_lines`] |
//! | messages on the canvas, and dragging them along their path | [`flights`], [`retiming`] |
//! | descriptions of events and interventions | [`sentence`], [`intervention_text`], [`script`], [`mod@format`] |
//! | claims and the outcome of a run | [`verdict`], [`mod@fitting`], [`outcome`] |
//! | a failing run in a few sentences | [`mod@story`] |
//! | hints for newcomers | [`mod@first_look`] |
//! | the source that a summary cites | `source_link` |
//! | drawer and side panel | [`log_table`], [`log_markers`], [`store_table`], [`mod@ring`], [`timeline`], [`inspector`], [`menu`] |
//! | why an event did or did not happen | [`mod@why`] |
//! | the space-time diagram and causality | [`spacetime`], [`cone`] |
//! | where two runs diverge | [`divergence`] |
//! | the client history, as intervals | [`mod@history`] |
//! | traces of requests, and a server's recent load | `trace` |
//! | latency, availability, staleness, cost | [`metrics`] |
//! | latency summaries by operation, client, region and fault | [`answers`] |
//! | regions on the stage, and descriptions of conditions | [`regions`], [`condition_text`] |
//! | setting up a load and fault rules; clients drawn as a group | `load_setup`, `fault_rules`, `client_group` |
//! | elements shared by the page and exported images | [`drawing`] |
//! | standalone SVG export | [`picture`] |
//! | the text alternative for screen readers | [`describe_state`] |
//!
//! Stage coordinates are per-mille of the stage box on both axes, so a wall means the same on a phone and on
//! a projector: stretching never changes which side of a line a point is on. This crate does not depend on a
//! browser and names no protocol.
#![warn(missing_docs)]

pub mod answers;
pub mod board;
mod client_group;
pub mod condition_text;
pub mod cone;
pub mod describe_state;
#[doc(hidden)]
pub mod display;
pub mod divergence;
pub mod drawing;
mod events_by_time;
#[doc(hidden)]
pub mod fault_rules;
pub mod first_look;
pub mod fitting;
pub mod flights;
pub mod format;
pub mod geometry;
#[doc(hidden)]
pub mod graph;
pub mod groups;
pub mod history;
pub mod inspector;
pub mod intervention_text;
pub mod layout;
pub mod link_picture;
pub mod log_markers;
pub mod log_table;
pub mod menu;
pub mod metrics;
mod model_conflicts;
pub mod no_effect;
pub mod node_picture;
pub mod outcome;
pub mod outline;
pub mod path_data;
pub mod picture;
mod placing;
pub mod regions;
pub mod retiming;
pub mod ring;
pub mod scene;
pub mod script;
pub mod sentence;
#[doc(hidden)]
pub mod source_link;
pub mod spacetime;
pub mod stage;
pub mod store_table;
pub mod story;
pub mod timeline;
#[doc(hidden)]
pub mod trace;
pub mod verdict;
pub mod wall;
#[doc(hidden)]
pub mod wall_form;
pub mod wall_lines;
pub mod wall_picture;
pub mod why;
pub mod words_place;

/// The old name of [`intervention_text`].
#[deprecated(note = "renamed to `intervention_text`")]
pub mod doing {
    pub use super::intervention_text::*;
}
