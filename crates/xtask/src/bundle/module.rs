//! A WebAssembly module: compiled by Cargo, with browser bindings from wasm-bindgen.

use std::env;
use std::fs;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use wasm_bindgen_cli_support::Bindgen;

use crate::rust::WASM_TARGET;
use crate::shell;
use crate::workspace::Workspace;

/// The crate of the page.
pub(super) const PAGE: &str = "netsplit-web";
/// The crate of the engine of articles.
pub(super) const ENGINE: &str = "netsplit-engine";

/// At link time, LLVM would inline into the kernel and the standard library as it does for speed. The kernel has been
/// optimised for speed by then, so this mostly enlarges cold code. The value is LLVM's own for the smallest code.
const LINK_FOR_SIZE: &str = "-Cllvm-args=-inline-threshold=5";

/// The kind of build.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Build {
    /// The fastest to build in a fresh clone, and much larger than a release.
    Preview,
    /// With debug assertions and the names of functions.
    Development,
    /// For visitors: split so that the code needed first is loaded first.
    Release,
    /// A release without the split, because Trunk has no hook between the linker and wasm-bindgen.
    ReleaseInOnePiece,
}

impl Build {
    pub(crate) fn is_release(self) -> bool {
        matches!(self, Self::Release | Self::ReleaseInOnePiece)
    }

    /// Trunk's builds, and those for development, leave it out.
    pub(crate) fn has_essay(self) -> bool {
        matches!(self, Self::Preview | Self::Release)
    }

    /// Returns the Cargo profile and its output folder.
    fn profile(self) -> (&'static str, &'static str) {
        match self {
            Self::Preview => ("preview", "preview"),
            Self::Development => ("dev", "debug"),
            Self::Release | Self::ReleaseInOnePiece => ("wasm", "wasm"),
        }
    }
}

/// Compiles the module of a crate and returns its path.
pub(super) fn compile(workspace: &Workspace, package: &str, build: Build) -> Result<PathBuf> {
    let (profile, folder) = build.profile();
    let mut cargo = shell::command(workspace, "cargo")?;
    cargo.args([
        "rustc",
        "--package",
        package,
        "--bin",
        package,
        "--target",
        WASM_TARGET,
        "--profile",
        profile,
    ]);
    if build.is_release() {
        cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", release_flags(workspace, build));
        // Rhai's hasher generates random keys at compile time.
        cargo.env("CONST_RANDOM_SEED", "netsplit");
    }
    if build == Build::Release {
        cargo.args(["--features", "split"]);
    }
    if build.is_release() {
        cargo.args(["--", LINK_FOR_SIZE]);
    }
    shell::run(&mut cargo)?;
    Ok(workspace.cargo_target().join(WASM_TARGET).join(folder).join(format!("{package}.wasm")))
}

/// wasm-split reads the linker's relocations. Symbol names that distinguish generic instances help to find
/// what keeps code in the main module. Paths are remapped so that panics do not reveal the build machine.
fn release_flags(workspace: &Workspace, build: Build) -> String {
    let mut flags = "-Csymbol-mangling-version=v0".to_owned();
    if build == Build::Release {
        flags += " -Clink-arg=--emit-relocs";
    }
    let home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    // One folder for each registry.
    let registries = home.and_then(|home| fs::read_dir(home.join("registry/src")).ok()).into_iter().flatten();
    let registries = registries.filter_map(|entry| Some(entry.ok()?.path()));
    for folder in registries.chain([workspace.root().to_owned()]) {
        // The variable separates flags by spaces.
        if let Some(folder) = folder.to_str().filter(|folder| !folder.contains(' ')) {
            flags += &format!(" --remap-path-prefix={folder}{MAIN_SEPARATOR}=");
        }
    }
    flags
}

/// Writes the browser-ready module and its loader script to a folder: `name_bg.wasm` and `name.js`.
pub(crate) fn bind(module: &Path, folder: &Path, name: &str, build: Build) -> Result<()> {
    let mut bindgen = Bindgen::new();
    // Parts import the table and the stack pointer from the main module.
    bindgen.keep_lld_exports(build == Build::Release);
    // wasm-opt sorts the functions of a release by their names, and then removes those.
    bindgen.remove_name_section(build == Build::Preview);
    let bound = bindgen.input_path(module).out_name(name).typescript(false).demangle(false).web(true);
    bound
        .and_then(|bindgen| bindgen.generate(folder))
        .with_context(|| format!("wasm-bindgen could not generate bindings for {}", module.display()))
}

/// Returns a name that includes the module's content hash.
pub(super) fn name(package: &str, module: &Path) -> Result<String> {
    let bytes = fs::read(module).with_context(|| format!("could not read {}", module.display()))?;
    Ok(format!("{package}-{}", &HEXLOWER.encode(&Sha256::digest(bytes))[..16]))
}
