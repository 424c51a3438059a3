//! Changes to a record that keep the rest of it consistent.

pub mod alternatives;
pub mod code;
mod conditions;
mod load;
pub mod load_setup;
pub mod own_script;
mod participants;
pub mod region_presets;
mod request_time;
pub mod rules;
pub mod service_map;
