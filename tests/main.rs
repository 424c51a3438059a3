//! The native cross-crate tests, as one binary.

mod arrows;
mod builds;
mod claims;
mod docs;
mod gallery;
mod golden;
mod outsider;
mod released;
mod runs;
mod search;
mod sentences;
mod sequences;
mod teaching;
mod theory;
