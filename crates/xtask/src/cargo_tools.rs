//! Cargo-installed tools, stored in target/tools and pinned to the tested versions.

use std::fs;

use anyhow::{Context, Result};

use crate::workspace::Workspace;
use crate::{conda, shell};

/// A program that `cargo install` builds.
pub(crate) struct CargoTool {
    package: &'static str,
    binary: &'static str,
    version: String,
    /// Extra arguments for `cargo install`.
    options: &'static [&'static str],
    /// Whether conda-forge has a prebuilt package of this version under the same name.
    is_on_conda_forge: bool,
}

/// Disables optimisation: a tool runs for seconds, but optimising it takes minutes.
const QUICK_BUILD: [&str; 4] = [
    "profile.release.opt-level=0",
    "profile.release.lto=false",
    "profile.release.codegen-units=16",
    "profile.release.debug=false",
];

/// A tool that is available on conda-forge, and is otherwise built with its own lock file.
fn prebuilt(name: &'static str, version: &str) -> CargoTool {
    CargoTool {
        package: name,
        binary: name,
        version: version.to_owned(),
        options: &["--locked"],
        is_on_conda_forge: true,
    }
}

/// Newer versions need a newer Rust than this workspace pins.
pub(crate) fn trunk() -> CargoTool {
    prebuilt("trunk", "0.21.14")
}

pub(crate) fn wasm_pack() -> CargoTool {
    prebuilt("wasm-pack", "0.14.0")
}

pub(crate) fn geckodriver() -> CargoTool {
    prebuilt("geckodriver", "0.37.1")
}

/// This version must support the JSON format of the rustdoc that rust-toolchain.toml pins.
pub(crate) fn semver_checks() -> CargoTool {
    CargoTool { is_on_conda_forge: false, ..prebuilt("cargo-semver-checks", "0.51.0") }
}

/// Provides the runner for in-browser tests. The tool's version must match the library's, so it is read from
/// Cargo.lock. `--locked` is omitted because the tool's lock file lists a dependency that the registry no
/// longer has. Default features, which add support for browser drivers on other machines, are disabled.
pub(crate) fn wasm_bindgen(workspace: &Workspace) -> Result<CargoTool> {
    let lock = fs::read_to_string(workspace.path("Cargo.lock"))
        .context("could not read Cargo.lock, which specifies the wasm-bindgen version")?;
    let version = locked_version(&lock, "wasm-bindgen")
        .context("Cargo.lock does not list wasm-bindgen, which the page needs")?;
    Ok(CargoTool {
        package: "wasm-bindgen-cli",
        binary: "wasm-bindgen-test-runner",
        version: version.to_owned(),
        options: &["--no-default-features"],
        is_on_conda_forge: false,
    })
}

impl CargoTool {
    /// Also accepts the right version found elsewhere on PATH.
    pub(crate) fn is_installed(&self, workspace: &Workspace) -> Result<bool> {
        let mut question = shell::command(workspace, self.binary)?;
        let answer = shell::probe(question.arg("--version"));
        let version = answer.as_deref().and_then(|line| line.split_whitespace().nth(1));
        Ok(version == Some(&self.version))
    }

    pub(crate) fn install(&self, workspace: &Workspace) -> Result<()> {
        if self.is_on_conda_forge {
            conda::try_install(workspace, self.package, &self.version)?;
        }
        if self.is_installed(workspace)? { Ok(()) } else { self.compile(workspace) }
    }

    fn compile(&self, workspace: &Workspace) -> Result<()> {
        let mut install = shell::command(workspace, "cargo")?;
        install.arg("install").arg("--root").arg(workspace.tools());
        for setting in QUICK_BUILD {
            install.args(["--config", setting]);
        }
        install.args(self.options).arg(format!("{}@{}", self.package, self.version));
        shell::run(&mut install)
    }
}

/// Returns the version of `package` in the text of a Cargo.lock. Cargo writes the name and version on
/// consecutive lines.
fn locked_version<'lock>(lock: &'lock str, package: &str) -> Option<&'lock str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    let version = lines.nth(1)?.strip_prefix("version = \"")?;
    version.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::locked_version;

    const LOCK: &str = r#"
[[package]]
name = "wasm-bindgen-futures"
version = "0.4.80"

[[package]]
name = "wasm-bindgen"
version = "0.2.130"
source = "registry"
"#;

    #[test]
    fn version_is_read_for_the_exact_package_name() {
        assert_eq!(locked_version(LOCK, "wasm-bindgen"), Some("0.2.130"));
        assert_eq!(locked_version(LOCK, "wasm-bindgen-futures"), Some("0.4.80"));
    }

    #[test]
    fn absent_package_has_no_version() {
        assert_eq!(locked_version(LOCK, "wasm"), None);
        assert_eq!(locked_version("", "wasm-bindgen"), None);
    }
}
