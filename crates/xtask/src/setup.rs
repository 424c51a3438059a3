//! Setup: the prerequisites of the commands, and how to detect and install each.

use std::panic::resume_unwind;
use std::thread;

use anyhow::{Result, ensure};

use crate::courses::quarto;
use crate::workspace::Workspace;
use crate::{bindgen_programs, browsers, cargo_tools, npm, python, rust, shell, system};

/// Something outside this repository that a command needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Need {
    Rustfmt,
    Clippy,
    WasmTarget,
    WasmBindgen,
    WasmPack,
    Trunk,
    MdBook,
    Browser,
    Firefox,
    Geckodriver,
    WebKit,
    NpmPackages,
    PythonPackages,
    CoursePackages,
    Pandoc,
    Quarto,
}

use Need::{
    Browser, Clippy, CoursePackages, Firefox, Geckodriver, MdBook, NpmPackages, Pandoc, PythonPackages,
    Quarto, Rustfmt, Trunk, WasmBindgen, WasmPack, WasmTarget, WebKit,
};

/// What `cargo xtask setup` installs. `CoursePackages`, `Pandoc` and `Quarto` are large and only build the course
/// samples, so those install them when they are built.
pub(crate) const EVERYTHING: [Need; 13] = [
    Rustfmt,
    Clippy,
    WasmTarget,
    WasmBindgen,
    WasmPack,
    Browser,
    Firefox,
    Geckodriver,
    WebKit,
    NpmPackages,
    PythonPackages,
    Trunk,
    MdBook,
];

/// Whether to report prerequisites that are already installed.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Report {
    All,
    MissingOnly,
}

/// Installs any missing `needs`, and reports what it installs and why. Compiling is CPU-bound and downloading
/// is network-bound, so the two run concurrently.
pub(crate) fn ensure(workspace: &Workspace, needs: &[Need], report: Report) -> Result<()> {
    let mut missing = Vec::new();
    for need in needs {
        if need.can_be_spared(workspace)? {
            println!("skipped  {}: install it to run the tests in it too", need.what());
        } else if !need.is_met(workspace)? {
            println!("missing  {}", need.what());
            missing.push(*need);
        } else if report == Report::All {
            println!("ready    {}", need.what());
        }
    }
    let (compiled, fetched): (Vec<_>, Vec<_>) = missing.into_iter().partition(|need| need.is_compiled());
    thread::scope(|scope| {
        let fetching = scope.spawn(|| install_all(workspace, &fetched));
        install_all(workspace, &compiled)?;
        fetching.join().unwrap_or_else(|panic| resume_unwind(panic))
    })
}

fn install_all(workspace: &Workspace, needs: &[Need]) -> Result<()> {
    for need in needs {
        need.install(workspace)?;
        ensure!(
            need.is_met(workspace)?,
            "{} is still missing after installation; run `cargo xtask setup` to try again",
            need.what()
        );
    }
    Ok(())
}

impl Need {
    /// Returns the name and purpose shown to the user during installation.
    fn what(self) -> &'static str {
        match self {
            Rustfmt => "rustfmt, which checks formatting",
            Clippy => "clippy, whose warnings are errors here",
            WasmTarget => "Rust's wasm32 target, which the page is compiled to",
            WasmBindgen => "wasm-bindgen, which runs tests in a browser (about a minute, once)",
            WasmPack => {
                "wasm-pack, which builds and starts those tests (a few minutes without micromamba, once)"
            }
            Trunk => {
                "Trunk, which reloads the page on every change (several minutes without micromamba, once)"
            }
            MdBook => "mdBook, which builds the manual (a few minutes without micromamba, once)",
            Browser => "Chromium and its driver, which the browser tests use",
            Firefox => "Firefox, in which some of the tests run",
            Geckodriver => "geckodriver, which controls Firefox (a few minutes without micromamba, once)",
            WebKit => "WebKitGTK with its driver and Xvfb, which stand in for Safari",
            NpmPackages => {
                "npm packages: wasm-opt and esbuild for the release, Biome and TypeScript to check scripts, axe-core and two fonts for the stories, reveal.js"
            }
            PythonPackages => "Python packages: mdBook, MkDocs and Sphinx, which build the course samples",
            CoursePackages => "npm packages: Docusaurus, Marp and VitePress, which build the course samples",
            Pandoc => {
                "Pandoc with rsvg-convert and pdflatex, which make a sample PDF, and pdftotext to read it"
            }
            Quarto => "Quarto, which builds a course sample",
        }
    }

    /// Returns whether this may have to be built from source.
    fn is_compiled(self) -> bool {
        matches!(self, WasmBindgen | WasmPack | Geckodriver | Trunk | MdBook)
    }

    /// A further browser is only tested if it is installed or can be installed without user interaction.
    fn can_be_spared(self, workspace: &Workspace) -> Result<bool> {
        let lacks_browser = match self {
            Firefox | Geckodriver => !browsers::has_firefox(workspace),
            WebKit => browsers::webkit_driver(workspace).is_none(),
            _ => false,
        };
        Ok(lacks_browser && !system::can_install(workspace)?)
    }

    fn is_met(self, workspace: &Workspace) -> Result<bool> {
        Ok(match self {
            Rustfmt => rust::has_component(workspace, "fmt")?,
            Clippy => rust::has_component(workspace, "clippy")?,
            WasmTarget => rust::has_wasm_target(workspace)?,
            WasmBindgen => bindgen_programs::are_installed(workspace)?,
            WasmPack => cargo_tools::wasm_pack().is_installed(workspace)?,
            Trunk => cargo_tools::trunk().is_installed(workspace)?,
            MdBook => cargo_tools::mdbook().is_installed(workspace)?,
            Browser => browsers::has_chromium_and_driver(workspace),
            Firefox => browsers::has_firefox(workspace),
            Geckodriver => cargo_tools::geckodriver().is_installed(workspace)?,
            WebKit => browsers::webkit_driver(workspace).is_some(),
            NpmPackages => npm::has_packages(workspace)?,
            PythonPackages => python::has_packages(workspace),
            CoursePackages => npm::has_course_packages(workspace)?,
            Pandoc => ["pandoc", "rsvg-convert", "pdflatex", "pdftotext"]
                .iter()
                .all(|program| shell::find(workspace, program).is_some()),
            Quarto => quarto::is_installed(workspace)?,
        })
    }

    fn install(self, workspace: &Workspace) -> Result<()> {
        match self {
            Rustfmt => rust::add(workspace, "component", "rustfmt"),
            Clippy => rust::add(workspace, "component", "clippy"),
            WasmTarget => rust::add(workspace, "target", rust::WASM_TARGET),
            WasmBindgen => bindgen_programs::install(workspace),
            WasmPack => cargo_tools::wasm_pack().install(workspace),
            Trunk => cargo_tools::trunk().install(workspace),
            MdBook => cargo_tools::mdbook().install(workspace),
            Browser => system::CHROMIUM.install(workspace),
            Firefox => system::FIREFOX.install(workspace),
            Geckodriver => cargo_tools::geckodriver().install(workspace),
            WebKit => system::apt_install(workspace, &system::WEBKIT),
            NpmPackages => npm::install(workspace),
            PythonPackages => python::install(workspace),
            CoursePackages => npm::install_course_packages(workspace),
            Pandoc => system::PANDOC.install(workspace),
            Quarto => quarto::install(workspace),
        }
    }
}
