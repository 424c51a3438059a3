//! Protocols as one-page scripts. A script is a few functions in [Rhai](https://rhai.rs) that define what a
//! server does when it starts, when a message arrives and when a timer fires.
//!
//! ```
//! use netsplit_script::Script;
//!
//! // Lamport's clock (1978).
//! let script = Script::new(
//!     r#"
//!         fn start()           { this.clock = 0; every(400, "work"); }
//!         fn on_work()         { this.clock += 1; send(any(others), "note", #{ clock: this.clock }); }
//!         fn on_note(from, m)  { this.clock = max(this.clock, m.clock) + 1; }
//!     "#,
//! )
//! .expect("nothing is wrong with it");
//! assert_eq!((script.names().messages.len(), script.names().timers.len()), (1, 1));
//! ```
//!
//! | concept | module |
//! |---|---|
//! | compiling a script and running its handlers | [`script`] |
//! | a script's names: messages, timers, roles, sentences, properties | [`names`] |
//! | the functions and variables available to scripts | [`functions`] |
//! | the values in server state and messages | [`data`] |
//! | a handler's context and effects | [`turn`] |
//! | properties that must hold always, never or repeatedly | [`property`] |
//! | the lines that an event executes | [`lines`] |
//! | errors in a script, with their location | [`mistake`], `hints.rs` |
//! | what each function can reach, change and read | `calls.rs`, `reads.rs`, `draws.rs` |
//! | what is kept between calls, for speed | `interpreter.rs`, `node_list.rs`, `working_copy.rs`, `script/memo.rs` |
//! | what a script asks the stage to show | `show.rs` |
//! | the lines that a script adds to sequences | `own_lines.rs`, `script/acting.rs` |
//! | warnings | `lint.rs` |
//! | the work limit, and how all work is counted | `meter.rs`, `instrument.rs`, `library/`, `work.rs` |
//! | read-only fields and types, which the checks of an exercise declare | `contract.rs` |
//! | information available even if the script cannot run | [`text`] |
//! | textbook protocols | [`classics`] |
//!
//! This crate knows nothing about time or the network. A handler takes plain data and returns plain data, so
//! a script behaves the same on every machine.
#![warn(missing_docs)]

mod calls;
pub mod classics;
mod contract;
pub mod data;
mod draws;
pub mod functions;
mod hints;
mod instrument;
mod interpreter;
mod library;
pub mod lines;
mod lint;
mod meter;
pub mod mistake;
pub mod names;
mod node_list;
pub mod own_lines;
pub mod property;
mod reads;
pub mod script;
pub mod show;
mod syntax;
pub mod text;
pub mod turn;
pub mod work;
mod working_copy;

pub use data::Data;
pub use mistake::ScriptError;
pub use names::Names;
pub use script::Script;
pub use turn::{Effect, Turn};
