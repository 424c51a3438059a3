//! Intentionally empty.
//!
//! Cargo builds a dependency with the features that the selected packages request. `cargo test --package
//! netsplit-view` therefore rebuilds serde, and everything that depends on it, instead of reusing what `cargo
//! test` built. Selecting this package as well enables the features of the whole workspace, and since it has
//! no tests, nothing extra is built. `cargo xtask quick` selects it. Cargo's `feature-unification =
//! "workspace"` will replace it once that is stable.
