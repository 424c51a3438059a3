//! The module of the page: compiled by Cargo, joined to the browser by wasm-bindgen.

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

pub(super) const CRATE: &str = "netsplit-web";

/// What the page is built for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Build {
    /// Quickly, and much heavier.
    Development,
    /// For visitors: split, so that they load first what they need first.
    Release,
    /// The same without the split, for which Trunk has no hook between the linker and wasm-bindgen.
    ReleaseInOnePiece,
}

impl Build {
    /// The profile of Cargo, and the folder that it builds into.
    fn profile(self) -> (&'static str, &'static str) {
        match self {
            Self::Development => ("dev", "debug"),
            Self::Release | Self::ReleaseInOnePiece => ("wasm", "wasm"),
        }
    }
}

/// Compiles the page's module and returns where it is.
pub(super) fn compile(workspace: &Workspace, build: Build) -> Result<PathBuf> {
    let (profile, folder) = build.profile();
    let mut cargo = shell::command(workspace, "cargo")?;
    cargo.args(["build", "--package", CRATE, "--target", WASM_TARGET, "--profile", profile]);
    if build != Build::Development {
        cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", release_flags(workspace));
        // Rhai's hasher draws its keys while it is compiled.
        cargo.env("CONST_RANDOM_SEED", "netsplit");
    }
    if build == Build::Release {
        cargo.args(["--features", "split"]);
    }
    shell::run(&mut cargo)?;
    Ok(workspace.cargo_target().join(WASM_TARGET).join(folder).join(format!("{CRATE}.wasm")))
}

/// wasm-split reads the linker's relocations. Names that tell generic functions apart help whoever looks for what keeps
/// code in the main module. Panics need not say on whose machine the page was built.
fn release_flags(workspace: &Workspace) -> String {
    let mut flags = "-Csymbol-mangling-version=v0 -Clink-arg=--emit-relocs".to_owned();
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

/// Writes the module as browsers take it, and the script that loads it, into a folder: `name_bg.wasm` and `name.js`.
pub(crate) fn bind(module: &Path, folder: &Path, name: &str, build: Build) -> Result<()> {
    let mut bindgen = Bindgen::new();
    // Parts import the table and the stack pointer from the main module.
    bindgen.keep_lld_exports(build == Build::Release).remove_name_section(build != Build::Development);
    let bound = bindgen.input_path(module).out_name(name).typescript(false).demangle(false).web(true);
    bound
        .and_then(|bindgen| bindgen.generate(folder))
        .with_context(|| format!("wasm-bindgen could not join {} to the browser", module.display()))
}

/// A name that is another if the module is.
pub(super) fn name(module: &Path) -> Result<String> {
    let bytes = fs::read(module).with_context(|| format!("could not read {}", module.display()))?;
    Ok(format!("{CRATE}-{}", &HEXLOWER.encode(&Sha256::digest(bytes))[..16]))
}
