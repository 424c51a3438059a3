//! What happens to the page once all its files are there: less weight, sentences of other languages, an editor, a security
//! policy, the same page once more as one file, and what keeps it offline.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::bundle::Build;
use crate::csp::{self, Place};
use crate::one_file::{self, Whole};
use crate::workspace::Workspace;
use crate::{editor, offline, release, tables};

/// Makes a page of the files in this folder.
pub(crate) fn page(workspace: &Workspace, staging: &Path, build: Build) -> Result<()> {
    let page = staging.join("index.html");
    let html = read(&page)?;
    let html = tables::write(workspace, staging, &html)?;
    write(&page, &editor::write(workspace, staging, &html)?)?;
    let whole = match build {
        Build::Development => Whole::read(staging)?,
        Build::Release | Build::ReleaseInOnePiece => release::lighten(workspace, staging, build)?,
    };
    let html = csp::with_policy(&csp::without_comments(&read(&page)?), Place::Folder)?;
    write(&page, &html)?;
    one_file::write(workspace, staging, &whole)?;
    offline::write(workspace, staging, csp::is_in_development(&html))
}

fn read(page: &Path) -> Result<String> {
    fs::read_to_string(page).with_context(|| format!("could not read {}", page.display()))
}

fn write(page: &Path, html: &str) -> Result<()> {
    fs::write(page, html).with_context(|| format!("could not write {}", page.display()))
}
