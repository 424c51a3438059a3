//! Walls: their lines, the links that they cut, and the words on their sides.

pub(super) mod band;
pub mod groups;
pub mod sides;
pub mod wall;
pub mod wall_form;
pub mod wall_lines;
pub mod wall_picture;
pub mod words_place;
