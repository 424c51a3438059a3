//! The integration tests of documents, links and the gallery, as one program.

mod alternatives;
mod common;
mod documents;
mod expectations;
mod fuzz;
mod gallery;
mod judge;
mod lesson_format;
mod link_repair;
mod links;
mod muted;
mod profile;
mod scripts;
