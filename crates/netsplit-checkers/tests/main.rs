//! The integration tests of the checkers, as one program.

mod linear;
mod measures;
mod regular;
mod weaker;
mod words;
