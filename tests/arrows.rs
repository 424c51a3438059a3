//! The permitted dependencies: between crates, as in ARCHITECTURE.md, and between the layers inside a crate.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use proc_macro2::{TokenStream, TokenTree};

/// Permitted dependencies of every crate that inspects runs.
const MIDDLE: &[&str] = &[
    "netsplit-sim",
    "netsplit-checkers",
    "netsplit-map",
    "netsplit-scenarios",
    "netsplit-parts",
    "netsplit-words",
];

/// Permitted dependencies of a front end: everything except the protocols.
const FACE: &[&str] = &[
    "netsplit-sim",
    "netsplit-checkers",
    "netsplit-map",
    "netsplit-scenarios",
    "netsplit-explore",
    "netsplit-view",
    "netsplit-formats",
    "netsplit-grading",
    "netsplit-parts",
    "netsplit-words",
];

/// Any crate may use this crate, but only in tests.
const FOR_TESTS: &str = "netsplit-seeds";
/// Depends on everything that the other crates use, in order to unify features.
const FEATURES: &str = "workspace-features";

/// Permitted dependencies of each crate, including dev-dependencies. `None` permits all crates.
const ARROWS: &[(&str, Option<&[&str]>)] = &[
    ("netsplit-words", Some(&[])),
    ("netsplit-derive", Some(&[])),
    ("netsplit-parts", Some(&[])),
    ("netsplit-sim", Some(&["netsplit-derive", "netsplit-words"])),
    ("netsplit-checkers", Some(&["netsplit-words"])),
    ("netsplit-script", Some(&["netsplit-sim", "netsplit-parts", "netsplit-words"])),
    ("netsplit-map", Some(&["netsplit-sim", "netsplit-words"])),
    ("netsplit-protocols", Some(&["netsplit-sim", "netsplit-map", "netsplit-script", "netsplit-words"])),
    (
        "netsplit-scenarios",
        Some(&[
            "netsplit-sim",
            "netsplit-map",
            "netsplit-protocols",
            "netsplit-checkers",
            "netsplit-parts",
            "netsplit-words",
        ]),
    ),
    ("netsplit-explore", Some(MIDDLE)),
    ("netsplit-view", Some(MIDDLE)),
    ("netsplit-formats", Some(MIDDLE)),
    ("netsplit-grading", Some(&["netsplit-scenarios", "netsplit-explore", "netsplit-words"])),
    ("netsplit-engine", Some(FACE)),
    ("netsplit-cli", Some(FACE)),
    ("netsplit-web", Some(FACE)),
    (FOR_TESTS, Some(&[])),
    ("netsplit-tests", None),
    (FEATURES, None),
    ("unit-tests", None),
    ("release-tools", Some(&[])),
    // xtask compiles the translation tables, and reads them the same way as the test.
    ("xtask", Some(&["netsplit-words"])),
];

/// The manifests of the members of the workspace, by name.
fn members() -> BTreeMap<String, toml::Table> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let crates = fs::read_dir(root.join("crates")).expect("the workspace has crates/");
    let folders =
        crates.map(|entry| entry.expect("crates/ can be listed").path()).chain([root.join("tests")]);
    let manifests = folders.map(|folder| folder.join("Cargo.toml")).filter(|path| path.exists());
    manifests
        .map(|path| {
            let text = fs::read_to_string(&path).expect("a manifest can be read");
            let manifest: toml::Table = text.parse().expect("a manifest is TOML");
            (package_name(&manifest), manifest)
        })
        .collect()
}

fn package_name(manifest: &toml::Table) -> String {
    manifest["package"]["name"].as_str().expect("a package has a name").to_owned()
}

/// The keys of all tables with one of these names, at any depth (targets too).
fn keys_of(table: &toml::Table, names: &[&str]) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (key, value) in table {
        let toml::Value::Table(inner) = value else { continue };
        if names.contains(&key.as_str()) {
            found.extend(inner.keys().cloned());
        }
        found.extend(keys_of(inner, names));
    }
    found
}

#[test]
fn crates_depend_only_along_the_arrows() {
    for (member, manifest) in members() {
        let (_, allowed) = ARROWS.iter().find(|(name, _)| *name == member).unwrap_or_else(|| {
            panic!("{member} is not on the map: add its arrows here and in ARCHITECTURE.md")
        });
        let Some(allowed) = allowed else { continue };
        let mut dependencies = keys_of(&manifest, &["dev-dependencies"]);
        dependencies.remove(FOR_TESTS);
        dependencies.extend(keys_of(&manifest, &["dependencies", "build-dependencies"]));
        for dependency in dependencies.iter().filter(|name| name.starts_with("netsplit-")) {
            assert!(allowed.contains(&dependency.as_str()), "{member} must not depend on {dependency}");
        }
    }
}

/// Otherwise its tests would be compiled twice, or not at all.
#[test]
fn a_library_with_unit_tests_builds_them_unless_the_crate_of_unit_tests_does() {
    let members = members();
    let targets = members["unit-tests"]["test"].as_array().expect("it lists its targets");
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    for (member, manifest) in &members {
        let is_moved = targets.iter().any(|it| it["path"] == format!("../{member}/src/lib.rs").into());
        let builds_them = manifest.get("lib").and_then(|lib| lib.get("test")) != Some(&false.into());
        let has_them = sources(&root.join(member).join("src")).iter().any(|(_, it)| it.contains("#[test]"));
        assert!(!has_them || builds_them != is_moved, "in crates/{member}/Cargo.toml");
    }
}

#[test]
fn the_folder_of_a_crate_has_its_name() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    for entry in fs::read_dir(root).expect("the workspace has crates/") {
        let folder = entry.expect("crates/ can be listed").path();
        let text = fs::read_to_string(folder.join("Cargo.toml")).expect("a crate has a manifest");
        let manifest: toml::Table = text.parse().expect("a manifest is TOML");
        assert_eq!(folder.file_name().and_then(|name| name.to_str()), Some(&*package_name(&manifest)));
    }
}

/// The table in a crate's `lib.rs` lists its layers. Unit tests may use any of them.
#[test]
fn a_layer_uses_only_those_before_it_and_the_table_of_lazy_parts() {
    let mut upward = Vec::new();
    for name in ["scenarios", "view", "web"] {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../crates/netsplit-{name}/src"));
        let lib = fs::read_to_string(root.join("lib.rs")).expect("it is a library");
        let cells = lib.lines().filter_map(|line| line.strip_prefix("//! | ")?.split('`').nth(1));
        let layers = Vec::from_iter(cells.map(|cell| cell.trim_start_matches("mod@")));
        for (path, text) in sources(&root) {
            let (_, file) = path.rsplit_once("/src/").expect("it is under the root");
            let module =
                Vec::from_iter(file.trim_end_matches(".rs").split('/').filter(|name| *name != "mod"));
            if ["lib", "main"].contains(&module[0]) || module.contains(&"tests") {
                continue;
            }
            let own = layers.iter().position(|layer| *layer == module[0]);
            let allowed = &layers[..=own.unwrap_or_else(|| panic!("the table in lib.rs lacks {path}"))];
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
            let used = top_level_names(code.parse().expect("it is Rust"), module.len());
            let forbidden =
                used.into_iter().filter(|used| used != "parts" && !allowed.contains(&used.as_str()));
            upward.extend(forbidden.map(|used| format!("{name}: {file} uses {used}")));
        }
    }
    assert_eq!(upward, [""; 0]);
}

/// The names that follow `crate::`, or as many `super::` as lead there from this depth.
fn top_level_names(code: TokenStream, depth: usize) -> Vec<String> {
    let tokens = Vec::from_iter(code);
    let is =
        |token: &TokenTree, word: &str| !matches!(token, TokenTree::Group(_)) && token.to_string() == word;
    let roots = [vec!["crate", ":", ":"], ["super", ":", ":"].repeat(depth)];
    let mut names = Vec::new();
    for (at, token) in tokens.iter().enumerate() {
        let follows = |root: &Vec<&str>| {
            at >= root.len() && tokens[at - root.len()..].iter().zip(root).all(|(it, word)| is(it, word))
        };
        match (token, roots.iter().any(follows)) {
            (TokenTree::Group(list), true) => {
                let items = Vec::from_iter(list.stream());
                names
                    .extend(items.split(|it| is(it, ",")).filter_map(|item| Some(item.first()?.to_string())));
            }
            (TokenTree::Group(inner), false) => {
                let is_module = at >= 2 && is(&tokens[at - 2], "mod");
                names.extend(top_level_names(inner.stream(), depth + usize::from(is_module)));
            }
            (name, true) => names.push(name.to_string()),
            _ => {}
        }
    }
    names
}

#[test]
fn imports_are_found_in_lists_macros_and_relative_paths() {
    let code =
        "use crate::{a::{x, y}, b}; use super::z; pub(crate) fn f() { html! { super::super::c::g() } }";
    assert_eq!(top_level_names(code.parse().expect("it is Rust"), 2), ["a", "b", "c"]);
}

/// The page and its view models are protocol-agnostic: no protocol name occurs in their sources. "Quorum" is also a
/// general term, which the glossary defines, and which the proof of any decision needs.
#[test]
fn the_page_names_no_protocol() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates");
    let names = ["raft", "paxos", "dynamo", "pbft", "zab", "gossip", "quorum"];
    for folder in ["netsplit-view/src", "netsplit-web/src"] {
        for (path, text) in sources(&root.join(folder)) {
            let is_general =
                ["dialog/help/words.rs", "explanation/proof.rs", "tape/mod.rs", "tape/quorums.rs"]
                    .iter()
                    .any(|it| path.ends_with(it));
            let named =
                names.iter().find(|name| names_it(&text, name) && !(is_general && **name == "quorum"));
            assert_eq!(named, None, "in {path}");
        }
    }
}

/// The controls of the labs are data of `netsplit-scenarios`.
#[test]
fn the_page_names_no_parameter_of_a_lab() {
    for (path, text) in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/netsplit-web/src")) {
        let names = ["design", "cp", "ap", "n", "read_level", "write_level"];
        assert_eq!(names.iter().find(|name| text.contains(&format!("\"{name}\""))), None, "in {path}");
    }
}

/// Only the names that the manual shows are stable, so no item needs to be hidden or kept for old programs.
#[test]
fn no_item_is_deprecated_or_hidden_except_for_a_macro() {
    let all = sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates"));
    for (path, text) in all.iter().filter(|(path, _)| !path.ends_with("netsplit-words/src/lib.rs")) {
        assert!(!text.contains("#[deprecated") && !text.contains("doc(hidden)"), "in {path}");
    }
}

#[test]
fn only_the_conventions_decide_by_colour() {
    let all = sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates"));
    for (path, text) in
        all.iter().filter(|(path, _)| path.contains("/src/") && !path.ends_with("/conventions.rs"))
    {
        let patterns = ["== Tone::Lead", "== Tone::Contend", "== Tone::Client"];
        assert_eq!(patterns.iter().find(|pattern| text.contains(*pattern)), None, "in {path}");
    }
}

/// Returns whether a word, or a segment of a camel-case name, starts with `name`: `RaftLog` matches, `Draft` does not.
fn names_it(text: &str, name: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    lower.match_indices(name).any(|(at, _)| {
        let inside_a_word = text[..at].ends_with(char::is_alphabetic);
        let begins_a_hump =
            text[..at].ends_with(char::is_lowercase) && text[at..].starts_with(char::is_uppercase);
        !inside_a_word || begins_a_hump
    })
}

#[test]
fn a_name_inside_of_another_word_is_no_name() {
    assert!(names_it("let log = RaftLog::new()", "raft") && names_it("// as in raft", "raft"));
    assert!(names_it("struct MyRaft;", "raft") && !names_it("struct RequestDraft;", "raft"));
    assert!(!names_it("const LINEARIZABLE: u8", "zab") && names_it("const ZAB: u8", "zab"));
}

fn sources(folder: &Path) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry.expect("a source folder can be listed").path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path).expect("a source is UTF-8");
            found.push((path.display().to_string().replace('\\', "/"), text));
        }
    }
    found
}

#[test]
fn only_the_assessment_calls_the_checkers() {
    const CALLS: [&str; 7] = [
        "search::begin",
        "search::judge",
        "begin_with(claim",
        "judge_with",
        "begin_linearizable",
        "begin_regular",
        ".replacements()",
    ];
    // A typed history is no run, and is checked against models of its own.
    const ALLOWED: [&str; 3] =
        ["netsplit-checkers/", "netsplit-scenarios/src/assessment/", "sequence/transcript/history/"];
    let all = sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates"));
    let mut callers = Vec::new();
    for (path, text) in all.iter().filter(|(path, _)| path.contains("/src/")) {
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let imports =
            code.split("netsplit_checkers::search::{").skip(1).filter_map(|rest| rest.split('}').next());
        let names = Vec::from_iter(imports.flat_map(|list| list.split(',')).map(str::trim));
        if CALLS.iter().any(|call| code.contains(call))
            || names.iter().any(|name| ["begin", "judge"].contains(name))
        {
            callers.push(path);
        }
    }
    assert!(callers.iter().any(|path| path.ends_with("assessment/clients.rs")));
    callers.retain(|path| !ALLOWED.iter().any(|allowed| path.contains(allowed)));
    assert!(callers.is_empty(), "{callers:?}");
}
