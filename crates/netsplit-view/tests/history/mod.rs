//! View models of client histories, built from plain values.

mod claims;
mod common;
mod picture;
mod states;
