//! From what a class hands in to its marks. The page and the command line both use this crate, so they agree.
//!
//! | concept | module |
//! |---|---|
//! | reading exports, lists and answer sheets | [`handed_in`] |
//! | the students of several files, and what they worked on | [`class`] |
//! | matching them with the platform's list | [`class_list`] |
//! | work that students have in common | [`identical`] |
//! | the version of a lesson that they worked on | [`version`] |
//! | the marks for a lesson | [`marks`], [`predictions`] |
//! | the grade for an exercise | [`attempts`] |
//! | one student's points | [`total`] |
//! | written answers, by question | [`answers`] |
//! | files for a gradebook | [`gradebook`], [`user_key`], [`row`] |
//!
//! Whatever replays a run is `async`, in the sense of `netsplit_scenarios::pausing`.
#![warn(missing_docs)]

pub mod answers;
pub mod attempts;
pub mod class;
pub mod class_list;
pub mod gradebook;
pub mod handed_in;
pub mod identical;
mod list_columns;
pub mod marks;
pub mod predictions;
pub mod row;
pub mod total;
pub mod user_key;
pub mod version;
