//! A sequence as a textbook's space-time diagram: lanes, and an arrow for each message. Time runs down, without a clock.
//!
//! | step | module |
//! |---|---|
//! | what there is to draw, without any lengths | [`story`] |
//! | from a run to that | `recording`, with `servers` for the boxes, `wording` for the labels and `lanes` for the order |
//! | a snapshot's cut, a lease's bar and discarded writes | `marks` |
//! | which messages are left out | `selection` |
//! | what a question may show of it | `question` |
//! | where it all is | [`layout`], with `rows` for the heights, `cuts` for the walls and `labels` for the words on arrows |
//! | the same for a transcript, which has no run | `figure`, with `events` for plain messages and `bars` for a history |
//! | rectangles that must not overlap | [`area`] |
//! | elements for the page and for files, styled by `diagram.css` | [`draw`] |
//!
//! Only the first steps know of a run, and none knows an algorithm.

pub mod area;
mod bars;
mod clocks;
mod cuts;
pub mod draw;
mod events;
mod figure;
mod labels;
mod lanes;
pub mod layout;
mod marks;
mod question;
mod recording;
mod rows;
mod selection;
mod servers;
pub mod story;
mod wording;

pub use figure::Figure;
pub use layout::Diagram;
pub use story::Story;
