//! The tools installed by npm: wasm-opt and esbuild for releases, and a linter and type checker for JavaScript.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::late_scripts;
use crate::shell;
use crate::workspace::Workspace;

pub(crate) const WASM_OPT: &str = "node_modules/.bin/wasm-opt";
const ESBUILD: &str = "node_modules/.bin/esbuild";
const BIOME: &str = "node_modules/.bin/biome";
const TSC: &str = "node_modules/.bin/tsc";
/// The folders of the window scripts, of each kind of worker, of a package and of its tests, which have different globals.
const SCRIPTS: [&str; 5] = ["www", "www/offline", "www/search", "www/scorm", "tests/scorm"];
/// The oldest supported browsers, as listed in HOSTING.md; syntax that they lack is transpiled.
const OLDEST: &str = "--target=chrome97,firefox102,safari16";
/// esbuild options for an ES module. wasm-bindgen lists the wasm-split loader once per part, which is harmless.
const MODULE: [&str; 4] = ["--bundle", "--format=esm", OLDEST, "--log-override:duplicate-object-key=silent"];

pub(crate) fn are_installed(workspace: &Workspace) -> bool {
    [WASM_OPT, ESBUILD].iter().all(|tool| shell::find(workspace, tool).is_some())
}

/// Lints the page's scripts, checks the types in their comments, tests those of a SCORM package, and fails if a
/// bundled library does not match its source.
pub(crate) fn check_scripts(workspace: &Workspace) -> Result<()> {
    shell::run(shell::command(workspace, BIOME)?.args(["lint", "--error-on-warnings"]))?;
    for folder in SCRIPTS {
        shell::run(shell::command(workspace, TSC)?.args(["--project", folder]))?;
    }
    shell::run(shell::command(workspace, "npm")?.arg("test"))?;
    for name in late_scripts::NAMES {
        let before = late_scripts::script(workspace, name)?;
        shell::run(shell::command(workspace, "npm")?.args(["run", name]))?;
        ensure!(
            late_scripts::script(workspace, name)? == before,
            "www/{name}/{name}.js did not match its source; it has been rebuilt, so commit it"
        );
    }
    Ok(())
}

/// Minifies the scripts and style sheets in a folder. The wasm-bindgen script is a module, so its unused code
/// is removed; the start script must run in browsers that are too old for the rest.
pub(crate) fn minify_all(workspace: &Workspace, folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder).with_context(|| format!("could not list {}", folder.display()))? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let options: &[&str] = match path.extension().and_then(|extension| extension.to_str()) {
            Some("js") if name.starts_with("boot-") => &["--target=es2015"],
            Some("js") => &MODULE,
            Some("css") => &[OLDEST],
            _ => continue,
        };
        minify(workspace, &path, options)?;
    }
    Ok(())
}

/// Minifies an ES module.
pub(crate) fn minify_module(workspace: &Workspace, path: &Path, options: &[&str]) -> Result<()> {
    minify(workspace, path, &[&MODULE, options].concat())
}

/// Bundles a script with everything it imports, preserving identifiers.
pub(crate) fn bundle(workspace: &Workspace, path: &Path, options: &[String]) -> Result<()> {
    let mut command = shell::command(workspace, ESBUILD)?;
    // Removing whitespace also removes comments, which would reveal source paths.
    command
        .args(["--minify-whitespace", "--allow-overwrite", "--log-level=warning"])
        .args(MODULE)
        .args(options);
    shell::run(command.arg(path).arg(format!("--outfile={}", path.display())))
}

fn minify(workspace: &Workspace, path: &Path, options: &[&str]) -> Result<()> {
    let mut command = shell::command(workspace, ESBUILD)?;
    command.args(["--minify", "--allow-overwrite", "--log-level=warning"]).args(options).arg(path);
    shell::run(command.arg(format!("--outfile={}", path.display())))
}
