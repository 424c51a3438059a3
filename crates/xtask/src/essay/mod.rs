//! The essay in `learn/`, built as the manual tells teachers to build their notes: `netsplit picture` turns the fences
//! into pictures, a Markdown library writes the HTML, and `embed.js` makes the pictures live.

mod chapter;

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::bundle::Build;
use crate::command_line::CommandLine;
use crate::workspace::Workspace;
use crate::{files, html};

/// The essay's folder, both in the repository and beside index.html.
pub(crate) const FOLDER: &str = "learn/";
pub(crate) const CHAPTERS: [&str; 3] = ["index", "quorums", "raft"];
const TEMPLATE: &str = "template.html";
const STYLE: &str = "essay.css";
/// A diagram is laid out for the column of a phone.
const OPTIONS: &str = "--page ../ --theme auto --size 358x700";

/// Tells the page that the essay will lie beside it. Without this, **Learn** opens the first lesson.
pub(crate) fn announce(page: &str) -> Result<String> {
    html::append_to_head(page, &format!("<meta name=\"essay\" content=\"{FOLDER}\">\n"))
}

/// The chapter whose source is this file of the repository.
pub(crate) fn chapter_in(source: &str) -> Option<&str> {
    source.strip_prefix(FOLDER)?.strip_suffix(".md").filter(|name| CHAPTERS.contains(name))
}

/// The address of a chapter, below the page's folder.
pub(crate) fn address(chapter: &str) -> String {
    if chapter == "index" { FOLDER.to_owned() } else { format!("{FOLDER}{chapter}.html") }
}

/// Builds the essay into the folder of a page. A preview keeps the fences, which play too, so that it need not wait for
/// the command line.
pub(crate) fn write(workspace: &Workspace, page: &Path, build: Build) -> Result<()> {
    ensure!(
        page.join("embed.js").is_file(),
        "the essay needs a page beside it: `cargo xtask build --release` builds both"
    );
    let netsplit = build.is_release().then(|| CommandLine::build(workspace)).transpose()?;
    let (sources, folder) = (workspace.path(FOLDER), page.join(FOLDER));
    files::clear(&folder)?;
    fs::create_dir_all(&folder).with_context(|| format!("could not create {}", folder.display()))?;
    let template = files::read(&sources.join(TEMPLATE))?;
    let read_picture = |file: &str| files::read(&folder.join(file));
    for name in CHAPTERS.map(|chapter| format!("{chapter}.md")) {
        let (source, copy) = (sources.join(&name), folder.join(&name));
        let markdown = match &netsplit {
            Some(netsplit) => illustrated(netsplit, &source, &copy)?,
            None => files::read(&source)?,
        };
        let html = chapter::page(&template, &markdown, read_picture)
            .with_context(|| format!("could not make a page of {FOLDER}{name}"))?;
        files::write(&copy.with_extension("html"), &html)?;
    }
    files::copy(&sources.join(STYLE), &folder.join(STYLE))
}

/// Returns a chapter with pictures in the place of its fences, and leaves only those pictures beside `copy`.
fn illustrated(netsplit: &CommandLine, source: &Path, copy: &Path) -> Result<String> {
    netsplit.picture(source, copy, OPTIONS)?;
    let markdown = files::read(copy)?;
    fs::remove_file(copy).with_context(|| format!("could not remove {}", copy.display()))?;
    Ok(markdown)
}
