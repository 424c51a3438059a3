//! Features of a run that span several crates.

mod fault_rules;
mod released_types;
mod script_display;
mod summaries;
mod travel;
