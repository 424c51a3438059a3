//! Finds the classics: every `<name>.rhai` in `classics/` and `classics/earlier/` becomes one entry of a table.

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The classics that load with the interpreter. All others are in a part of their own, so that a new classic does
/// not add to the download of links to these, or to a user's script. Superseded revisions are in a third part.
const WITH_THE_INTERPRETER: &str =
    "ben-or broker-log bully-election byzantine-generals chain-replication dns-race
    gossip heartbeats lamports-clock lease-lock paxos primary-backup restart-herd ring-election saga snapshot
    three-phase-commit two-phase-commit vector-clocks zab";

fn main() {
    println!("cargo:rerun-if-changed=classics");
    let listing =
        ["classics", "classics/earlier"].into_iter().flat_map(|folder| fs::read_dir(folder).expect(folder));
    let mut files = Vec::from_iter(listing.map(|entry| entry.expect("a listed file has a name").path()));
    files.retain(|file| file.is_file());
    files.sort_by(|one, other| one.file_name().cmp(&other.file_name()));
    let (mut lazy, mut earlier) = (Vec::new(), Vec::new());
    let table: String = files.iter().map(|file| entry(file, &mut lazy, &mut earlier)).collect();
    let code = format!(
        "static CLASSICS: &[Classic] = &[\n{table}];\nconst LAZY_TEXTS: &[&str] = &{lazy:?};\n\
         const EARLIER_TEXTS: &[&str] = &{earlier:?};\n"
    );
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets OUT_DIR")).join("classics.rs");
    fs::write(out, code).expect("OUT_DIR can be written");
}

fn entry(file: &Path, lazy: &mut Vec<String>, earlier: &mut Vec<String>) -> String {
    let name = file.file_stem().and_then(|stem| stem.to_str()).expect("classics have plain names");
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    if file.starts_with("classics/earlier") {
        earlier.push(text);
        return format!("({name:?}, Text::Earlier({})),\n", earlier.len() - 1);
    }
    if WITH_THE_INTERPRETER.split_whitespace().any(|eager| name.split('@').next() == Some(eager)) {
        return format!("({name:?}, Text::Eager({text:?})),\n");
    }
    lazy.push(text);
    format!("({name:?}, Text::Lazy({})),\n", lazy.len() - 1)
}
