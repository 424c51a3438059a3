//! rustfmt and clippy.

use anyhow::Result;

use crate::rust::WASM_TARGET;
use crate::shell;
use crate::workspace::Workspace;

/// End-to-end tests, statistical tables and benchmarks are behind these features of `netsplit-tests`.
pub(super) const HIDDEN_TESTS: &str =
    "--features netsplit-tests/bench,netsplit-tests/e2e,netsplit-tests/long";

pub(super) fn format(workspace: &Workspace) -> Result<()> {
    shell::run(&mut shell::cargo(workspace, "fmt --all --check")?)
}

/// Only `netsplit-parts` has code of its own for a split page. The long tier also lints the page and the engine for
/// wasm, where pointers are smaller. That checks all their dependencies a second time.
pub(super) fn clippy(workspace: &Workspace, is_long: bool) -> Result<()> {
    clippy_of(workspace, &format!("--workspace {HIDDEN_TESTS}"))?;
    let page =
        if is_long { "--package netsplit-web --package netsplit-engine --bins --test browser" } else { "" };
    let split = format!("--package netsplit-parts --lib --target {WASM_TARGET} --features split");
    shell::run(&mut shell::cargo(workspace, &format!("clippy {split} {page} --no-deps -- -D warnings"))?)
}

/// Lints the code and tests selected by these Cargo arguments.
pub(super) fn clippy_of(workspace: &Workspace, selection: &str) -> Result<()> {
    shell::run(&mut shell::cargo(workspace, &format!("clippy {selection} --all-targets -- -D warnings"))?)
}
