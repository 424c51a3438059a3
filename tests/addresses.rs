//! Addresses of other sites: each one that occurs in manifests, schemas, pages and docs is known here, so that none
//! names a place that is not this project's.

use std::fs;
use std::path::{Path, PathBuf};

/// Standards, tools and papers that the docs lead to, and names that are reserved for examples.
const KNOWN: &[&str] = &[
    "127.0.0.1",
    "course.example",
    "example.com",
    "example.org",
    "jepsen.io",
    "json-schema.org",
    "nexte.st",
    "raft.github.io",
    "rhai.rs",
    "rustup.rs",
    "www.apache.org",
    "www.w3.org",
];
/// npm writes it; it holds what the makers of tools say of themselves.
const LOCK: &str = "package-lock.json";
const ROOTS: &[&str] = &["courses", "crates", "docs", "lang", "lessons", "tests", "www"];
const KINDS: &[&str] =
    &["css", "hbs", "html", "js", "json", "md", "svg", "toml", "txt", "webmanifest", "yml"];

/// Every file of these kinds, in the root itself and below these folders.
fn files() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut found: Vec<_> = listed(&root).into_iter().filter(|path| path.is_file()).collect();
    let mut folders: Vec<_> = ROOTS.iter().map(|name| root.join(name)).collect();
    while let Some(folder) = folders.pop() {
        let (inner, files): (Vec<_>, Vec<_>) = listed(&folder).into_iter().partition(|path| path.is_dir());
        folders.extend(inner);
        found.extend(files);
    }
    found.retain(|path| !path.ends_with(LOCK));
    found.retain(|path| path.extension().is_some_and(|kind| KINDS.iter().any(|known| kind == *known)));
    found
}

fn listed(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    entries.map(|entry| entry.expect("a folder can be listed").path()).collect()
}

/// The hosts of all addresses in a text; what is left open (`https://…`, `http://{}`) has none.
fn hosts(text: &str) -> impl Iterator<Item = &str> {
    let addresses = text
        .split("http")
        .skip(1)
        .filter_map(|rest| rest.strip_prefix('s').unwrap_or(rest).strip_prefix("://"));
    let hosts = addresses.map(|rest| {
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '.' && c != '-');
        &rest[..end.unwrap_or(rest.len())]
    });
    hosts.filter(|host| host.contains('.'))
}

#[test]
fn every_address_leads_where_it_should() {
    for path in files() {
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let strange = hosts(&text).find(|host| !KNOWN.contains(host));
        assert_eq!(strange, None, "in {}", path.display());
    }
}

#[test]
fn packages_come_from_whatever_registry_a_machine_is_set_to() {
    let lock = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(LOCK);
    let text = fs::read_to_string(lock).expect("npm keeps a lock file");
    assert!(
        !text.contains("\"resolved\""),
        "`npm install --omit-lockfile-registry-resolved` writes it without"
    );
}
