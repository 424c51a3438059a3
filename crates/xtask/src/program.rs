//! The program of a bundled page: its modules, and the script that wasm-bindgen generated for them.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::first_load;

/// wasm-bindgen names the script `x.js` and its module `x_bg.wasm`.
const MAIN_END: &str = "_bg.wasm";

/// The program found in a folder produced by either Trunk or `cargo xtask build`.
pub(crate) struct Program {
    /// The main module and the modules of the lazily loaded parts.
    pub(crate) modules: Vec<PathBuf>,
    /// The script's path within the page's folder, with forward slashes and without the extension.
    pub(crate) stem: String,
    pub(crate) script: PathBuf,
    /// The script's source before a release minifies its identifiers.
    pub(crate) source: String,
}

impl Program {
    pub(crate) fn find(staging: &Path) -> Result<Self> {
        let names: Vec<_> = first_load::read_page(staging)?.into_keys().collect();
        let stem = names.iter().find_map(|name| name.strip_suffix(MAIN_END));
        let stem = stem.with_context(|| format!("no file in {} ends in {MAIN_END}", staging.display()))?;
        let script = staging.join(format!("{stem}.js"));
        let source = fs::read_to_string(&script).with_context(|| format!("could not read {stem}.js"))?;
        let modules = names.iter().filter(|name| name.ends_with(".wasm")).map(|name| staging.join(name));
        Ok(Self { modules: modules.collect(), stem: stem.to_owned(), script, source })
    }
}
