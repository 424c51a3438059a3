//! A textbook's space-time diagram: lanes, and an arrow for each message. Time runs down, without a clock. A
//! [sequence](crate::sequence) and an [explanation](crate::explanation) each make a [`Story`] for it.
//!
//! | step | module |
//! |---|---|
//! | what there is to draw, without any lengths | [`story`] |
//! | reading that from a run | `servers` for the boxes, `wording` and `answers` for the labels, `lanes` for the order |
//! | a snapshot's cut, a lease's bar, discarded writes and timestamps | `marks`, `clocks` |
//! | where it all is | [`layout`], with `rows` for the heights, `cuts` for the walls, `snapshot` for a snapshot's cut and `labels` for the words on arrows |
//! | breaking words into lines between two lanes | `fitted` |
//! | rectangles that must not overlap | [`rect`] |
//! | elements for the page and for files, styled by `diagram.css` | [`draw`] |
//!
//! Only the second and third steps know of a run, and none knows an algorithm.

pub(crate) mod answers;
mod clocks;
pub(crate) mod cuts;
pub mod draw;
pub(crate) mod fitted;
pub(crate) mod labels;
pub(crate) mod lanes;
pub mod layout;
mod marks;
pub mod rect;
mod rows;
pub(crate) mod servers;
mod snapshot;
pub mod story;
pub(crate) mod wording;

pub use layout::Diagram;
pub use story::Story;
