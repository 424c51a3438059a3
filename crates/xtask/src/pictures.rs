//! `cargo xtask pictures`: the README's picture and tour, taken from the page by a script.
//!
//! What is done and shown stands in tests/e2e/tour/. Nothing is drawn by hand, so after a change of the page the same
//! command brings its pictures up to date.

use anyhow::Result;

use crate::bundle::{self, Build};
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{shell, stories};

/// Where they go, relative to the root.
const FOLDER: &str = "www/screenshots";

/// Takes them from a release. `built` takes the page that is in dist/ already.
pub(crate) fn take(workspace: &Workspace, built: bool) -> Result<()> {
    setup::ensure(workspace, &[Need::Browser, Need::NpmPackages], Report::MissingOnly)?;
    if !built {
        bundle::build(workspace, Build::Release)?;
    }
    let mut test = stories::command(workspace, &workspace.dist(), &["bench"])?;
    shell::run(test.args(["tour::", "--test-threads=1"]).env("NETSPLIT_PICTURES", workspace.path(FOLDER)))
}
