//! One page of notes, built with five tools. The page is the first of each site, so its relative URLs are the same
//! in all of them.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result};

use super::{Recipe, Sample, folder, picture};
use crate::workspace::Workspace;
use crate::{browsers, files, shell};

const NOTES: &str = "courses/notes/notes.md";

pub(super) const RECIPES: [Recipe; 5] = [
    Recipe { name: "notes-mkdocs", tool: "mkdocs", page: "docs/netsplit", build: mkdocs },
    Recipe { name: "notes-docusaurus", tool: "docusaurus", page: "static/netsplit", build: docusaurus },
    Recipe { name: "notes-vitepress", tool: "vitepress", page: "public/netsplit", build: vitepress },
    Recipe { name: "notes-marp", tool: "marp", page: "netsplit", build: marp },
    Recipe { name: "notes-pandoc", tool: "pandoc", page: "netsplit", build: pandoc },
];

fn mkdocs(workspace: &Workspace, sample: &Sample) -> Result<()> {
    files::copy(&workspace.path(NOTES), &sample.source.join("docs/index.md"))?;
    super::mkdocs(workspace, sample)
}

fn docusaurus(workspace: &Workspace, sample: &Sample) -> Result<()> {
    let docs = sample.source.join("docs");
    fs::create_dir(&docs).with_context(|| format!("could not create {}", docs.display()))?;
    files::copy(&workspace.path(NOTES), &docs.join("index.md"))?;
    let mut docusaurus = npm_program(workspace, "docusaurus")?;
    // It would ask the registry for a newer version of itself.
    docusaurus.env("NO_UPDATE_NOTIFIER", "1").current_dir(folder(workspace));
    shell::run(docusaurus.arg("build").arg(&sample.source).arg("--out-dir").arg(&sample.built))
}

fn vitepress(workspace: &Workspace, sample: &Sample) -> Result<()> {
    // Vite takes a relative URL of an image for the name of a package.
    let notes = read_notes(workspace)?.replace("<img src=\"netsplit/", "<img src=\"/netsplit/");
    fs::write(sample.source.join("index.md"), notes).context("could not write index.md")?;
    let mut vitepress = npm_program(workspace, "vitepress")?;
    shell::run(vitepress.arg("build").arg(&sample.source).arg("--outDir").arg(&sample.built))
}

/// Builds slides with live fences, slides with pictures, and a PDF of the latter.
fn marp(workspace: &Workspace, sample: &Sample) -> Result<()> {
    let head = fs::read_to_string(sample.source.join("head.md")).context("could not read head.md")?;
    let notes = read_notes(workspace)?;
    files::copy(&sample.source, &sample.built)?;
    fs::write(sample.built.join("notes.md"), head + &notes).context("could not write the slides")?;
    make_pictures(workspace, sample, "--page netsplit/ --theme light --size 1100x480")?;
    let browser = browsers::chromium(workspace).context("Marp needs Chromium to make a PDF")?;
    for words in [
        "notes.md --html --output index.html",
        "pictures.md --html --output pictures.html",
        "pictures.md --html --allow-local-files --output notes.pdf",
    ] {
        let mut marp = npm_program(workspace, "marp")?;
        // Without a terminal, it would wait for slides on standard input.
        marp.args(words.split(' ')).arg("--no-stdin").arg("--browser-path").arg(&browser);
        shell::run(marp.current_dir(&sample.built))?;
    }
    Ok(())
}

/// Builds a page with live fences, a page with pictures, and a PDF through LaTeX.
fn pandoc(workspace: &Workspace, sample: &Sample) -> Result<()> {
    files::copy(&sample.source, &sample.built)?;
    files::copy(&workspace.path(NOTES), &sample.built.join("notes.md"))?;
    let html = "--standalone --metadata pagetitle=Notes --include-in-header head.html";
    let run = |words: String| {
        shell::run(shell::command(workspace, "pandoc")?.args(words.split(' ')).current_dir(&sample.built))
    };
    run(format!("notes.md {html} --output index.html"))?;
    make_pictures(workspace, sample, "--page netsplit/ --theme print")?;
    run(format!("pictures.md {html} --output pictures.html"))?;
    run("pictures.md --output notes.pdf".to_owned())
}

/// Turns notes.md of a built sample into pictures.md and its pictures.
fn make_pictures(workspace: &Workspace, sample: &Sample, options: &str) -> Result<()> {
    picture(workspace, &sample.built.join("notes.md"), &sample.built.join("pictures.md"), options)
}

fn read_notes(workspace: &Workspace) -> Result<String> {
    fs::read_to_string(workspace.path(NOTES)).with_context(|| format!("could not read {NOTES}"))
}

fn npm_program(workspace: &Workspace, name: &str) -> Result<Command> {
    shell::command(workspace, &folder(workspace).join("node_modules/.bin").join(name).to_string_lossy())
}
