//! Layout, accessibility and languages.

mod access;
mod layout;
pub(crate) mod look;
mod survey;
mod translation;
mod views;
mod words;
