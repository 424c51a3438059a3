//! The tests that need no browser.

use anyhow::Result;

use super::Suite;
use super::counts::{self, Counts};
use crate::{release_tools, shell};

/// The packages that are built alone.
pub(super) const TOOLS: [&str; 2] = ["xtask", release_tools::PACKAGE];

/// Tests the workspace's default members, then each tool. If tested together, the tools' dependencies
/// would get their features too and be built a second time.
pub(super) fn all(suite: Suite<'_>) -> Result<Counts> {
    let mut counts = tests_of(suite, "")?;
    for tool in TOOLS {
        counts += tests_of(suite, &format!("--package {tool}"))?;
    }
    Ok(counts)
}

/// Runs the unit and integration tests of the packages selected by these Cargo arguments. nextest keeps all
/// cores busy across test binaries. The long tier does not use it, to verify that plain `cargo test` works.
pub(super) fn tests_of(suite: Suite<'_>, selection: &str) -> Result<Counts> {
    let has_nextest = shell::probe(&mut shell::cargo(suite.workspace, "nextest --version")?).is_some();
    let runner = if has_nextest && !suite.is_long { "nextest run" } else { "test" };
    counts::run(&mut suite.cargo(&format!("{runner} {selection} --tests"))?)
}

/// Runs the examples. The long tier also builds the API documentation, where a broken link is an error.
pub(super) fn documentation(suite: Suite<'_>) -> Result<Counts> {
    if suite.is_long {
        shell::run(suite.cargo("doc --workspace --no-deps")?.env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    counts::run(&mut suite.cargo("test --doc")?)
}

pub(super) fn tables(suite: Suite<'_>) -> Result<Counts> {
    counts::run(&mut suite.cargo("test --features netsplit-tests/long --test tables")?)
}
