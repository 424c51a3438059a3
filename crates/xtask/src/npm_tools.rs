//! The tools that npm has installed: wasm-opt and esbuild for a release, a linter and a type check for scripts.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use data_encoding::HEXLOWER;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};
use sha2::{Digest, Sha256};

use crate::editor;
use crate::shell;
use crate::workspace::Workspace;

const WASM_OPT: &str = "node_modules/.bin/wasm-opt";
const ESBUILD: &str = "node_modules/.bin/esbuild";
const BIOME: &str = "node_modules/.bin/biome";
const TSC: &str = "node_modules/.bin/tsc";
/// Those for windows, and those for the worker, which has other globals.
const SCRIPTS: [&str; 2] = ["www", "www/offline"];
/// The oldest browsers that the page is for, as HOSTING.md has them; syntax that they lack is rewritten.
const OLDEST: &str = "--target=chrome97,firefox102,safari16";
const OPTIMISE: [&str; 4] = ["-Oz", "--strip-debug", "--strip-producers", "--strip-target-features"];
/// How a script that is a module is read and written. wasm-bindgen names the loader of wasm-split once for each part, which does no harm.
const MODULE: [&str; 4] = ["--bundle", "--format=esm", OLDEST, "--log-override:duplicate-object-key=silent"];

pub(crate) fn are_installed(workspace: &Workspace) -> bool {
    [WASM_OPT, ESBUILD].iter().all(|tool| shell::find(workspace, tool).is_some())
}

/// Refuses scripts of the page with likely mistakes, by a linter and by the types in their comments, and an editor that was
/// made of another source.
pub(crate) fn check_scripts(workspace: &Workspace) -> Result<()> {
    shell::run(shell::command(workspace, BIOME)?.args(["lint", "--error-on-warnings"]))?;
    for folder in SCRIPTS {
        shell::run(shell::command(workspace, TSC)?.args(["--project", folder]))?;
    }
    let before = editor::script(workspace)?;
    shell::run(shell::command(workspace, "npm")?.args(["run", "editor"]))?;
    ensure!(
        editor::script(workspace)? == before,
        "the editor in www/editor/editor.js was made of another source; it is made anew now, so commit it"
    );
    Ok(())
}

/// Replaces modules by smaller ones that do the same.
pub(crate) fn wasm_opt(workspace: &Workspace, modules: &[PathBuf]) -> Result<()> {
    println!("wasm-opt {} on {} modules", OPTIMISE[0], modules.len());
    modules.par_iter().try_for_each(|module| optimise(workspace, module))
}

/// No `--all-features`: with it Chromium refuses the module ("Invalid import kind 126").
/// It takes longer than all other steps of a release, so what it made of the same module is kept.
fn optimise(workspace: &Workspace, module: &Path) -> Result<()> {
    let folder = workspace.cargo_target().join("wasm-opt");
    let kept = folder.join(format!("{}.wasm", made_from(workspace, module)?));
    if !kept.is_file() {
        fs::create_dir_all(&folder).with_context(|| format!("could not make {}", folder.display()))?;
        let unfinished = kept.with_extension("unfinished");
        let mut command = shell::command(workspace, WASM_OPT)?;
        shell::run_quietly(command.args(OPTIMISE).arg(module).arg("-o").arg(&unfinished))?;
        fs::rename(&unfinished, &kept).with_context(|| format!("could not write {}", kept.display()))?;
    }
    fs::copy(&kept, module).with_context(|| format!("could not replace {}", module.display()))?;
    Ok(())
}

/// Another name for another module, other options or another version of the tools.
fn made_from(workspace: &Workspace, module: &Path) -> Result<String> {
    let mut digest = Sha256::new_with_prefix(OPTIMISE.concat());
    for path in [module, &workspace.path("package-lock.json")] {
        digest.update(fs::read(path).with_context(|| format!("could not read {}", path.display()))?);
    }
    Ok(HEXLOWER.encode(&digest.finalize()))
}

/// Shortens the scripts, style sheets and pages in a folder. The script of wasm-bindgen is a module, of which
/// what nobody imports goes; the start script must run in browsers that are too old for the rest.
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

/// Shortens a script that is a module.
pub(crate) fn minify_module(workspace: &Workspace, path: &Path, options: &[&str]) -> Result<()> {
    minify(workspace, path, &[&MODULE, options].concat())
}

/// Puts all that a script imports into it. Its names stay.
pub(crate) fn bundle(workspace: &Workspace, path: &Path, options: &[String]) -> Result<()> {
    let mut command = shell::command(workspace, ESBUILD)?;
    // Without whitespace there are no comments either, which would tell the paths of the sources.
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
