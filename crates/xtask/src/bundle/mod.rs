//! Bundles the page into a folder: the module, then the files that index.html references, then the release
//! processing of both.
//!
//! index.html is written for Trunk, which also serves it during development. A build interprets the same
//! elements itself, because Trunk takes longer to install than everything else together.

pub(crate) mod engine;
mod index;
mod module;
mod split;

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{essay, files, finish, manual, stylesheet};

pub(crate) use module::{Build, bind};
pub(crate) use split::PARTS;

/// Bundles the page into dist/. A release is the build for visitors: it uses `[profile.wasm]`, and is split
/// and optimised with the npm tools, and has the manual and the essay beside it.
pub(crate) fn build(workspace: &Workspace, build: Build) -> Result<()> {
    build_into(workspace, &workspace.dist(), build)
}

/// Bundles the page into a folder, which it replaces.
pub(crate) fn build_into(workspace: &Workspace, folder: &Path, build: Build) -> Result<()> {
    setup::ensure(workspace, needs(build), Report::MissingOnly)?;
    stylesheet::write(workspace)?;
    announce(1, "compiling the page to WebAssembly, which takes minutes the first time");
    let module = module::compile(workspace, module::PAGE, build)?;
    // Build in a staging folder so that the served page stays intact until the new one is complete.
    let staging = workspace.path("target/staging");
    files::clear(&staging)?;
    fs::create_dir_all(&staging).context("could not create target/staging")?;
    let program = if build == Build::Release {
        announce(2, "splitting and optimising the module");
        split::write(workspace, module::PAGE, &module, &staging)?
    } else {
        announce(2, "generating the module's JavaScript bindings");
        let name = module::name(module::PAGE, &module)?;
        module::bind(&module, &staging, &name, build)?;
        name
    };
    announce(3, "bundling styles, scripts and translations");
    index::write(workspace, &program, &staging)?;
    finish::page(workspace, &staging, build)?;
    if build == Build::Release {
        manual::write(workspace, &staging)?;
        println!(
            "\nThe page is built. The figures of the essay need the command line, which is compiled now."
        );
    }
    if build.has_essay() {
        essay::write(workspace, &staging, build)?;
    }
    files::clear(folder)?;
    fs::rename(&staging, folder).with_context(|| format!("could not create {}", folder.display()))?;
    println!("the page is in {}", folder.display());
    Ok(())
}

fn needs(build: Build) -> &'static [Need] {
    if build.is_release() { &[Need::WasmTarget, Need::NpmPackages] } else { &[Need::WasmTarget] }
}

fn announce(step: u8, what: &str) {
    println!("\nStep {step} of 3: {what}");
}
