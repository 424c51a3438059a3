//! The editor for protocol scripts: a JavaScript file that the browser fetches when a script is first shown.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use crate::first_load::LATE_MARK;
use crate::html;
use crate::workspace::Workspace;

/// Generated from www/editor/source.js by `npm run editor`, so that a build does not need npm.
const SCRIPT: &str = "www/editor/editor.js";

pub(crate) fn script(workspace: &Workspace) -> Result<String> {
    fs::read_to_string(workspace.path(SCRIPT)).with_context(|| format!("could not read {SCRIPT}"))
}

/// Writes the editor next to the page, and returns the page with a reference to it: `<meta name="editor"
/// content="editor-<hash>_late.js">`.
pub(crate) fn write(workspace: &Workspace, staging: &Path, html: &str) -> Result<String> {
    let script = script(workspace)?;
    let name = format!("editor-{}{LATE_MARK}js", &HEXLOWER.encode(&Sha256::digest(&script))[..16]);
    fs::write(staging.join(&name), script).with_context(|| format!("could not write {name}"))?;
    html::append_to_head(html, &format!("<meta name=\"editor\" content=\"{name}\">\n"))
}
