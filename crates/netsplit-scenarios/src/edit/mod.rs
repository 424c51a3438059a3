//! Changes to a record that keep the rest of it consistent.

pub mod alternatives;
pub mod code;
mod conditions;
mod load;
#[doc(hidden)]
pub mod load_setup;
#[doc(hidden)]
pub mod own_script;
mod participants;
pub mod region_presets;
mod request_time;
#[doc(hidden)]
pub mod rules;
#[doc(hidden)]
pub mod service_map;
