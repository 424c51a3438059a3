//! Prebuilt programs from conda-forge, used if micromamba is installed. Each but Quarto has a slower fallback.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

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
    if let Err(why) = install(workspace, &root(workspace).join(package), package, version) {
        println!("{why:#}, so {package} comes from another source");
    }
    Ok(())
}

/// Installs a package in the environment at `prefix`.
pub(crate) fn install(workspace: &Workspace, prefix: &Path, package: &str, version: &str) -> Result<()> {
    let mut create = shell::command(workspace, PROGRAM)?;
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    shell::run(create.arg("--prefix").arg(prefix).arg(format!("{package}={version}")))
}

/// Creates a command that runs with the variables which the environment at `prefix` sets.
pub(crate) fn command(workspace: &Workspace, prefix: &Path, program: &str) -> Result<Command> {
    let mut run = shell::command(workspace, PROGRAM)?;
    run.args(["run", "--prefix"]).arg(prefix).arg(program);
    Ok(run)
}

fn root(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("conda-forge")
}
