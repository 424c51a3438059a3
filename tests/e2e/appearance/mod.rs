//! Layout, accessibility and languages.

mod access;
pub(crate) mod look;
mod translation;
mod words;
