//! Protocols as a page of text. A script is a few functions in [Rhai](https://rhai.rs): what a server does when it starts,
//! when a message arrives and when a timer ends.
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
//! | concept | room |
//! |---|---|
//! | a text that was understood, and running its handlers | [`script`] |
//! | what a text names: messages, timers, roles, sentences, properties | [`names`] |
//! | the functions and variables a script has | [`functions`] |
//! | what a server knows and a message carries | [`data`] |
//! | what a handler is told, and what it wants done | [`turn`] |
//! | what must always or never be, or must be again and again | [`property`] |
//! | which lines an event runs | [`lines`] |
//! | what is wrong with a text, and where | [`mistake`] |
//! | what it says while it cannot run | [`text`] |
//! | protocols that every course has | [`classics`] |
//!
//! Nothing here knows how time passes or what the network does: a handler gets plain data and gives plain data back, so the
//! same text does the same on every machine.
#![warn(missing_docs)]

pub mod classics;
pub mod data;
mod equality;
pub mod functions;
pub mod lines;
pub mod mistake;
pub mod names;
pub mod property;
pub mod script;
pub mod text;
pub mod turn;

pub use data::Data;
pub use mistake::Mistake;
pub use names::Names;
pub use script::Script;
pub use turn::{Effect, Turn};
