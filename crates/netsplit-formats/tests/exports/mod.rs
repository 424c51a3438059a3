//! Exports follow the rules of the tools that read them.

mod common;
mod mermaid;
mod schema;
mod shiviz;
mod trace;
