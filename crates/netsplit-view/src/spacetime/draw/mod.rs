//! Draws the diagram with any [pen](pen::Pen), so that the page and a standalone image show the same lines.
//!
//! | concept | module |
//! |---|---|
//! | the drawing interface | [`pen`] |
//! | the position of the diagram, and label placement | [`place`], [`labels`] |
//! | the layers, from back to front | [`bands`], [`axis`], [`lanes`], [`arrows`], [`events`] |

pub mod arrows;
pub mod axis;
pub mod bands;
pub mod events;
pub mod labels;
pub mod lanes;
pub mod pen;
pub mod place;
