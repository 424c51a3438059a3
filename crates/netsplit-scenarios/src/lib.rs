//! Experiments as data: what a run is made of, how it is written down and shared, and how it is opened.
//!
//! | concept | room |
//! |---|---|
//! | a scenario, a run, a wall's geometry | [`document`], [`run_record`], [`sketch`] |
//! | reading and writing documents | serde's derives, `written_form`, `defaults`, [`versions`], `validate`, [`limits`] |
//! | from a record to a live run | [`open`], [`registry`] |
//! | protocols that are a text: reading it, and trying another | [`code`] |
//! | text out of the bytes of any file | [`text`] |
//! | links | [`fragment`], `codec`, [`link`], [`fingerprint`] |
//! | links that came by mail, chat, form or web page | [`links_in_text`], `link_repair` |
//! | scenarios that come with the page | [`gallery`] |
//! | their topics in the order of a course | [`course`] |
//! | changing a record: its conditions, who takes part, regions of real clouds | `conditions`, `participants`, [`region_presets`] |
//! | what each protocol promises in which system model | [`promises`] |
//! | random faults as entries of the script | [`profile`] |
//! | what a run is expected to show | [`expectation`], [`expect`] |
//! | what its clients saw, to be judged | [`judge`] |
//! | lessons, their goals, and links as solutions | [`lesson`] |
//!
//! A link becomes a run, and a run a link:
//!
//! ```
//! use netsplit_scenarios::fragment::parse_fragment;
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
//! Together with the protocols this is the only crate that knows which protocols there are: everything
//! outside sees [`Run`](netsplit_sim::run::Run) and [`describe`](netsplit_sim::describe).
#![warn(missing_docs)]

pub mod alternatives;
pub mod code;
mod codec;
mod conditions;
pub mod course;
mod defaults;
pub mod document;
pub mod error;
pub mod expect;
pub mod expectation;
pub mod fingerprint;
pub mod fragment;
pub mod gallery;
pub mod judge;
pub mod lesson;
pub mod limits;
pub mod link;
mod link_repair;
pub mod links_in_text;
#[doc(hidden)]
pub mod needs;
pub mod open;
mod participants;
pub mod percent;
pub mod profile;
pub mod promises;
pub mod region_presets;
pub mod registry;
pub mod run_record;
pub mod search;
pub mod sketch;
pub mod text;
mod unknown_items;
mod validate;
pub mod versions;
mod written_form;
