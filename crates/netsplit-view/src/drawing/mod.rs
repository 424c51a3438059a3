//! Drawing code shared by the page and exported images, expressed as elements with classes. The page turns
//! them into DOM nodes styled by its style sheet; an exported image inlines the values from the same style
//! sheet.
//!
//! Anything needed only for interaction or screen readers (hit areas, accessible names, focus) is added by the page.

pub mod chart;
pub mod client;
pub mod history;
pub mod layers;
pub mod link;
pub mod load;
mod log_table;
pub mod node;
pub mod plot;
pub mod region;
pub mod store;
mod value;
pub mod wall;
mod words;

pub use crate::svg::element;
pub use crate::svg::element::{Content, Element, tone_class};
