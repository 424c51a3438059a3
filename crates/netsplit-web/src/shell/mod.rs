//! The root component, and what frames the stage and the panels.

pub mod app;
#[cfg(test)]
mod first_frame;
mod frame_buttons;
pub mod header;
#[cfg(test)]
mod link_table;
pub(crate) mod menu;
pub(crate) mod mount;
pub mod seed;
#[cfg(test)]
mod stage_boxes;
#[cfg(test)]
mod still_picture;
pub mod text_view;
pub(crate) mod tray;
