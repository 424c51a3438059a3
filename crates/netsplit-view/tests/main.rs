//! The integration tests of the view models, as one binary. `cargo xtask accept` rewrites their snapshots.

mod any_run;
mod history;
mod metrics;
mod pictures;
mod spacetime;
mod standalone;
