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
    /// Builds the program of the native tests if that has been built before. Otherwise it builds one with little
    /// optimisation, since a few pictures take seconds even so.
    pub(crate) fn build(workspace: &Workspace) -> Result<Self> {
        let [tested, preview] = ["debug", "preview"]
            .map(|folder| workspace.cargo_target().join(folder).join(format!("netsplit{EXE_SUFFIX}")));
        // Cargo enables the features of the tests' dependencies only if a test is selected, so this selects a small
        // one. Otherwise every crate would be compiled a second time.
        let (program, options) =
            if tested.is_file() { (tested, "--test kernel") } else { (preview, "--profile preview") };
        shell::run(&mut shell::cargo(workspace, &format!("build --bin netsplit {options}"))?)?;
        Ok(Self { program })
    }

    /// Writes a copy of a document with pictures in the place of its fences.
    pub(crate) fn picture(&self, document: &Path, copy: &Path, options: &str) -> Result<()> {
        let mut picture = Command::new(&self.program);
        shell::run(picture.arg("picture").arg(document).arg("--out").arg(copy).args(options.split(' ')))
    }
}
