//! Benchmarks the kernel as a WebAssembly module in an otherwise empty page: once at optimisation level 3,
//! and once as shipped.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use super::Rows;
use crate::bundle::Build;
use crate::rust::WASM_TARGET;
use crate::workspace::Workspace;
use crate::{bundle, shell, wasm_opt};

/// A Cargo profile, the label for its rows, and whether the module is then optimised for size.
const BUILDS: [(&str, &str, bool); 2] =
    [("release", "wasm, level 3", false), ("wasm", "wasm, as shipped", true)];

const PAGE: &str = "<!doctype html>
<meta charset=\"utf-8\">
<link rel=\"icon\" href=\"data:,\">
<title>Measuring the kernel</title>
<script type=\"module\">
  import init, { measure } from './bench-page.js';
  await init({ module_or_path: './bench-page_bg.wasm' });
  window.measure = measure;
</script>
";

pub(super) fn measure(workspace: &Workspace, rows: &Rows) -> Result<()> {
    for (profile, place, shipped) in BUILDS {
        let folder = build(workspace, profile)?;
        if shipped {
            wasm_opt::run(workspace, &[folder.join("bench-page_bg.wasm")])?;
        }
        super::in_browser(workspace, rows, &folder, &["bench::kernel"], place)?;
    }
    Ok(())
}

/// Builds the page and its module, and returns their folder.
fn build(workspace: &Workspace, profile: &str) -> Result<PathBuf> {
    let words = "build --package netsplit-tests --features bench --bin bench-page";
    let mut cargo = shell::command(workspace, "cargo")?;
    cargo.args(words.split(' ')).args(["--target", WASM_TARGET, "--profile", profile]);
    shell::run(&mut cargo)?;
    let folder = workspace.path(&format!("target/bench/{profile}"));
    let module = workspace.cargo_target().join(WASM_TARGET).join(profile).join("bench-page.wasm");
    bundle::bind(&module, &folder, "bench-page", Build::ReleaseInOnePiece)?;
    fs::write(folder.join("index.html"), PAGE).context("could not write the page")?;
    Ok(folder)
}
