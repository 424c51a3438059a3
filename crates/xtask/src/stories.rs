//! Launches the end-to-end tests in tests/e2e/.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::workspace::Workspace;
use crate::{browsers, shell};

/// Returns a command that runs the end-to-end tests in Chromium on the page in a folder, with extra features
/// of `netsplit-tests`. Any added arguments go to the test binary.
pub(crate) fn command(workspace: &Workspace, page: &Path, features: &[&str]) -> Result<Command> {
    let mut test = cargo_test(workspace, features)?;
    test.arg("--").env("NETSPLIT_DIST", page);
    test.env("CHROMEDRIVER", browsers::chromedriver(workspace)?);
    test.env_remove("GECKODRIVER").env_remove("WEBKITDRIVER");
    Ok(test)
}

/// Compiles the end-to-end tests, which needs no page.
pub(crate) fn compile(workspace: &Workspace) -> Result<()> {
    shell::run(cargo_test(workspace, &[])?.arg("--no-run"))
}

fn cargo_test(workspace: &Workspace, features: &[&str]) -> Result<Command> {
    // Omit `--package` so that the build artifacts of the native tests are reused.
    let mut test = shell::cargo(workspace, "test --test e2e")?;
    for feature in ["e2e"].iter().chain(features) {
        test.arg(format!("--features=netsplit-tests/{feature}"));
    }
    Ok(test)
}
