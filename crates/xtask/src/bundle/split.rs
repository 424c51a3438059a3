//! Splits the release module with wasm-split at the boundaries listed in `netsplit-web/src/parts.rs`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use data_encoding::{BASE64, HEXLOWER};
use sha2::{Digest, Sha256};

use super::module::{self, Build};
use crate::program::Program;
use crate::release_tools::ReleaseTools;
use crate::workspace::Workspace;
use crate::{first_load, npm_tools, wasm_opt};

/// File stem of the script and the main module, as wasm-bindgen names them: `page.js` and `page_bg.wasm`.
const STEM: &str = "page";
/// Lists the files of each split, for `cargo xtask size`.
pub(crate) const PARTS: &str = "parts.json";
/// The script in which wasm-split loads the parts, until it is bundled.
const LOADER: &str = "./__wasm_split.js";
/// The replacement for `fetch` that the script calls.
const FETCH: &str = "www/boot/fetch_module.js";
/// Modules of up to this many bytes go into the script. Most modules that parts share are far smaller.
const MOST_INLINED: usize = 1_500;

/// Writes the script, the main module and the parts to a subfolder of `staging`, and returns the script's
/// path without the extension. wasm-split chooses the file names, so the content hash goes in the folder's
/// name.
pub(super) fn write(workspace: &Workspace, linked: &Path, staging: &Path) -> Result<String> {
    let folder = staging.join("unnamed");
    let main = folder.join("main.wasm");
    let script = format!("./{STEM}.js");
    let parts = ReleaseTools::build(workspace)?.split(linked, &main, &script, LOADER)?;

    module::bind(&main, &folder, STEM, Build::Release)?;
    fs::remove_file(&main).with_context(|| format!("could not remove {}", main.display()))?;
    wasm_opt::run(workspace, &Program::find(&folder)?.modules)?;
    let bound = folder.join(format!("{STEM}_bg.wasm"));
    let length = fs::metadata(&bound).context("the main module is missing")?.len();
    // The script also compiles the inlined modules of a split in advance, so its list includes them.
    let all_files = folder.join("all_files.json");
    fs::write(&all_files, &parts).context("could not list the files of the splits")?;
    let mut parts = serde_json::from_slice(parts.as_ref()).context("could not read the list of parts")?;
    let inlined = serde_json::to_string(&take_small_modules(&folder, &mut parts)?)?;
    fs::write(folder.join(PARTS), serde_json::to_vec(&parts)?).context("could not list the parts")?;
    // A file, since Windows limits the length of a command line.
    let table = folder.join("inlined.json");
    fs::write(&table, inlined).context("could not list the inlined modules")?;
    let options = [
        format!("--alias:inlined-modules={}", table.display()),
        format!("--alias:split-files={}", all_files.display()),
        format!("--inject:{FETCH}"),
        format!("--define:MAIN_MODULE_BYTES={length}"),
    ];
    npm_tools::bundle(workspace, &folder.join(&script), &options)?;
    for bundled in [folder.join(LOADER), table, all_files] {
        fs::remove_file(&bundled).with_context(|| format!("could not remove {}", bundled.display()))?;
    }

    let name = format!("{}-{}", module::CRATE, hash(&folder)?);
    fs::rename(&folder, staging.join(&name)).with_context(|| format!("could not create {name}"))?;
    Ok(format!("{name}/{STEM}"))
}

/// Removes the modules that are not worth a request from the folder and from the parts, and returns them in base64,
/// by file name.
fn take_small_modules(
    folder: &Path,
    parts: &mut BTreeMap<String, Vec<String>>,
) -> Result<BTreeMap<String, String>> {
    let mut small = BTreeMap::new();
    for (name, bytes) in first_load::read_page(folder)? {
        if let Some(stem) = name.strip_suffix(".wasm").filter(|_| bytes.len() <= MOST_INLINED) {
            fs::remove_file(folder.join(&name)).with_context(|| format!("could not remove {name}"))?;
            parts.values_mut().for_each(|stems| stems.retain(|other| other != stem));
            small.insert(name, BASE64.encode(&bytes));
        }
    }
    Ok(small)
}

fn hash(folder: &Path) -> Result<String> {
    let mut digest = Sha256::new();
    for (name, bytes) in first_load::read_page(folder)? {
        digest.update(name);
        digest.update(Sha256::digest(bytes));
    }
    Ok(HEXLOWER.encode(&digest.finalize()[..8]))
}
