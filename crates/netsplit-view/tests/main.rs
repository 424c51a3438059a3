//! The integration tests of the pictures, as one program. `cargo xtask accept` rewrites their snapshots.

mod history;
mod pictures;
mod spacetime;
mod standalone;
