//! Builds and runs the program in crates/release-tools.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::first_load;
use crate::shell;
use crate::workspace::Workspace;

pub(crate) const PACKAGE: &str = "release-tools";

/// The program, once it is built.
pub(crate) struct ReleaseTools {
    program: PathBuf,
}

impl ReleaseTools {
    pub(crate) fn build(workspace: &Workspace) -> Result<Self> {
        shell::run(&mut shell::cargo(workspace, &format!("build --package {PACKAGE}"))?)?;
        Ok(Self { program: workspace.cargo_target().join(format!("debug/{PACKAGE}{EXE_SUFFIX}")) })
    }

    /// Compresses a file as a good static host would.
    pub(crate) fn brotli(&self, file: &Path) -> Result<Vec<u8>> {
        shell::run_quietly(Command::new(&self.program).arg("brotli").arg(file))
    }

    /// Splits a linked module into `main` and other modules beside it. Returns the files of each part, as JSON.
    pub(crate) fn split(&self, linked: &Path, main: &Path, script: &str, loader: &str) -> Result<Vec<u8>> {
        shell::run_quietly(
            Command::new(&self.program).arg("split").args([linked, main]).args([script, loader]),
        )
    }

    /// Zips a folder, which gets this name in the archive.
    pub(crate) fn zip(&self, folder: &Path, name: &str) -> Result<Vec<u8>> {
        let files = first_load::read_page(folder)?.into_keys();
        shell::run_quietly(Command::new(&self.program).current_dir(folder).args(["zip", name]).args(files))
    }
}
