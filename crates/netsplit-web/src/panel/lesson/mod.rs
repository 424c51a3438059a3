//! A lesson beside the stage: its prose, predictions, goals, and the answer sheet.
//!
//! | concept | module |
//! |---|---|
//! | the answers as a file | [`sheet`] |
//! | editing its text | `editor`, `stored` |
//! | rendering | [`panel`], `prose`, `blocks` |
//!
//! The user's position in the lesson, their answers, and the lesson's effects on the run are in `model/teaching/`.

mod blocks;
pub(crate) mod editor;
pub(crate) mod figure;
pub mod panel;
mod prose;
pub mod sheet;
mod stored;
mod student;
