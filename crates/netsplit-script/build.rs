//! Finds the classics: every `classics/<name>.rhai` becomes one entry of a table.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    println!("cargo:rerun-if-changed=classics");
    let listing = fs::read_dir("classics").expect("there is a folder classics/");
    let mut files: Vec<PathBuf> =
        listing.map(|entry| entry.expect("a listed file has a name").path()).collect();
    files.sort();
    let table: String = files.iter().map(|file| entry(file)).collect();
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets OUT_DIR")).join("classics.rs");
    fs::write(out, format!("static CLASSICS: &[Classic] = &[\n{table}];\n")).expect("OUT_DIR can be written");
}

fn entry(file: &Path) -> String {
    let name = file.file_stem().and_then(|stem| stem.to_str()).expect("classics have plain names");
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    format!("({name:?}, {text:?}),\n")
}
