//! `cargo xtask quick`: checks the crates being worked on, and optionally runs an end-to-end test.

use std::collections::BTreeSet;
use std::fs;
use std::time::Instant;

use anyhow::{Context, Result, bail};

use super::{Suite, counts, headline, lints, native, readable};
use crate::bundle::{self, Build};
use crate::setup::{self, Need, Report};
use crate::workspace::Workspace;
use crate::{npm_tools, shell, stories};

/// Selecting this package along with others gives their dependencies the same features as in the whole workspace.
const FEATURES: &str = "workspace-features";
const TESTS: &str = "netsplit-tests";
/// The package that builds the unit tests of these crates.
const UNIT_TESTS: (&str, [&str; 3]) =
    ("unit-tests", ["netsplit-explore", "netsplit-protocols", "netsplit-scenarios"]);
/// Data outside the crates, and the package whose tests check it.
const DATA: [(&str, &str); 3] = [("tests/", TESTS), ("lang/", TESTS), ("lessons/", TESTS)];

/// Checks the crates with these names, or else those with uncommitted changes.
pub(crate) fn run(workspace: &Workspace, names: &[String], story: Option<&str>) -> Result<()> {
    let start = Instant::now();
    let known = packages(workspace)?;
    let changed = if names.is_empty() { changed_files(workspace)? } else { Vec::new() };
    let mut chosen = names.iter().map(|name| named(name, &known)).collect::<Result<BTreeSet<_>>>()?;
    chosen.extend(changed.iter().filter_map(|path| owner(path, &known)));
    let has_scripts = changed.iter().any(|path| path.ends_with(".js") || path.ends_with(".ts"));
    if chosen.is_empty() && !has_scripts && story.is_none() {
        bail!("no crate has uncommitted changes; name one, as in `cargo xtask quick protocols`");
    }
    setup::ensure(workspace, &[Need::Rustfmt, Need::Clippy], Report::MissingOnly)?;
    lints::format(workspace)?;
    if has_scripts {
        headline("Scripts");
        setup::ensure(workspace, &[Need::NpmPackages], Report::MissingOnly)?;
        npm_tools::check_scripts(workspace)?;
    }
    let suite = Suite { workspace, is_long: false };
    for selection in selections(&chosen) {
        headline(&format!("Lints and tests: {selection}"));
        lints::clippy_of(workspace, &with_hidden_tests(&selection))?;
        native::without_searches(suite, &selection)?;
    }
    if let Some(story) = story {
        headline(&format!("Story: {story}"));
        tell(workspace, story)?;
    }
    println!("\npassed in {}", readable(start.elapsed()));
    Ok(())
}

/// Runs the end-to-end tests whose names contain `filter`, on a development build.
fn tell(workspace: &Workspace, filter: &str) -> Result<()> {
    setup::ensure(workspace, &[Need::Browser, Need::NpmPackages], Report::MissingOnly)?;
    let page = workspace.path("target/development");
    bundle::build_into(workspace, &page, Build::Development)?;
    counts::run(stories::command(workspace, &page, &[])?.arg(filter))
        .with_context(|| format!("a story with `{filter}` in its name failed, or none passed"))?;
    Ok(())
}

/// Returns the Cargo arguments that select these packages: the product's packages together, and each tool
/// separately.
fn selections(packages: &BTreeSet<&str>) -> Vec<String> {
    let (unit_tests, tested) = UNIT_TESTS;
    let mut packages = packages.clone();
    packages.extend(tested.iter().any(|name| packages.contains(name)).then_some(unit_tests));
    let product =
        packages.iter().filter(|name| !native::TOOLS.contains(name)).map(|name| format!("--package {name} "));
    let product: String = product.collect();
    let product = (!product.is_empty()).then(|| format!("{product}--package {FEATURES}"));
    let tools = native::TOOLS.iter().filter(|tool| packages.contains(**tool));
    product.into_iter().chain(tools.map(|tool| format!("--package {tool}"))).collect()
}

fn with_hidden_tests(selection: &str) -> String {
    if selection.contains(TESTS) {
        format!("{selection} {}", lints::HIDDEN_TESTS)
    } else {
        selection.to_owned()
    }
}

/// Returns the packages that can be checked. Each package in crates/ is named after its folder.
fn packages(workspace: &Workspace) -> Result<Vec<String>> {
    let mut names = vec![TESTS.to_owned()];
    for entry in fs::read_dir(workspace.path("crates")).context("could not list crates/")? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name != FEATURES);
    names.sort();
    Ok(names)
}

/// Resolves `view`, `netsplit-view` or `crates/netsplit-view/` to a package.
fn named<'known>(name: &str, known: &'known [String]) -> Result<&'known str> {
    let short = |name: &str| name.trim_start_matches("crates/").trim_start_matches("netsplit-").to_owned();
    let found = known.iter().find(|package| short(package) == short(name.trim_end_matches('/')));
    found.map(String::as_str).with_context(|| {
        let names: Vec<_> = known.iter().map(|package| short(package)).collect();
        format!("there is no crate `{name}`; the crates are {}", names.join(", "))
    })
}

/// The package whose tests check this file.
fn owner<'known>(path: &str, known: &'known [String]) -> Option<&'known str> {
    let of_data = DATA.iter().find(|(folder, _)| path.starts_with(folder)).map(|(_, package)| *package);
    let name = of_data.or_else(|| path.strip_prefix("crates/")?.split('/').next())?;
    known.iter().map(String::as_str).find(|package| *package == name)
}

/// Files that differ from the last commit, staged or not, and new ones.
fn changed_files(workspace: &Workspace) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for question in ["diff --name-only --no-renames -z HEAD", "ls-files --others --exclude-standard -z"] {
        let answer = shell::probe(shell::command(workspace, "git")?.args(question.split(' '))).context(
            "git could not list the changes; name the crates, as in `cargo xtask quick protocols`",
        )?;
        paths.extend(answer.split_terminator('\0').map(str::to_owned));
    }
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use super::{named, owner, selections};

    fn known() -> Vec<String> {
        ["netsplit-sim", "netsplit-tests", "netsplit-view", "xtask"].map(str::to_owned).to_vec()
    }

    #[test]
    fn a_changed_file_selects_the_package_that_checks_it() {
        for (path, package) in [
            ("crates/netsplit-view/src/lib.rs", Some("netsplit-view")),
            ("crates/xtask/Cargo.toml", Some("xtask")),
            ("lessons/de/first-cut.md", Some("netsplit-tests")),
            ("tests/golden/digests.txt", Some("netsplit-tests")),
            ("crates/deleted/src/lib.rs", None),
            ("README.md", None),
        ] {
            assert_eq!(owner(path, &known()), package, "{path}");
        }
    }

    #[test]
    fn a_crate_is_named_in_short_in_full_or_by_its_folder() {
        for name in ["view", "netsplit-view", "crates/netsplit-view/"] {
            assert_eq!(named(name, &known()).unwrap(), "netsplit-view");
        }
        let sentence = named("veiw", &known()).unwrap_err().to_string();
        assert!(sentence.contains("`veiw`") && sentence.contains("sim, tests, view, xtask"), "{sentence}");
    }

    #[test]
    fn the_product_is_built_with_the_features_of_the_workspace_and_xtask_alone() {
        assert_eq!(
            selections(&["xtask", "netsplit-view", "netsplit-sim"].into()),
            [
                "--package netsplit-sim --package netsplit-view --package workspace-features",
                "--package xtask"
            ]
        );
        assert!(selections(&[].into()).is_empty());
        assert!(selections(&["netsplit-protocols"].into())[0].contains("--package unit-tests"));
    }
}
