//! Splits the release module with wasm-split at the boundaries listed in `netsplit-web/src/parts.rs`.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use super::module::{self, Build};
use crate::program::Program;
use crate::release_tools::ReleaseTools;
use crate::workspace::Workspace;
use crate::{first_load, npm_tools, wasm_opt};

/// File stem of the script and the main module, as wasm-bindgen names them: `page.js` and `page_bg.wasm`.
const STEM: &str = "page";
/// Lists the files of each part, for `cargo xtask size`.
pub(crate) const PARTS: &str = "parts.json";
/// The script in which wasm-split loads the parts, until it is bundled.
const LOADER: &str = "./__wasm_split.js";
/// The replacement for `fetch` that the script calls.
const FETCH: &str = "www/boot/fetch_module.js";

/// Writes the script, the main module and the parts to a subfolder of `staging`, and returns the script's
/// path without the extension. wasm-split chooses the file names, so the content hash goes in the folder's
/// name.
pub(super) fn write(workspace: &Workspace, linked: &Path, staging: &Path) -> Result<String> {
    let folder = staging.join("unnamed");
    let main = folder.join("main.wasm");
    let script = format!("./{STEM}.js");
    let parts = ReleaseTools::build(workspace)?.split(linked, &main, &script, LOADER)?;
    fs::write(folder.join(PARTS), parts).context("could not list the parts")?;

    module::bind(&main, &folder, STEM, Build::Release)?;
    fs::remove_file(&main).with_context(|| format!("could not remove {}", main.display()))?;
    wasm_opt::run(workspace, &Program::find(&folder)?.modules)?;
    let bound = folder.join(format!("{STEM}_bg.wasm"));
    let length = fs::metadata(&bound).context("the main module is missing")?.len();
    let options = [format!("--inject:{FETCH}"), format!("--define:MAIN_MODULE_BYTES={length}")];
    npm_tools::bundle(workspace, &folder.join(&script), &options)?;
    fs::remove_file(folder.join(LOADER)).with_context(|| format!("could not remove {LOADER}"))?;

    let name = format!("{}-{}", module::CRATE, hash(&folder)?);
    fs::rename(&folder, staging.join(&name)).with_context(|| format!("could not create {name}"))?;
    Ok(format!("{name}/{STEM}"))
}

fn hash(folder: &Path) -> Result<String> {
    let mut digest = Sha256::new();
    for (name, bytes) in first_load::read_page(folder)? {
        digest.update(name);
        digest.update(Sha256::digest(bytes));
    }
    Ok(HEXLOWER.encode(&digest.finalize()[..8]))
}
