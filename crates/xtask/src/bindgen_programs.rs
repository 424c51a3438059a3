//! The programs of wasm-bindgen, which wasm-pack and Trunk call. They are built as a dependency of xtask, which
//! has already compiled most of their code.

use std::env::consts::EXE_SUFFIX;
use std::fs;

use anyhow::{Context, Result};

use crate::workspace::Workspace;
use crate::{cargo_tools, files, shell};

const RUNNER: &str = "wasm-bindgen-test-runner";
const PROGRAMS: [&str; 2] = ["wasm-bindgen", RUNNER];

/// Their version must match that of the library in the page.
pub(crate) fn are_installed(workspace: &Workspace) -> Result<bool> {
    let lock = fs::read_to_string(workspace.path("Cargo.lock"))
        .context("could not read Cargo.lock, which specifies the wasm-bindgen version")?;
    let version = locked_version(&lock, "wasm-bindgen")
        .context("Cargo.lock does not list wasm-bindgen, which the page needs")?;
    cargo_tools::has_version(workspace, RUNNER, version)
}

pub(crate) fn install(workspace: &Workspace) -> Result<()> {
    let words = "build --package xtask --package wasm-bindgen-cli --features xtask/wasm-bindgen-cli";
    shell::run(shell::cargo(workspace, words)?.args(PROGRAMS.map(|name| format!("--bin={name}"))))?;
    let folder = workspace.tools().join("bin");
    fs::create_dir_all(&folder).with_context(|| format!("could not create {}", folder.display()))?;
    for file in PROGRAMS.map(|name| format!("{name}{EXE_SUFFIX}")) {
        files::copy(&workspace.cargo_target().join("debug").join(&file), &folder.join(&file))?;
    }
    Ok(())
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
