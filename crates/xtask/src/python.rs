//! The tools that pip carries ready to run, in an environment of this clone, at the versions of courses/requirements.txt.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::workspace::Workspace;
use crate::{shell, system};

const REQUIREMENTS: &str = "courses/requirements.txt";
/// Succeeds in a Python that is new enough for the requirements and can make an environment with pip inside.
const IS_SUITABLE: &str = "import sys, venv, ensurepip; assert sys.version_info >= (3, 11)";
/// Where an environment keeps its programs.
const BIN: &str = if cfg!(windows) { "Scripts" } else { "bin" };

/// Whether the environment holds what is required. It keeps the list that it was made from.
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
        .context("could not note which Python packages are installed")?;
    Ok(())
}

fn interpreter(workspace: &Workspace) -> Option<&'static str> {
    ["python3", "python"].into_iter().find(|name| {
        shell::command(workspace, name)
            .is_ok_and(|mut python| shell::probe(python.args(["-c", IS_SUITABLE])).is_some())
    })
}

/// Where the environment keeps a program.
pub(crate) fn program(workspace: &Workspace, name: &str) -> String {
    environment(workspace).join(BIN).join(name).to_string_lossy().into_owned()
}

fn environment(workspace: &Workspace) -> PathBuf {
    workspace.tools().join("courses")
}

fn installed_list(workspace: &Workspace) -> PathBuf {
    environment(workspace).join("requirements.txt")
}
