//! Experiments as data: what a run consists of, and how it is serialized, shared and opened.
//!
//! Each module uses only those above it in this table.
//!
//! | module | what it holds |
//! |---|---|
//! | `pausing` | long work that lets the page draw in between |
//! | [`subject`] | what an explanation is about |
//! | [`document`] | scenarios and run records, their JSON form and their limits |
//! | [`registry`] | the protocols, and what each claims and tolerates |
//! | [`assessment`] | findings about a run, without words: its consistency, its lost writes and its stale reads |
//! | [`open`] | validating a record, and starting its run |
//! | [`faults`] | random faults, a crash during a broadcast, and a fault together with its end |
//! | [`causes`] | the faults that a failure needs, found by replays |
//! | [`measure`] | latency, goodput, outage and recovery, of one run and over seeds |
//! | [`expect`] | checking a run against its expectations |
//! | [`gallery`] | the bundled scenarios, their course order, and the search among them |
//! | `encoding` | text as people save it, and as a link packs it |
//! | `warnings` | what is doubtful in a file or in settings |
//! | `stepping` | driving a run by interventions alone |
//! | `sequence` | lines that say what happens, played by the real protocol |
//! | [`link`] | a run as a URL fragment |
//! | [`edit`] | changes to a record: participants, conditions, load, code and service maps |
//! | [`exercise`] | programming exercises |
//! | [`lesson`] | lessons, their goals, and links as solutions |
//! | [`input`] | links inside other text, and the code that a link needs |
//!
//! From a link to a run and back:
//!
//! ```
//! use netsplit_scenarios::link::fragment::parse_fragment;
//! use netsplit_scenarios::link::{Position, load, share};
//! use netsplit_scenarios::open::open;
//!
//! let fragment = parse_fragment("#scenario=raft/minority-leader@1&seed=7")?;
//! let opened = load(&fragment)?;
//! let mut run = open(&opened.record)?;
//! run.seek(run.until())?;
//! assert!(run.violations().is_empty());
//! let link = share(&opened.record, &Position::default(), &fragment.unknown).to_string();
//! assert_eq!(link, "#scenario=raft/minority-leader@1&seed=7");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Apart from the protocols themselves, only this crate knows which protocols exist. All other code sees just
//! [`Run`](netsplit_sim::run::Run) and [`describe`](netsplit_sim::describe).
#![warn(missing_docs)]

pub mod assessment;
pub mod causes;
pub mod document;
pub mod edit;
mod encoding;
pub mod exercise;
pub mod expect;
pub mod faults;
pub mod gallery;
pub mod input;
pub mod lesson;
pub mod link;
pub mod measure;
pub mod open;
pub mod pausing;
pub mod registry;
pub mod sequence;
pub mod stepping;
pub mod subject;
pub mod warnings;

// `tests/outsider.rs`, the manual's example of a protocol, imports these two from here.
pub use document::run_record;
pub use link::fragment;
