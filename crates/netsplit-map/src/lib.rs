//! A service map as data: named parts and the calls between them. `netsplit-protocols` runs it.
//!
//! The JSON form of a map is stable; these Rust types are not.
//!
//! | topic | file |
//! |---|---|
//! | the map, and which servers its parts run on | `map.rs` |
//! | parts and calls, with their defaults | `kind.rs`, `part.rs`, `call.rs` |
//! | where requests and events go | `routes.rs`, `trail.rs` |
//! | the JSON form | `json.rs` |
//! | why a map cannot run | `check.rs`, `attempts.rs` |
//! | why redundancy does not help, and which numbers nobody gave | `critique.rs` |
//! | copies of a part, and settings that may remove a single point of failure | `redundancy.rs`, `remedy.rs` |
//! | edits, and the settings of well-known libraries | `edit.rs`, `presets.rs` |
//! | labels of settings, forms and the JSON Schema | `settings.rs` |
//! | to and from Mermaid flowcharts | `mermaid/` |
#![warn(missing_docs)]

mod attempts;
mod call;
mod check;
mod comma;
mod critique;
mod edit;
mod json;
mod kind;
mod map;
pub mod mermaid;
mod part;
mod presets;
mod redundancy;
mod remedy;
mod routes;
mod settings;
mod summary;
mod trail;

pub use call::{Breaker, Budget, Call, Choice, Jitter, Requests};
pub use check::Problem;
pub use comma::has_thousands_comma;
pub use critique::Weakness;
pub use kind::Kind;
pub use map::{MOST_CHANGES, MOST_CLIENTS, MOST_SERVERS, Map};
pub use part::{Autoscale, Discipline, Order, Part, Replication, Sharding, Slow, Spread, Strategy};
pub use presets::Preset;
pub use routes::Routes;
pub use settings::form::{Field, Input};
pub use trail::Trail;
