//! rustfmt and clippy.

use anyhow::Result;

use crate::rust::WASM_TARGET;
use crate::shell;
use crate::workspace::Workspace;

/// Stories, statistical tables and measurements are behind these features of the package `netsplit-tests`.
pub(super) const HIDDEN_TESTS: &str =
    "--features netsplit-tests/bench,netsplit-tests/e2e,netsplit-tests/long";

pub(super) fn format(workspace: &Workspace) -> Result<()> {
    shell::run(&mut shell::cargo(workspace, "fmt --all --check")?)
}

/// The page holds code that only its wasm build sees, so it is linted twice.
pub(super) fn clippy(workspace: &Workspace) -> Result<()> {
    clippy_of(workspace, HIDDEN_TESTS)?;
    clippy_of(workspace, "--package xtask")?;
    clippy_of(workspace, &format!("--package netsplit-web --target {WASM_TARGET} --features split"))
}

/// Lints the code and the tests that these arguments of Cargo select.
pub(super) fn clippy_of(workspace: &Workspace, selection: &str) -> Result<()> {
    shell::run(&mut shell::cargo(workspace, &format!("clippy {selection} --all-targets -- -D warnings"))?)
}
