//! Cargo compiles a crate again for each set of features. These tests notice when commands that are meant to share a
//! build no longer do.

use std::collections::BTreeSet;
use std::process::Command;

/// The arguments that select the modules of a release.
const PAGE: &str = "--package netsplit-web --features split --target wasm32-unknown-unknown --edges no-dev";
const ENGINE: &str =
    "--package netsplit-engine --features split --target wasm32-unknown-unknown --edges no-dev";

/// The crates that a selection compiles. Each has a hash of its version, its features and those of its dependencies.
fn compiled(selection: &str) -> BTreeSet<(String, u32)> {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--locked", "--no-dedupe", "--prefix=depth", "--format= {p} {f}"]);
    tree.args(selection.split_whitespace()).current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."));
    let output = tree.output().expect("cargo starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).expect("cargo writes UTF-8");
    let (mut crates, mut below) = (BTreeSet::new(), Vec::new());
    // Backwards, a crate follows its dependencies.
    for (depth, package) in text.lines().rev().filter_map(|line| line.split_once(' ')) {
        let depth: usize = depth.parse().expect("a line begins with its depth");
        let dependencies = below.split_off(below.partition_point(|(other, _)| *other <= depth));
        let hashes = BTreeSet::from_iter(dependencies.into_iter().map(|(_, hash)| hash));
        let hash = crc32fast::hash(format!("{package} {hashes:?}").as_bytes());
        below.push((depth, hash));
        crates.insert((package.split(' ').next().unwrap_or_default().to_owned(), hash));
    }
    crates
}

/// The names of the crates that `later` must compile after `earlier` was built.
fn not_shared(earlier: &str, later: &str) -> Vec<String> {
    compiled(later).difference(&compiled(earlier)).map(|(name, _)| name.clone()).collect()
}

#[test]
fn the_tests_of_one_crate_share_the_build_of_all_tests() {
    let one = "--package netsplit-sim --package workspace-features";
    let remedy = "crates/workspace-features/Cargo.toml must name the product and all that its tests use";
    let mut again = not_shared("", one);
    // Cargo lists what the tests of a crate use only if that crate is selected, so the product's crates seem to differ.
    again.retain(|name| !name.starts_with("netsplit-"));
    assert_eq!(again, ["workspace-features"], "{remedy}");
}

#[test]
fn the_engine_shares_the_build_of_the_page() {
    let remedy = "crates/netsplit-engine/Cargo.toml must select the features that the page has";
    assert_eq!(not_shared(PAGE, ENGINE), ["netsplit-engine"], "{remedy}");
}

#[test]
fn the_tools_and_the_page_share_their_macros_with_the_tests() {
    for selection in ["--package xtask", PAGE] {
        let mut again = not_shared("", selection);
        again.retain(|name| ["proc-macro2", "quote", "syn"].contains(&name.as_str()));
        assert_eq!(again, [""; 0], "`syn-2-features` and `syn-3-features` must have all features of syn");
    }
}
