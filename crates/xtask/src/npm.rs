//! The few tools that are only available from npm, at the versions in package-lock.json.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::workspace::Workspace;
use crate::{courses, files, shell};

const LOCK: &str = "package-lock.json";

/// Returns whether node_modules contains every package in the lock file, at the locked version.
pub(crate) fn has_packages(workspace: &Workspace) -> Result<bool> {
    Ok(is_installed(&lock(workspace)?, workspace.root()))
}

/// Returns whether the packages of the course samples are installed, at the locked versions.
pub(crate) fn has_course_packages(workspace: &Workspace) -> Result<bool> {
    let lock = read_json(&workspace.path("courses").join(LOCK))?;
    Ok(is_installed(&lock, &courses::folder(workspace)))
}

fn is_installed(lock: &Value, project: &Path) -> bool {
    locked_packages(lock).iter().all(|(folder, version)| {
        let manifest = project.join(folder).join("package.json");
        read_json(&manifest).is_ok_and(|found| found["version"] == **version)
    })
}

/// Reads npm's lock file.
pub(crate) fn lock(workspace: &Workspace) -> Result<Value> {
    read_json(&workspace.path(LOCK))
}

pub(crate) fn install(workspace: &Workspace) -> Result<()> {
    install_in(workspace, workspace.root())
}

/// Installs above the copied sources of the samples, where Node.js looks for the packages that they import.
pub(crate) fn install_course_packages(workspace: &Workspace) -> Result<()> {
    let project = courses::folder(workspace);
    fs::create_dir_all(&project).with_context(|| format!("could not create {}", project.display()))?;
    for name in ["package.json", LOCK] {
        files::copy(&workspace.path("courses").join(name), &project.join(name))?;
    }
    install_in(workspace, &project)
}

fn install_in(workspace: &Workspace, project: &Path) -> Result<()> {
    // Debian's package is too old, so it cannot be installed as the other programs are.
    ensure!(
        shell::find(workspace, "npm").is_some(),
        "npm is missing: install Node.js 26 or newer from https://nodejs.org, then try again"
    );
    // No package needs an install script, so none may run.
    let words = ["ci", "--engine-strict", "--ignore-scripts", "--no-audit", "--no-fund"];
    shell::run(shell::command(workspace, "npm")?.args(words).current_dir(project))
}

/// Folder and version of each package. The entry with the empty name is this repository itself.
fn locked_packages(lock: &Value) -> Vec<(String, String)> {
    let Some(packages) = lock["packages"].as_object() else {
        return Vec::new();
    };
    packages
        .iter()
        // The optional packages are those for other platforms, and npm installs no extraneous one.
        .filter(|(_, entry)| entry["optional"] != true && entry["extraneous"] != true)
        .filter_map(|(folder, entry)| Some((folder.clone(), entry["version"].as_str()?.to_owned())))
        .filter(|(folder, _)| !folder.is_empty())
        .collect()
}

fn read_json(path: &Path) -> Result<Value> {
    let text = fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))?;
    serde_json::from_str(&text).with_context(|| format!("{} is not valid JSON", path.display()))
}

#[cfg(test)]
mod tests {
    use super::locked_packages;
    use serde_json::json;

    #[test]
    fn locked_packages_are_the_folders_below_node_modules() {
        let lock = json!({ "packages": {
            "": { "name": "netsplit-tools", "version": "1.0.0" },
            "node_modules/binaryen": { "version": "132.0.0", "dev": true },
            "node_modules/@esbuild/aix-ppc64": { "version": "0.25.0", "dev": true, "optional": true },
            "node_modules/@docsearch/js/node_modules/react": { "version": "18.3.1", "extraneous": true },
        }});
        let binaryen = ("node_modules/binaryen".to_owned(), "132.0.0".to_owned());
        assert_eq!(locked_packages(&lock), [binaryen]);
    }
}
