//! What every drawing is made of: elements, paths, outlines, colours and text widths.

pub mod element;
pub mod ink;
pub mod measure;
pub mod outline;
pub mod path_data;
