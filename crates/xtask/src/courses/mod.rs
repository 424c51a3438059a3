//! The course material samples: each is built according to its recipe, with the page included among its files.

mod notes;
pub(crate) mod quarto;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::command_line::CommandLine;
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{files, python, shell};

/// The packages that provide the tools. Marp prints with a browser.
const NEEDS: [Need; 6] = [
    Need::PythonPackages,
    Need::NpmPackages,
    Need::CoursePackages,
    Need::Pandoc,
    Need::Quarto,
    Need::Browser,
];

/// How one sample is built.
struct Recipe {
    /// The name of the built sample's folder.
    name: &'static str,
    /// The tool's folder in courses/.
    tool: &'static str,
    /// The location of the page within the sources, as specified by the recipe.
    page: &'static str,
    build: fn(&Workspace, &Sample) -> Result<()>,
}

const CHAPTERS: [Recipe; 5] = [
    Recipe { name: "mdbook", tool: "mdbook", page: "src/netsplit", build: mdbook },
    Recipe { name: "mkdocs", tool: "mkdocs", page: "docs/netsplit", build: mkdocs },
    Recipe { name: "sphinx", tool: "sphinx", page: "_static/netsplit", build: sphinx },
    Recipe { name: "reveal", tool: "reveal", page: "netsplit", build: reveal },
    Recipe { name: "quarto", tool: "quarto", page: "netsplit", build: quarto::build },
];

/// A sample that is being built.
struct Sample {
    /// The sources with the page in place.
    source: PathBuf,
    /// The built site.
    built: PathBuf,
}

/// Builds all samples with the page in dist/.
pub(crate) fn build(workspace: &Workspace) -> Result<()> {
    setup::ensure(workspace, &NEEDS, Report::MissingOnly)?;
    let page = workspace.dist();
    ensure!(
        page.join("index.html").is_file(),
        "there is no page to put into the samples: `cargo xtask build --release` builds it"
    );
    for recipe in CHAPTERS.iter().chain(&notes::RECIPES) {
        let sample = Sample {
            source: workspace.path("target/courses/sources").join(recipe.name),
            built: folder(workspace).join(recipe.name),
        };
        for stale in [&sample.source, &sample.built] {
            files::clear(stale)?;
        }
        files::copy(&workspace.path("courses").join(recipe.tool), &sample.source)?;
        files::copy(&page, &sample.source.join(recipe.page))?;
        (recipe.build)(workspace, &sample).with_context(|| format!("the sample {} failed", recipe.name))?;
    }
    println!("\nthe samples are in {}", folder(workspace).display());
    Ok(())
}

/// Returns the output folder of the samples, which has one subfolder per sample.
pub(crate) fn folder(workspace: &Workspace) -> PathBuf {
    workspace.path("target/courses")
}

/// Writes a copy of a document with pictures in the place of its fences.
fn picture(workspace: &Workspace, document: &Path, copy: &Path, options: &str) -> Result<()> {
    CommandLine::build(workspace)?.picture(document, copy, options)
}

fn mdbook(workspace: &Workspace, sample: &Sample) -> Result<()> {
    let mut mdbook = shell::command(workspace, &python::program(workspace, "mdbook"))?;
    shell::run(mdbook.arg("build").arg(&sample.source).arg("--dest-dir").arg(&sample.built))
}

fn mkdocs(workspace: &Workspace, sample: &Sample) -> Result<()> {
    let mut mkdocs = shell::command(workspace, &python::program(workspace, "mkdocs"))?;
    // Suppress the announcement of another program that the theme prints on every run.
    mkdocs.env("NO_MKDOCS_2_WARNING", "1");
    mkdocs.args(["build", "--quiet", "--config-file"]).arg(sample.source.join("mkdocs.yml"));
    shell::run(mkdocs.arg("--site-dir").arg(&sample.built))
}

fn sphinx(workspace: &Workspace, sample: &Sample) -> Result<()> {
    let mut sphinx = shell::command(workspace, &python::program(workspace, "sphinx-build"))?;
    // Any warning would indicate an error in the recipe.
    sphinx.args(["--quiet", "--fail-on-warning"]).arg(&sample.source).arg(&sample.built);
    shell::run(&mut sphinx)
}

/// Slides need no build step; reveal.js is copied next to them.
fn reveal(workspace: &Workspace, sample: &Sample) -> Result<()> {
    files::copy(&sample.source, &sample.built)?;
    files::copy(&workspace.path("node_modules/reveal.js/dist"), &sample.built.join("reveal"))
}
