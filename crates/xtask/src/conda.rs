//! Programs that conda-forge has ready to run, for whoever has micromamba. Everybody else compiles them.

use std::fs;
use std::path::PathBuf;

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

const PROGRAM: &str = "micromamba";
/// Where an environment keeps its programs.
const BIN: &[&str] = if cfg!(windows) { &["bin", "Library/bin"] } else { &["bin"] };

/// The folders with the programs that were installed for this clone.
pub(crate) fn programs(workspace: &Workspace) -> Vec<PathBuf> {
    let environments = fs::read_dir(root(workspace)).into_iter().flatten().flatten();
    environments.flat_map(|environment| BIN.iter().map(move |bin| environment.path().join(bin))).collect()
}

/// Installs a package in an environment of its own if that is possible; the caller checks whether it is there.
pub(crate) fn try_install(workspace: &Workspace, package: &str, version: &str) -> Result<()> {
    if shell::find(workspace, PROGRAM).is_none() {
        return Ok(());
    }
    let mut create = shell::command(workspace, PROGRAM)?;
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    create.arg("--prefix").arg(root(workspace).join(package)).arg(format!("{package}={version}"));
    if let Err(why) = shell::run(&mut create) {
        println!("{why:#}, so {package} is compiled instead");
    }
    Ok(())
}

fn root(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("conda-forge")
}
