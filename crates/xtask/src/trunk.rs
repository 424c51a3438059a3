//! Trunk, which builds the page, and rebuilds and reloads it when its source changes. Trunk.toml configures
//! the bundling and calls the two hooks.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use crate::bundle::Build;
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{finish, shell, stylesheet};

const NEEDS: [Need; 3] = [Need::WasmTarget, Need::WasmBindgen, Need::Trunk];

/// Serves the page until interrupted.
pub(crate) fn serve(workspace: &Workspace, port: u16) -> Result<()> {
    setup::ensure(workspace, &NEEDS, Report::MissingOnly)?;
    shell::run(&mut serve_command(workspace, port)?)
}

pub(crate) fn serve_command(workspace: &Workspace, port: u16) -> Result<Command> {
    let mut trunk = command(workspace, "serve")?;
    trunk.args(["--address", "127.0.0.1", "--port", &port.to_string()]);
    Ok(trunk)
}

/// Creates a Trunk command that uses the tools installed by setup.
pub(crate) fn command(workspace: &Workspace, subcommand: &str) -> Result<Command> {
    // Offline mode stops Trunk from downloading its own tools, but it also keeps Cargo offline.
    shell::run(&mut shell::cargo(workspace, "fetch --quiet")?)?;
    let mut trunk = shell::command(workspace, "trunk")?;
    trunk.args([subcommand, "--offline", "--skip-version-check"]);
    // Trunk parses this commonly set variable as a boolean flag and rejects the usual value "1".
    trunk.env_remove("NO_COLOR");
    Ok(trunk)
}

/// Runs before Trunk reads index.html.
pub(crate) fn pre_build(workspace: &Workspace) -> Result<()> {
    stylesheet::write(workspace)
}

/// Runs once the page is in Trunk's staging folder.
pub(crate) fn post_build(workspace: &Workspace) -> Result<()> {
    let staging = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from).context(
        "this hook must be called by Trunk, which passes the page's location; run `cargo xtask build`",
    )?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    finish::page(workspace, &staging, if is_release { Build::ReleaseInOnePiece } else { Build::Development })
}
