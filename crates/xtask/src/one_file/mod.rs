//! The page as one file, for places without a server: teachers mail it, and open it from a disk.
//!
//! Scripts, style sheet and icon stand inline; each module is packed with gzip and written as text. The policy allows these
//! very scripts and this style sheet, and no address at all but a `#src=` file that a person has confirmed.

mod page;

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use data_encoding::BASE64;
use flate2::Compression;
use flate2::write::GzEncoder;

use crate::csp::{self, Place};
use crate::program::Program;
use crate::workspace::Workspace;
use crate::{editor, npm_tools, tables};
use page::Page;

/// What the file is called, beside index.html.
pub(crate) const NAME: &str = "netsplit.html";

/// Stands behind the script of wasm-bindgen.
const STARTER: &str = "www/boot/one.js";

/// Writes the page in `staging`, which is finished but for its policy, once more as one file.
pub(crate) fn write(workspace: &Workspace, staging: &Path, program: &Program) -> Result<()> {
    let mut page = Page::new(text(&staging.join("index.html"))?);
    page.put_scripts_inline(|name| text(&staging.join(name)))?;
    page.put_styles_inline(|name| text(&staging.join(name)))?;
    page.put_icon_inline(|name| read(&staging.join(name)))?;
    page.drop_what_is_fetched();
    for module in &program.modules {
        let name = module.file_name().unwrap_or_default().to_string_lossy();
        page.append_module(&name, &BASE64.encode(&gzip(&read(module)?)?));
    }
    for (code, table) in tables::texts(workspace)? {
        page.append_words(code, &table)?;
    }
    page.append_script(&editor::script(workspace)?)?;
    page.append_script(&start_script(workspace, &program.source)?)?;
    let html = csp::with_policy(&page.finish()?, Place::OneFile)?;
    let path = staging.join(NAME);
    fs::write(&path, html).with_context(|| format!("could not write {}", path.display()))
}

/// The script of wasm-bindgen and what starts it, shortened if the tool for it is there.
fn start_script(workspace: &Workspace, script: &str) -> Result<String> {
    let script = format!("{script}\n{}", text(&workspace.path(STARTER))?);
    if !npm_tools::are_installed(workspace) {
        return Ok(script);
    }
    let folder = workspace.path("target/one-file");
    fs::create_dir_all(&folder).context("could not make target/one-file")?;
    let path: PathBuf = folder.join("start.js");
    fs::write(&path, script).with_context(|| format!("could not write {}", path.display()))?;
    // The script makes addresses of the names of parts, and the address of this file may be no base for that.
    npm_tools::minify_module(workspace, &path, &["--define:import.meta.url=\"file:///\""])?;
    text(&path)
}

fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    encoder.finish().context("could not pack the module")
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("could not read {}", path.display()))
}

fn text(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))
}
