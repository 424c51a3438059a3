//! What a release does to the page: a smaller module in two halves, and shorter texts.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use crate::bundle::Build;
use crate::module_split::{self, Halves, Profile};
use crate::one_file::Whole;
use crate::workspace::Workspace;
use crate::{glue, npm_tools, profile, stylesheet};

/// In the name of each file that a browser fetches after the first load, and in no other.
pub(crate) const LATE_MARK: &str = "_late.";
const MODULE_END: &str = "_bg.wasm";

/// Makes the page in `staging` as light as it can be, and returns what was split. Without the tools of npm it is not
/// optimised, and without a browser it stays in one piece: heavier, and no different.
pub(crate) fn lighten(workspace: &Workspace, staging: &Path, build: Build) -> Result<Whole> {
    let module = find_module(staging)?;
    if !npm_tools::are_installed(workspace) {
        println!("wasm-opt and esbuild are not installed, so the page stays heavier: `npm ci` adds them");
        strip(&module, &[])?;
        return Whole::read(staging);
    }
    let linked = read(&module)?;
    strip(&module, &module_split::NEEDED)?;
    npm_tools::wasm_opt(workspace, &module)?;
    let whole = Whole::read(staging)?;
    match (build == Build::Release).then(|| profile::of(workspace, staging, &module)) {
        Some(Ok(profile)) => {
            split(workspace, &module, &linked, &profile)?;
            split_styles(staging)?;
        }
        Some(Err(why)) => {
            println!("the page stays in one piece, because no browser showed what runs first: {why:#}");
            strip(&module, &[])?;
        }
        None => strip(&module, &[])?,
    }
    npm_tools::minify_all(workspace, staging)?;
    Ok(whole)
}

/// Removes names, relocations and all other custom sections but the `kept` from a module.
fn strip(module: &Path, kept: &[&str]) -> Result<()> {
    let bare = module_split::without_custom_sections(&read(module)?, kept)?;
    fs::write(module, bare).with_context(|| format!("could not write {}", module.display()))
}

/// Puts the first half in the module's place and the others beside it. All files of the module get names that
/// change with what they hold: a browser may keep some of them from the last version, and another build of the same
/// module may be split elsewhere.
fn split(workspace: &Workspace, module: &Path, linked: &[u8], profile: &Profile) -> Result<()> {
    let Halves { first, late, engine, renamed } = module_split::split(&read(module)?, linked, profile)?;
    let name = file_name(module)?.strip_suffix(MODULE_END).context("the module is not named as one")?;
    let split_name =
        format!("{name}-{}", &HEXLOWER.encode(&Sha256::digest([&*first, &*late, &*engine].concat()))[..8]);
    let script = script_of(module);
    let text = read_text(&script)?;
    let late_file = format!("{split_name}{LATE_MARK}wasm");
    let engine_file = format!("{split_name}-engine{LATE_MARK}wasm");
    let joined = glue::for_halves(workspace, &text, &renamed, [&late_file, &engine_file])?;
    for path in [module, &script] {
        fs::remove_file(path).with_context(|| format!("could not remove {}", path.display()))?;
    }
    let page = module.with_file_name("index.html");
    let html = read_text(&page)?.replace(name, &split_name);
    for (file, bytes) in [
        (format!("{split_name}{MODULE_END}"), first),
        (late_file, late),
        (engine_file, engine),
        (format!("{split_name}.js"), joined.into_bytes()),
        ("index.html".to_owned(), html.into_bytes()),
    ] {
        fs::write(module.with_file_name(&file), bytes).with_context(|| format!("could not write {file}"))?;
    }
    Ok(())
}

/// Puts the style of what comes late beside that of the rest, from where www/boot/late.js fetches it.
fn split_styles(staging: &Path) -> Result<()> {
    let path = find(staging, ".css")?;
    let css = read_text(&path)?;
    let (first, late) =
        css.split_once(stylesheet::CUT).context("the style sheet says nowhere what is late")?;
    for (path, css) in [(&path, first), (&late_style(&path), late)] {
        fs::write(path, css).with_context(|| format!("could not write {}", path.display()))?;
    }
    Ok(())
}

/// Where the late part of a style sheet lies.
pub(crate) fn late_style(path: &Path) -> PathBuf {
    let name =
        path.file_name().unwrap_or_default().to_string_lossy().replace(".css", &format!("{LATE_MARK}css"));
    path.with_file_name(name)
}

/// wasm-bindgen names the script `x.js` and its module `x_bg.wasm`.
pub(crate) fn script_of(module: &Path) -> PathBuf {
    let name = module.file_name().unwrap_or_default().to_string_lossy().replace(MODULE_END, ".js");
    module.with_file_name(name)
}

/// The module of the page.
pub(crate) fn find_module(staging: &Path) -> Result<PathBuf> {
    find(staging, MODULE_END)
}

/// The one file in the page's own folder whose name ends so.
fn find(staging: &Path, ending: &str) -> Result<PathBuf> {
    for entry in fs::read_dir(staging).with_context(|| format!("could not list {}", staging.display()))? {
        let path = entry?.path();
        if path.to_string_lossy().ends_with(ending) {
            return Ok(path);
        }
    }
    bail!("{} holds no file whose name ends in {ending}", staging.display())
}

fn file_name(path: &Path) -> Result<&str> {
    path.file_name().and_then(|name| name.to_str()).context("a file of the page has no readable name")
}

fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("could not read {}", path.display()))
}
