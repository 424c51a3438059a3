//! Splits a release module with wasm-split at its lazy parts. Those of the page are in `netsplit-web/src/parts.rs`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use wasm_encoder::{CustomSection, Module};

use super::module::{self, Build};
use crate::program::Program;
use crate::release_tools::ReleaseTools;
use crate::workspace::Workspace;
use crate::{first_load, npm_tools, wasm_opt};

/// File stem of the script and the main module, as wasm-bindgen names them: `page.js` and `page_bg.wasm`.
const STEM: &str = "page";
/// Lists the files of each split, for the script and for `cargo xtask size`.
pub(crate) const PARTS: &str = "parts.json";
/// The script in which wasm-split loads the parts, until it is bundled.
const LOADER: &str = "./__wasm_split.js";
/// The replacement for `fetch` that the script calls.
const FETCH: &str = "www/boot/fetch_module.js";
/// Modules of up to this many bytes share a file, a *pack*. Most modules that parts share are far smaller.
const MOST_PACKED: usize = 4_000;
/// The limit for the first pack, which every visitor downloads.
const MOST_PACKED_FIRST: usize = 3_200;
/// A small module is in the pack of the first of these groups of splits that needs it, or else in a last one. So a lab
/// waits only for the first pack.
const PACKS: [&[&str]; 5] = [
    &["raft", "register", "quorums", "verdicts"],
    &["protocols"],
    &["script", "lessons"],
    &["controls"],
    &["sequences", "diagram", "services"],
];

/// Writes the script, the main module and the parts to a subfolder of `staging`, and returns the script's
/// path without the extension. wasm-split chooses the file names, so the content hash goes in the folder's
/// name.
pub(super) fn write(workspace: &Workspace, package: &str, linked: &Path, staging: &Path) -> Result<String> {
    let folder = staging.join("unnamed");
    let main = folder.join("main.wasm");
    let script = format!("./{STEM}.js");
    let parts = ReleaseTools::build(workspace)?.split(linked, &main, &script, LOADER)?;

    module::bind(&main, &folder, STEM, Build::Release)?;
    fs::remove_file(&main).with_context(|| format!("could not remove {}", main.display()))?;
    wasm_opt::run(workspace, &Program::find(&folder)?.modules)?;
    let bound = folder.join(format!("{STEM}_bg.wasm"));
    let length = fs::metadata(&bound).context("the main module is missing")?.len();
    let mut parts = serde_json::from_slice(parts.as_ref()).context("could not read the list of parts")?;
    let packs = serde_json::to_string(&pack_small_modules(&folder, &mut parts)?)?;
    fs::write(folder.join(PARTS), serde_json::to_vec(&parts)?).context("could not list the parts")?;
    // A file, since Windows limits the length of a command line.
    let table = folder.join("packs.json");
    fs::write(&table, packs).context("could not list the packs")?;
    let options = [
        format!("--alias:module-packs={}", table.display()),
        format!("--alias:split-files={}", folder.join(PARTS).display()),
        format!("--inject:{FETCH}"),
        format!("--define:MAIN_MODULE_BYTES={length}"),
    ];
    npm_tools::bundle(workspace, &folder.join(&script), &options)?;
    for bundled in [folder.join(LOADER), table] {
        fs::remove_file(&bundled).with_context(|| format!("could not remove {}", bundled.display()))?;
    }

    let name = format!("{package}-{}", hash(&folder)?);
    fs::rename(&folder, staging.join(&name)).with_context(|| format!("could not create {name}"))?;
    Ok(format!("{name}/{STEM}"))
}

/// Moves the modules that are not worth a request into packs, which take their place in the parts. Returns the file
/// names of each pack's modules.
///
/// A pack is a module too, with a custom section for each, so that it is fetched, cached and embedded like the others.
fn pack_small_modules(
    folder: &Path,
    parts: &mut BTreeMap<String, Vec<String>>,
) -> Result<BTreeMap<String, Vec<String>>> {
    let mut packs = BTreeMap::<String, (Module, Vec<String>)>::new();
    for (name, bytes) in first_load::read_page(folder)? {
        let Some(stem) = name.strip_suffix(".wasm").filter(|_| bytes.len() <= MOST_PACKED) else { continue };
        let has_it =
            |split: &&str| parts.get(*split).is_some_and(|stems| stems.iter().any(|other| other == stem));
        let group = PACKS.iter().position(|splits| splits.iter().any(has_it)).unwrap_or(PACKS.len());
        if group == 0 && bytes.len() > MOST_PACKED_FIRST {
            continue;
        }
        let pack = format!("pack_{group}");
        for stems in parts.values_mut().filter(|stems| stems.iter().any(|other| other == stem)) {
            stems.retain(|other| other != stem && *other != pack);
            stems.push(pack.clone());
        }
        fs::remove_file(folder.join(&name)).with_context(|| format!("could not remove {name}"))?;
        let (module, names) = packs.entry(pack).or_default();
        module.section(&CustomSection { name: name.as_str().into(), data: bytes.into() });
        names.push(name);
    }
    let write = |(stem, (module, names)): (String, (Module, _))| {
        let name = format!("{stem}.wasm");
        fs::write(folder.join(&name), module.finish()).with_context(|| format!("could not write {name}"))?;
        Ok((name, names))
    };
    packs.into_iter().map(write).collect()
}

fn hash(folder: &Path) -> Result<String> {
    let mut digest = Sha256::new();
    for (name, bytes) in first_load::read_page(folder)? {
        digest.update(name);
        digest.update(Sha256::digest(bytes));
    }
    Ok(HEXLOWER.encode(&digest.finalize()[..8]))
}
