//! `cargo xtask figures`: measures the page's load time on a desktop and on a phone with a slow connection.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::{NEEDS, Rows, in_browser, tell};
use crate::bundle::{self, Build};
use crate::release_tools::ReleaseTools;
use crate::setup::{self, Report};
use crate::workspace::Workspace;
use crate::{first_load, one_file, size};

const RESULT: &str = "target/figures.json";
/// The page as a good host stores it, with precompressed copies of each file.
const PAGE: &str = "target/figures/page";

/// Measures a release, prints the table and writes the file. With `built`, uses the page already in dist/.
pub(crate) fn run(workspace: &Workspace, built: bool) -> Result<()> {
    setup::ensure(workspace, &NEEDS, Report::MissingOnly)?;
    if !built {
        bundle::build(workspace, Build::Release)?;
    }
    let rows = Rows::begin(workspace)?;
    in_browser(workspace, &rows, &compressed(workspace)?, &["figures::"], "page")?;
    tell(workspace, "cargo xtask figures", RESULT, &rows)
}

fn compressed(workspace: &Workspace) -> Result<PathBuf> {
    let tools = ReleaseTools::build(workspace)?;
    let folder = workspace.path(PAGE);
    // Remove files left by an earlier build.
    let _emptied = fs::remove_dir_all(&folder);
    for (name, bytes) in first_load::read_page(&workspace.dist())? {
        write(&folder.join(&name), &bytes)?;
        // Visitors do not download the single-file page.
        if name != one_file::NAME {
            write(&folder.join(format!("{name}.br")), &tools.brotli(&folder.join(&name))?)?;
            write(&folder.join(format!("{name}.gz")), &size::gzip(&bytes)?)?;
        }
    }
    Ok(folder)
}

fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    let written = fs::create_dir_all(path.parent().unwrap_or(path)).and_then(|()| fs::write(path, bytes));
    written.with_context(|| format!("could not write {}", path.display()))
}
