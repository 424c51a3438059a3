//! Experiments as data: what a run consists of, and how it is serialized, shared and opened.
//!
//! | concept | module |
//! |---|---|
//! | scenarios, run records and wall geometry | [`document`], [`run_record`], [`sketch`] |
//! | reading and writing documents | serde's derives, `written_form`, `defaults`, [`versions`], `validate`, [`limits`] |
//! | starting a live run from a record | [`open`], [`registry`] |
//! | scripted protocols: reading the source code, and trying other code | [`code`], `own_script` |
//! | decoding the bytes of any file as text | [`text`] |
//! | links | [`fragment`], `codec`, [`link`], [`fingerprint`] |
//! | links that passed through email, chat, a form or a web page | [`links_in_text`], `link_repair` |
//! | scenarios bundled with the page | [`gallery`] |
//! | their topics in course order | [`course`] |
//! | a course, week by week | `course_plan` |
//! | editing a record: conditions, participants, regions of real clouds | `conditions`, `participants`, [`region_presets`] |
//! | load and fault rules in a scenario | `extension` |
//! | service maps in a scenario | `service_map` |
//! | latency, goodput, outage and recovery | [`measure`] |
//! | each protocol's guarantees, by system model | [`promises`] |
//! | the faults that a protocol or script tolerates | [`tolerance`] |
//! | labels of parameters and flaws in forms | `labels` |
//! | random faults as entries of the fault schedule | [`profile`] |
//! | a crash that interrupts a broadcast | `crash_while_sending` |
//! | a fault together with its end | `whole_faults` |
//! | expectations about a run | [`expectation`], [`expect`] |
//! | the client history, for the checkers | [`judge`] |
//! | lessons, their goals, and links as solutions | [`lesson`] |
//! | programming exercises | [`exercise`] |
//!
//! From a link to a run and back:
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
//! Apart from the protocols themselves, only this crate knows which protocols exist. All other code sees just
//! [`Run`](netsplit_sim::run::Run) and [`describe`](netsplit_sim::describe).
#![warn(missing_docs)]

pub mod alternatives;
pub mod code;
mod codec;
mod conditions;
pub mod course;
#[doc(hidden)]
pub mod course_plan;
#[doc(hidden)]
pub mod crash_while_sending;
mod defaults;
pub mod document;
pub mod error;
pub mod exercise;
pub mod expect;
pub mod expectation;
mod extension;
pub mod fingerprint;
pub mod fragment;
pub mod gallery;
pub mod judge;
#[doc(hidden)]
pub mod labels;
pub mod lesson;
mod lesson_place;
pub mod limits;
pub mod link;
mod link_repair;
pub mod links_in_text;
mod load;
#[doc(hidden)]
pub mod load_setup;
pub mod measure;
#[doc(hidden)]
pub mod needs;
pub mod open;
#[doc(hidden)]
pub mod own_script;
mod participants;
pub mod percent;
pub mod profile;
pub mod promises;
pub mod region_presets;
pub mod registry;
mod request_time;
#[doc(hidden)]
pub mod rules;
pub mod run_record;
pub mod search;
#[doc(hidden)]
pub mod service_map;
pub mod sketch;
pub mod text;
pub mod tolerance;
mod unknown_items;
mod validate;
pub mod versions;
#[doc(hidden)]
pub mod whole_faults;
mod written_form;
