//! `cargo xtask pictures`: the screenshots, animation and tour of the docs, captured from the page by a script.
//!
//! The actions and views are defined in tests/e2e/tour/. Nothing is drawn by hand, so the same command
//! updates the images after the page changes.

use anyhow::Result;

use crate::bundle::{self, Build};
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{shell, stories};

/// The output folder, relative to the root.
const FOLDER: &str = "www/screenshots";

/// Captures the images from a release. With `built`, uses the page already in dist/.
pub(crate) fn take(workspace: &Workspace, built: bool) -> Result<()> {
    setup::ensure(workspace, &[Need::Browser, Need::NpmPackages], Report::MissingOnly)?;
    if !built {
        bundle::build(workspace, Build::Release)?;
    }
    let mut test = stories::command(workspace, &workspace.dist(), &["bench"])?;
    shell::run(test.args(["tour::", "--test-threads=1"]).env("NETSPLIT_PICTURES", workspace.path(FOLDER)))
}
