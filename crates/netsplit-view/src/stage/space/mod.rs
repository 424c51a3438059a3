//! The stage's box, and where nodes, regions and words stand in it.

pub mod board;
pub mod layout;
pub mod overlap;
pub(super) mod placing;
pub mod regions;
pub mod scene;
