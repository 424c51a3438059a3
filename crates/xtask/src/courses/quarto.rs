//! The sample for Quarto, and Quarto itself: the system's, or else that of conda-forge.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use super::{Sample, picture};
use crate::workspace::Workspace;
use crate::{conda, files, shell};

const PROGRAM: &str = "quarto";
const VERSION: &str = "1.9.38";

pub(crate) fn is_installed(workspace: &Workspace) -> Result<bool> {
    Ok(shell::probe(command(workspace)?.arg("--version")).is_some())
}

pub(crate) fn install(workspace: &Workspace) -> Result<()> {
    conda::install(workspace, &environment(workspace), PROGRAM, VERSION)
        .context("install Quarto, or micromamba so that Quarto can come from conda-forge")
}

/// Builds a site with a chapter of live fences, and a chapter whose pictures are made beforehand.
pub(super) fn build(workspace: &Workspace, sample: &Sample) -> Result<()> {
    picture(
        workspace,
        &sample.source.join("_index.qmd"),
        &sample.source.join("index.qmd"),
        "--page /netsplit/",
    )?;
    shell::run(command(workspace)?.arg("render").current_dir(&sample.source))?;
    files::copy(&sample.source.join("_site"), &sample.built)
}

fn command(workspace: &Workspace) -> Result<Command> {
    match shell::find(workspace, PROGRAM) {
        Some(_) => shell::command(workspace, PROGRAM),
        None => conda::command(workspace, &environment(workspace), PROGRAM),
    }
}

/// It stays off the PATH, where its own Pandoc and esbuild would hide those that the other samples are tested with.
fn environment(workspace: &Workspace) -> PathBuf {
    workspace.tools().join(PROGRAM)
}
