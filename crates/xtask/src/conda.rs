//! Programs that conda-forge has ready to run, for whoever has micromamba. Everybody else compiles them.

use std::path::PathBuf;

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

const PROGRAM: &str = "micromamba";

/// Where the environment of this clone keeps its programs.
pub(crate) fn programs(workspace: &Workspace) -> PathBuf {
    environment(workspace).join("bin")
}

/// Makes the environment anew with this one package if that is possible; the caller looks whether it is there.
pub(crate) fn try_install(workspace: &Workspace, package: &str, version: &str) -> Result<()> {
    if shell::find(workspace, PROGRAM).is_none() {
        return Ok(());
    }
    let mut create = shell::command(workspace, PROGRAM)?;
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    create.arg("--prefix").arg(environment(workspace)).arg(format!("{package}={version}"));
    if let Err(why) = shell::run(&mut create) {
        println!("{why:#}, so {package} is compiled instead");
    }
    Ok(())
}

fn environment(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("conda")
}
