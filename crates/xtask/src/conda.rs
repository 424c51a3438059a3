//! Prebuilt programs from conda-forge, used if micromamba is installed. Each has a slower fallback.

use std::fs;
use std::path::PathBuf;

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

const PROGRAM: &str = "micromamba";
/// The folders of an environment that contain executables.
const BIN: &[&str] = if cfg!(windows) { &["bin", "Library/bin"] } else { &["bin"] };

/// Returns the folders of the programs installed for this clone.
pub(crate) fn programs(workspace: &Workspace) -> Vec<PathBuf> {
    let environments = fs::read_dir(root(workspace)).into_iter().flatten().flatten();
    environments.flat_map(|environment| BIN.iter().map(move |bin| environment.path().join(bin))).collect()
}

/// Tries to install a package in its own environment; the caller checks whether it succeeded.
pub(crate) fn try_install(workspace: &Workspace, package: &str, version: &str) -> Result<()> {
    if shell::find(workspace, PROGRAM).is_none() {
        return Ok(());
    }
    let mut create = shell::command(workspace, PROGRAM)?;
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    create.arg("--prefix").arg(root(workspace).join(package)).arg(format!("{package}={version}"));
    if let Err(why) = shell::run(&mut create) {
        println!("{why:#}, so {package} comes from another source");
    }
    Ok(())
}

fn root(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("conda-forge")
}
