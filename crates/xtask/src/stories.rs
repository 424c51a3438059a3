//! How the end-to-end tests of tests/e2e/ are started.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::workspace::Workspace;
use crate::{browsers, shell};

/// Runs the stories in Chromium on the page in a folder, with further features of the package `netsplit-tests`.
/// Arguments that are added go to the test program.
pub(crate) fn command(workspace: &Workspace, page: &Path, features: &[&str]) -> Result<Command> {
    // Without `--package`, so that they share what the native tests have built.
    let mut test = shell::cargo(workspace, "test --test e2e")?;
    for feature in ["e2e"].iter().chain(features) {
        test.arg(format!("--features=netsplit-tests/{feature}"));
    }
    test.arg("--").env("NETSPLIT_DIST", page);
    test.env("CHROMEDRIVER", browsers::chromedriver(workspace)?).env_remove("GECKODRIVER");
    Ok(test)
}
