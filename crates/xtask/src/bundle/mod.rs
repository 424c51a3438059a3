//! The page, bundled into a folder: the module, then the files that index.html names, then what a release does to both.
//!
//! index.html is written for Trunk, which also serves it during development. A build reads the same elements itself:
//! Trunk takes longer to install than everything else together.

mod index;
mod module;
mod split;

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{files, finish, npm_tools, stylesheet};

pub(crate) use module::{Build, bind};
pub(crate) use split::PARTS;

/// Bundles the page into dist/. A release is what visitors get: `[profile.wasm]`, split and optimised if the tools of npm are there.
pub(crate) fn build(workspace: &Workspace, build: Build) -> Result<()> {
    build_into(workspace, &workspace.dist(), build)
}

/// Bundles the page into a folder, which it replaces.
pub(crate) fn build_into(workspace: &Workspace, folder: &Path, build: Build) -> Result<()> {
    setup::ensure(workspace, &[Need::WasmTarget], Report::MissingOnly)?;
    stylesheet::write(workspace)?;
    let can_split = npm_tools::are_installed(workspace);
    let build = if build == Build::Release && !can_split { Build::ReleaseInOnePiece } else { build };
    let module = module::compile(workspace, build)?;
    // What is served stays whole until the next page is.
    let staging = workspace.path("target/staging");
    files::clear(&staging)?;
    fs::create_dir_all(&staging).context("could not make target/staging")?;
    let program = if build == Build::Release {
        split::write(workspace, &module, &staging)?
    } else {
        let name = module::name(&module)?;
        module::bind(&module, &staging, &name, build)?;
        name
    };
    index::write(workspace, &program, &staging)?;
    finish::page(workspace, &staging, build)?;
    files::clear(folder)?;
    fs::rename(&staging, folder).with_context(|| format!("could not make {}", folder.display()))?;
    println!("the page is in {}", folder.display());
    Ok(())
}
