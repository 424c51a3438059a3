//! The script of the web workers that a search starts.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use crate::first_load::LATE_MARK;
use crate::html;
use crate::program::Program;
use crate::workspace::Workspace;

const SCRIPT: &str = "www/search/worker.js";
/// The placeholder in that script.
const PROGRAM: &str = "PROGRAM_OF_THE_PAGE";

/// Writes the script next to the page, and returns the page with a reference to it: `<meta name="search-worker"
/// content="search-<hash>_late.js">`.
pub(crate) fn write(workspace: &Workspace, staging: &Path, program: &Program, html: &str) -> Result<String> {
    let source =
        fs::read_to_string(workspace.path(SCRIPT)).with_context(|| format!("could not read {SCRIPT}"))?;
    let (name, script) = filled(&source, &program.stem)?;
    fs::write(staging.join(&name), script).with_context(|| format!("could not write {name}"))?;
    html::append_to_head(html, &format!("<meta name=\"search-worker\" content=\"{name}\">\n"))
}

/// Returns the file's name and text. The hash covers the program's path, which has a hash of its own, so a page
/// never gets a worker of another build.
fn filled(source: &str, stem: &str) -> Result<(String, String)> {
    ensure!(source.matches(PROGRAM).count() == 1, "{SCRIPT} must contain {PROGRAM} exactly once");
    let script = source.replace(PROGRAM, &serde_json::to_string(&format!("./{stem}"))?);
    let name = format!("search-{}{LATE_MARK}js", &HEXLOWER.encode(&Sha256::digest(&script))[..16]);
    Ok((name, script))
}

#[cfg(test)]
mod tests {
    use super::filled;

    #[test]
    fn each_build_has_its_own_worker() {
        let [first, second] =
            ["app-1/page", "app-2/page"].map(|stem| filled("load(PROGRAM_OF_THE_PAGE)", stem).unwrap());
        assert_eq!(first.1, "load(\"./app-1/page\")");
        assert_ne!(first.0, second.0);
    }

    #[test]
    fn a_worker_without_a_place_for_the_program_is_refused() {
        assert!(filled("load()", "app").is_err());
    }
}
