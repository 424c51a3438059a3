//! Cargo compiles a crate again for each set of features. These tests notice when commands that are meant to share a
//! build no longer do.

use std::collections::BTreeSet;
use std::process::Command;

/// The arguments that select the modules of a release.
const PAGE: &str = "--package netsplit-web --features split --target wasm32-unknown-unknown --edges no-dev";
const ENGINE: &str =
    "--package netsplit-engine --features split --target wasm32-unknown-unknown --edges no-dev";

/// The crates that a selection compiles, each with its version and features.
fn compiled(selection: &str) -> BTreeSet<String> {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--locked", "--prefix=none", "--format={p} {f}"]).args(selection.split_whitespace());
    let output = tree.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/..")).output().expect("cargo starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).expect("cargo writes UTF-8");
    text.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// The names of the crates that `later` must compile after `earlier` was built.
fn not_shared(earlier: &str, later: &str) -> Vec<String> {
    let name = |line: &String| Some(line.split_whitespace().next()?.to_owned());
    compiled(later).difference(&compiled(earlier)).filter_map(name).collect()
}

#[test]
fn the_tests_of_one_crate_share_the_build_of_all_tests() {
    let one = "--package netsplit-sim --package workspace-features";
    let remedy = "crates/workspace-features/Cargo.toml must name the product and all that its tests use";
    assert_eq!(not_shared("", one), ["workspace-features"], "{remedy}");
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
