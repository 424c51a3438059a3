//! End-to-end tests of the page in a browser, driven by real pointer and key input.
//!
//! `cargo xtask test --only e2e` builds the page and runs all of them; `cargo xtask quick --story NAME` runs
//! a subset. To run them manually, run `npm ci`, set `NETSPLIT_DIST` to the folder of the built page, and set
//! `CHROMEDRIVER` (or `GECKODRIVER` or `WEBKITDRIVER` for the few that run in Firefox and WebKit).

mod harness;

mod access;
mod bad_links;
#[cfg(feature = "bench")]
mod bench;
mod both_runs;
mod cap_lab;
mod charts;
mod code;
mod command_line;
#[cfg(feature = "long")]
mod courses;
mod embed;
mod exercise;
mod failure;
#[cfg(feature = "bench")]
mod figures;
mod find;
mod flowchart;
mod frames;
mod gallery;
mod import;
mod labs;
mod lesson;
mod lesson_instructions;
mod log_table;
mod look;
mod map_editor;
mod metrics;
mod offline;
mod opening;
mod partition;
mod parts;
mod pictures;
mod rest;
mod service_map;
mod spacetime;
mod sweeps;
mod system;
mod time;
mod time_and_peers;
mod time_machine;
#[cfg(feature = "bench")]
mod tour;
mod translation;
mod undo;
mod words;
mod workers;
