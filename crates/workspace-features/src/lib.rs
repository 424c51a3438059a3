//! Empty on purpose.
//!
//! Cargo gives a dependency the features that the selected packages ask for. `cargo test --package netsplit-view`
//! therefore builds serde, and everything above it, a second time beside what `cargo test` has built. With this package
//! selected as well the features are those of the whole workspace, and since it has no tests, nothing more is built.
//! `cargo xtask quick` selects it. Cargo's `feature-unification = "workspace"` will replace it once that is stable.
