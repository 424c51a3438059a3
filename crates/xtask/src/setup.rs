//! Set-up: each thing a command can need, whether it is there, and how it gets there.

use std::panic::resume_unwind;
use std::thread;

use anyhow::{Result, ensure};

use crate::cargo_tools::{self, CargoTool};
use crate::workspace::Workspace;
use crate::{debian, npm, python, rust};

/// Something outside this repository that a command needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Need {
    Rustfmt,
    Clippy,
    WasmTarget,
    WasmBindgen,
    Trunk,
    Browser,
    Firefox,
    Geckodriver,
    NpmPackages,
    PythonPackages,
}

use Need::{
    Browser, Clippy, Firefox, Geckodriver, NpmPackages, PythonPackages, Rustfmt, Trunk, WasmBindgen,
    WasmTarget,
};

pub(crate) const EVERYTHING: [Need; 10] = [
    Rustfmt,
    Clippy,
    WasmTarget,
    WasmBindgen,
    Browser,
    Firefox,
    Geckodriver,
    NpmPackages,
    PythonPackages,
    Trunk,
];

/// Whether things that are already there are mentioned.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Report {
    All,
    MissingOnly,
}

/// Installs those of `needs` that are missing, and says what and why. What is compiled here keeps the processor busy,
/// and what comes ready to run the network, so both happen at once.
pub(crate) fn ensure(workspace: &Workspace, needs: &[Need], report: Report) -> Result<()> {
    let mut missing = Vec::new();
    for need in needs {
        if need.can_be_spared(workspace)? {
            println!("skipped  {}: install it, and the tests run in it too", need.what());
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
            "{} is still missing after its installation; `cargo xtask setup` tries again",
            need.what()
        );
    }
    Ok(())
}

impl Need {
    /// Its name and its reason, for the person who watches it being installed.
    fn what(self) -> &'static str {
        match self {
            Rustfmt => "rustfmt, checks the formatting",
            Clippy => "clippy, whose warnings are errors here",
            WasmTarget => "the wasm32 target of Rust, which the page is compiled to",
            WasmBindgen => "wasm-bindgen, runs tests inside a browser (a minute or two, once)",
            Trunk => "Trunk, reloads the page when its source changes (several minutes, once)",
            Browser => "Chromium and its driver, which the browser tests steer",
            Firefox => "Firefox, in which some of the tests run",
            Geckodriver => "geckodriver, which steers Firefox (without micromamba a few minutes, once)",
            NpmPackages => {
                "npm packages: wasm-opt and esbuild for the release, Biome and TypeScript to check scripts, axe-core for accessibility tests, reveal.js"
            }
            PythonPackages => "Python packages: mdBook, MkDocs and Sphinx, which build samples of courses",
        }
    }

    /// Whether it may have to be built from source.
    fn is_compiled(self) -> bool {
        matches!(self, WasmBindgen | Geckodriver | Trunk)
    }

    /// A second browser is tested where there is one or where it can be had without asking anybody.
    fn can_be_spared(self, workspace: &Workspace) -> Result<bool> {
        let is_of_firefox = matches!(self, Firefox | Geckodriver);
        Ok(is_of_firefox && !debian::has_firefox(workspace) && !debian::can_install(workspace)?)
    }

    fn is_met(self, workspace: &Workspace) -> Result<bool> {
        Ok(match self {
            Rustfmt => rust::has_component(workspace, "fmt")?,
            Clippy => rust::has_component(workspace, "clippy")?,
            WasmTarget => rust::has_wasm_target(workspace)?,
            WasmBindgen | Trunk => self.tool(workspace)?.is_installed(workspace)?,
            Browser => debian::has_browser(workspace),
            Firefox => debian::has_firefox(workspace),
            Geckodriver => cargo_tools::geckodriver().is_installed(workspace)?,
            NpmPackages => npm::has_packages(workspace)?,
            PythonPackages => python::has_packages(workspace),
        })
    }

    fn install(self, workspace: &Workspace) -> Result<()> {
        match self {
            Rustfmt => rust::add(workspace, "component", "rustfmt"),
            Clippy => rust::add(workspace, "component", "clippy"),
            WasmTarget => rust::add(workspace, "target", rust::WASM_TARGET),
            WasmBindgen | Trunk => self.tool(workspace)?.install(workspace),
            Browser => debian::install(workspace, &["chromium", "chromium-driver"]),
            Firefox => debian::install(workspace, &["firefox-esr"]),
            Geckodriver => cargo_tools::geckodriver().fetch_or_install(workspace),
            NpmPackages => npm::install(workspace),
            PythonPackages => python::install(workspace),
        }
    }

    fn tool(self, workspace: &Workspace) -> Result<CargoTool> {
        Ok(match self {
            Trunk => cargo_tools::trunk(),
            _ => cargo_tools::wasm_bindgen(workspace)?,
        })
    }
}
