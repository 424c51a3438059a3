//! Prebuilt tools from pip, installed in a virtual environment for this clone at the versions in
//! courses/requirements.txt.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::workspace::Workspace;
use crate::{shell, system};

const REQUIREMENTS: &str = "courses/requirements.txt";
/// Succeeds if Python is new enough for the requirements and can create an environment that includes pip.
const IS_SUITABLE: &str = "import sys, venv, ensurepip; assert sys.version_info >= (3, 11)";
/// The folder of an environment that contains executables.
const BIN: &str = if cfg!(windows) { "Scripts" } else { "bin" };

/// Returns whether the environment is up to date. It stores a copy of the requirements that it was created from.
pub(crate) fn has_packages(workspace: &Workspace) -> bool {
    let wanted = fs::read(workspace.path(REQUIREMENTS));
    wanted.is_ok_and(|wanted| fs::read(installed_list(workspace)).is_ok_and(|installed| installed == wanted))
}

pub(crate) fn install(workspace: &Workspace) -> Result<()> {
    if interpreter(workspace).is_none() {
        system::PYTHON.install(workspace)?;
    }
    let python = interpreter(workspace).context("the course samples need Python 3.11 or newer")?;
    let mut make = shell::command(workspace, python)?;
    shell::run(make.args(["-m", "venv", "--clear"]).arg(environment(workspace)))?;
    let mut pip = shell::command(workspace, &program(workspace, "pip"))?;
    pip.args(["install", "--quiet", "--disable-pip-version-check", "--requirement", REQUIREMENTS]);
    shell::run(&mut pip)?;
    fs::copy(workspace.path(REQUIREMENTS), installed_list(workspace))
        .context("could not record which Python packages are installed")?;
    Ok(())
}

fn interpreter(workspace: &Workspace) -> Option<&'static str> {
    ["python3", "python"].into_iter().find(|name| {
        shell::command(workspace, name)
            .is_ok_and(|mut python| shell::probe(python.args(["-c", IS_SUITABLE])).is_some())
    })
}

/// Returns the path of a program in the environment.
pub(crate) fn program(workspace: &Workspace, name: &str) -> String {
    environment(workspace).join(BIN).join(name).to_string_lossy().into_owned()
}

fn environment(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("courses")
}

fn installed_list(workspace: &Workspace) -> PathBuf {
    environment(workspace).join("requirements.txt")
}
