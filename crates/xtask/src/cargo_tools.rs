//! Cargo-installed tools, stored in target/tools and pinned to the tested versions.

use anyhow::Result;

use crate::workspace::Workspace;
use crate::{conda, shell};

/// A program that conda-forge has under the same name, and that is otherwise built with its own lock file. Each is
/// pinned to the newest version that conda-forge has, because building one takes minutes.
pub(crate) struct CargoTool {
    package: &'static str,
    version: &'static str,
}

/// Disables optimisation: a tool runs for seconds, but optimising it takes minutes.
const QUICK_BUILD: [&str; 4] = [
    "profile.release.opt-level=0",
    "profile.release.lto=false",
    "profile.release.codegen-units=16",
    "profile.release.debug=false",
];

pub(crate) fn trunk() -> CargoTool {
    CargoTool { package: "trunk", version: "0.21.14" }
}

pub(crate) fn wasm_pack() -> CargoTool {
    CargoTool { package: "wasm-pack", version: "0.14.0" }
}

pub(crate) fn mdbook() -> CargoTool {
    CargoTool { package: "mdbook", version: "0.5.2" }
}

pub(crate) fn geckodriver() -> CargoTool {
    CargoTool { package: "geckodriver", version: "0.37.1" }
}

impl CargoTool {
    pub(crate) fn is_installed(&self, workspace: &Workspace) -> Result<bool> {
        has_version(workspace, self.package, self.version)
    }

    pub(crate) fn install(&self, workspace: &Workspace) -> Result<()> {
        conda::try_install(workspace, self.package, self.version)?;
        if self.is_installed(workspace)? { Ok(()) } else { self.compile(workspace) }
    }

    fn compile(&self, workspace: &Workspace) -> Result<()> {
        let mut install = shell::command(workspace, "cargo")?;
        install.arg("install").arg("--root").arg(workspace.tools());
        for setting in QUICK_BUILD {
            install.args(["--config", setting]);
        }
        install.arg("--locked").arg(format!("{}@{}", self.package, self.version));
        shell::run(&mut install)
    }
}

/// Also accepts the right version found elsewhere on PATH.
pub(crate) fn has_version(workspace: &Workspace, program: &str, wanted: &str) -> Result<bool> {
    let mut question = shell::command(workspace, program)?;
    let answer = shell::probe(question.arg("--version"));
    let version = answer.as_deref().and_then(|line| line.split_whitespace().nth(1));
    Ok(version.map(|version| version.trim_start_matches('v')) == Some(wanted))
}
