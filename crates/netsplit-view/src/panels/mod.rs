//! The contents of the panels and menus.

pub mod describe_state;
pub mod inspector;
pub mod log_markers;
pub mod log_table;
pub mod menu;
pub mod no_effect;
pub mod ring;
pub mod store_table;
pub mod trace;
pub mod why;
