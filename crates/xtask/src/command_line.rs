//! Builds and runs the `netsplit` program, which draws the pictures of the essay and of the sample courses.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

/// The program, once it is built.
pub(crate) struct CommandLine {
    program: PathBuf,
}

impl CommandLine {
    /// The program that the native tests use. Cargo enables the features of their dependencies only if a test is
    /// selected, so this selects a small one. Otherwise every crate would be compiled a second time.
    pub(crate) fn as_tested(workspace: &Workspace) -> Result<Self> {
        shell::run(&mut shell::cargo(workspace, "build --bin netsplit --test kernel")?)?;
        Ok(Self { program: workspace.cargo_target().join(format!("debug/netsplit{EXE_SUFFIX}")) })
    }

    /// Writes a copy of a document with pictures in the place of its fences.
    pub(crate) fn picture(&self, document: &Path, copy: &Path, options: &str) -> Result<()> {
        let mut picture = Command::new(&self.program);
        shell::run(picture.arg("picture").arg(document).arg("--out").arg(copy).args(options.split(' ')))
    }
}
