//! wasm-opt, at the version that package-lock.json pins. A native build is preferred, because npm's runs in Node.js and
//! takes several times as long for the same result.

use std::cmp::Reverse;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use rayon::prelude::{ParallelBridge, ParallelIterator};
use sha2::{Digest, Sha256};

use crate::workspace::Workspace;
use crate::{conda, npm, npm_tools, shell};

const NATIVE: &str = "wasm-opt";
/// `--all-features` is omitted because Chromium rejects the resulting module ("Invalid import kind 126").
/// The first kilobyte of memory is the far end of Rust's stack. Calling it unused lets wasm-opt fold small additions into
/// loads and stores.
/// The other options help compression: instances of a generic function stay alike, and come to stand side by side.
const OPTIMISE: [&str; 8] = [
    "-Oz",
    "--low-memory-unused",
    "--skip-pass=merge-similar-functions",
    "--one-caller-inline-max-function-size=30",
    "--reorder-functions-by-name",
    "--strip-debug",
    "--strip-producers",
    "--strip-target-features",
];

/// Replaces modules with smaller, equivalent ones.
pub(crate) fn run(workspace: &Workspace, modules: &[PathBuf]) -> Result<()> {
    let version = pinned_version(workspace)?;
    if !has_native(workspace, &version)? {
        conda::try_install(workspace, "binaryen", &version)?;
    }
    let program = if has_native(workspace, &version)? { NATIVE } else { npm_tools::WASM_OPT };
    println!("{program} {} on {} modules", OPTIMISE[0], modules.len());
    // The largest go first, so that the cores finish together.
    let mut modules = modules.to_vec();
    modules.sort_by_cached_key(|module| Reverse(fs::metadata(module).map(|file| file.len()).ok()));
    modules.iter().par_bridge().try_for_each(|module| optimise(workspace, program, &version, module))
}

/// Binaryen's version is one number, to which npm adds `.0.0`.
fn pinned_version(workspace: &Workspace) -> Result<String> {
    let lock = npm::lock(workspace)?;
    let version =
        lock["packages"]["node_modules/binaryen"]["version"].as_str().and_then(|it| it.split('.').next());
    version.map(str::to_owned).context("package-lock.json does not list binaryen, which has wasm-opt")
}

/// The program answers `wasm-opt version 121 (version_121)`.
fn has_native(workspace: &Workspace, version: &str) -> Result<bool> {
    let answer = shell::probe(shell::command(workspace, NATIVE)?.arg("--version"));
    Ok(answer.is_some_and(|answer| answer.split_whitespace().nth(2) == Some(version)))
}

/// The result is cached by module, options and version.
fn optimise(workspace: &Workspace, program: &str, version: &str, module: &Path) -> Result<()> {
    let bytes = fs::read(module).with_context(|| format!("could not read {}", module.display()))?;
    let key = Sha256::new_with_prefix(OPTIMISE.concat() + version).chain_update(bytes).finalize();
    let folder = workspace.cargo_target().join("wasm-opt");
    let kept = folder.join(format!("{}.wasm", HEXLOWER.encode(&key)));
    if !kept.is_file() {
        fs::create_dir_all(&folder).with_context(|| format!("could not create {}", folder.display()))?;
        let unfinished = kept.with_extension("unfinished");
        let mut command = shell::command(workspace, program)?;
        // The modules already occupy all cores, and each further thread takes time to start.
        command.env("BINARYEN_CORES", "1");
        shell::run_quietly(command.args(OPTIMISE).arg(module).arg("-o").arg(&unfinished))?;
        fs::rename(&unfinished, &kept).with_context(|| format!("could not write {}", kept.display()))?;
    }
    fs::copy(&kept, module).with_context(|| format!("could not replace {}", module.display()))?;
    Ok(())
}
