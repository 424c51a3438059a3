//! Processes index.html: each element with `data-trunk` refers to a source file and is rewritten to refer to
//! the bundled file. Only the kinds of Trunk element that index.html uses are supported.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use crate::workspace::Workspace;
use crate::{files, html};

const INDEX: &str = "index.html";

/// Writes the page and every file it references to a folder. `program` is the path of the module's script
/// within that folder, without the extension.
pub(super) fn write(workspace: &Workspace, program: &str, staging: &Path) -> Result<()> {
    let index =
        fs::read_to_string(workspace.path(INDEX)).with_context(|| format!("could not read {INDEX}"))?;
    let assets = Assets { workspace, program, staging };
    let page =
        html::replace_each(&index, "<script data-trunk", "</script>", |element| assets.script(element))?;
    let page = html::replace_each(&page, "<link data-trunk", ">", |element| assets.link(element))?;
    let page = with_preloads(&page, program)?;
    fs::write(staging.join(INDEX), page).with_context(|| format!("could not write {INDEX}"))
}

/// The source and destination of the assets.
struct Assets<'a> {
    workspace: &'a Workspace,
    program: &'a str,
    staging: &'a Path,
}

impl Assets<'_> {
    fn script(&self, element: &str) -> Result<String> {
        Ok(format!("<script src=\"./{}\"></script>", self.copy_hashed(html::attribute(element, "src")?)?))
    }

    fn link(&self, element: &str) -> Result<String> {
        let source = html::attribute(element, "href")?;
        match html::attribute(element, "rel")? {
            "css" => Ok(format!("<link rel=\"stylesheet\" href=\"./{}\">", self.copy_hashed(source)?)),
            "icon" => Ok(format!("<link rel=\"icon\" href=\"./{}\">", self.copy_hashed(source)?)),
            "copy-file" | "copy-dir" => {
                files::copy(&self.workspace.path(source), &self.staging.join(file_name(source)))?;
                Ok(String::new())
            }
            "inline" => fs::read_to_string(self.workspace.path(source))
                .with_context(|| format!("could not read {source}")),
            "rust" => Ok(start_script(self.program)),
            other => bail!(
                "index.html has a `data-trunk` link of kind `{other}`, which crates/xtask/src/bundle/index.rs \
                 does not support"
            ),
        }
    }

    /// Copies a file to a name that includes its content hash, and returns that name.
    fn copy_hashed(&self, source: &str) -> Result<String> {
        let bytes =
            fs::read(self.workspace.path(source)).with_context(|| format!("could not read {source}"))?;
        let name = file_name(source);
        let (stem, extension) = name.split_once('.').with_context(|| format!("{source} has no extension"))?;
        let name = format!("{stem}-{}.{extension}", &HEXLOWER.encode(&Sha256::digest(&bytes))[..16]);
        fs::write(self.staging.join(&name), bytes).with_context(|| format!("could not write {name}"))?;
        Ok(name)
    }
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Returns the start script. It dispatches the same event as Trunk's script, which www/boot/ waits for.
fn start_script(name: &str) -> String {
    format!(
        "<script type=\"module\">\n\
         import init from './{name}.js';\n\
         const wasm = await init({{ module_or_path: './{name}_bg.wasm' }});\n\
         dispatchEvent(new CustomEvent('TrunkApplicationStarted', {{ detail: {{ wasm }} }}));\n\
         </script>"
    )
}

/// Adds preload links so that a browser fetches the style sheet, the scripts and the module in parallel. They precede
/// the first script, which blocks: without them, Chromium requests each script only once the one before has
/// loaded, a round trip later.
fn with_preloads(page: &str, name: &str) -> Result<String> {
    let style = page.find("<link rel=\"stylesheet\"").context("index.html has no style sheet")?;
    let style = html::attribute(&page[style..], "href")?;
    let (before, after) = page.split_at(page.find("<script").context("index.html has no script")?);
    let mut scripts = String::new();
    for (start, _) in after.match_indices("<script src=") {
        let script = html::attribute(&after[start..], "src")?;
        scripts += &format!("<link rel=\"preload\" href=\"{script}\" as=\"script\">\n");
    }
    Ok(format!(
        "{before}<link rel=\"preload\" href=\"{style}\" as=\"style\">\n\
         <link rel=\"modulepreload\" href=\"./{name}.js\" crossorigin=\"anonymous\">\n\
         <link rel=\"preload\" href=\"./{name}_bg.wasm\" crossorigin=\"anonymous\" as=\"fetch\" type=\"application/wasm\">\n\
         {scripts}{after}"
    ))
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;
    use std::{env, fs, process};

    use super::{Assets, with_preloads};
    use crate::workspace::Workspace;

    /// Returns the rewritten element and the folder that contains the files it references.
    fn bundled(name: &str, element: &str) -> (anyhow::Result<String>, PathBuf) {
        let workspace = Workspace::find().unwrap();
        let staging = env::temp_dir().join(format!("netsplit-index-{}-{name}", process::id()));
        fs::create_dir_all(&staging).unwrap();
        let assets = Assets { workspace: &workspace, program: "none", staging: &staging };
        let is_script = element.starts_with("<script");
        (if is_script { assets.script(element) } else { assets.link(element) }, staging)
    }

    #[test]
    fn a_script_gets_a_name_that_changes_with_its_text() {
        let element = "<script data-trunk src=\"www/embed.js\"></script>";
        let (script, staging) = bundled("script", element);
        let script = script.unwrap();
        let name = script.strip_prefix("<script src=\"./").unwrap().strip_suffix("\"></script>").unwrap();
        assert!(name.starts_with("embed-") && name.ends_with(".js") && name.len() == 25, "{name}");
        assert!(staging.join(name).is_file());
    }

    #[test]
    fn what_is_only_copied_keeps_its_name_and_leaves_no_element() {
        let (link, staging) = bundled("copy", "<link data-trunk rel=\"copy-dir\" href=\"www/icons\">");
        assert_eq!(link.unwrap(), "");
        assert!(staging.join("icons/icon.svg").is_file());
    }

    #[test]
    fn the_first_load_is_asked_for_before_the_script_that_blocks() {
        let page = "<script src=\"./boot.js\"></script><link rel=\"stylesheet\" href=\"./look.css\">";
        let hastened = with_preloads(page, "app").unwrap();
        let before = hastened.strip_suffix(page).unwrap();
        assert!(
            ["./look.css", "./boot.js", "./app.js", "./app_bg.wasm"].iter().all(|file| before.contains(file)),
            "{before}"
        );
    }

    #[test]
    fn a_link_of_an_unknown_kind_is_refused_by_name() {
        let (link, _) = bundled("unknown", "<link data-trunk rel=\"sass\" href=\"www/a.scss\">");
        assert!(link.unwrap_err().to_string().contains("`sass`"));
    }
}
