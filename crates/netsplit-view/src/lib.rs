//! View models of a run at a cursor: pure functions from a [`Run`](netsplit_sim::run::Run) and the page's
//! presentation state (positions, wall sketches, box size) to plain, comparable values.
//!
//! Each module uses only those above it in this table.
//!
//! | module | what it holds |
//! |---|---|
//! | [`mod@format`] | numbers, times and lists as text |
//! | `finding` | the one type of verdict, which [`summary`] exports |
//! | [`tokens`] | font sizes and lengths from the style sheets |
//! | [`geometry`] | points, polylines and sides |
//! | [`svg`] | elements, paths, colours and text widths |
//! | [`stage`] | where nodes, links, walls and messages are, what they show, and what they are called |
//! | [`text`] | events, interventions and conditions in words |
//! | [`causality`] | causal cones, and where two runs diverge |
//! | [`tape`] | a stretch of a run as a plain value, from which pictures and explanations are made |
//! | [`timeline`] | marks, and faults as bands |
//! | [`history`] | the client history as intervals |
//! | [`summary`] | whether a run is right, whether it serves, and what was not checked |
//! | [`metrics`] | charts, distributions, sweeps and answers |
//! | [`drawing`] | the shapes that the page and exported images share |
//! | [`spacetime`] | the space-time diagram |
//! | [`diagram`] | the diagram of textbooks, with an arrow for each message |
//! | [`sequence`] | the diagram of a sequence, and what goes wrong in its run |
//! | [`explanation`] | why something has happened, as sentences beside a diagram |
//! | [`panels`] | the inspector, menus, logs, stores, traces, "Why?" and the text alternative |
//! | [`picture`] | standalone SVG export |
//! | [`figure`] | the small figure that a reader plays, and its moving picture |
//!
//! Stage coordinates are per-mille of the stage box on both axes, so a wall means the same on a phone and on
//! a projector: stretching never changes which side of a line a point is on. This crate does not depend on a
//! browser and names no protocol.
#![warn(missing_docs)]

pub mod causality;
pub mod diagram;
pub mod drawing;
pub mod explanation;
pub mod figure;
mod finding;
pub mod format;
pub mod geometry;
pub mod history;
pub mod metrics;
pub mod panels;
pub mod picture;
pub mod sequence;
pub mod spacetime;
pub mod stage;
pub mod summary;
pub mod svg;
pub mod tape;
pub mod text;
pub mod timeline;
pub mod tokens;
