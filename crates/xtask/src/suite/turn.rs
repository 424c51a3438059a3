//! The number that chooses which of the slow stories have their turn.
//!
//! It is a hash of the source tree. So each change tries other stories, and yet a run before a commit and the run in CI
//! agree. The manual and other prose are left out, so that editing them repeats the same stories.

use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use crate::workspace::Workspace;

pub(super) const VARIABLE: &str = "NETSPLIT_TURN";
const SOURCES: [&str; 7] = ["Cargo.lock", "crates", "exercises", "lang", "lessons", "tests", "www"];

/// The number that the user has set, or else the hash.
pub(super) fn number(workspace: &Workspace) -> Result<u32> {
    match env::var(VARIABLE) {
        Ok(given) => given.parse().with_context(|| format!("{VARIABLE} must be a whole number below 2^32")),
        Err(_) => hash(workspace.root(), &SOURCES),
    }
}

fn hash(root: &Path, sources: &[&str]) -> Result<u32> {
    let mut hasher = Sha256::new();
    sources.iter().try_for_each(|source| add(&root.join(source), &mut hasher))?;
    let digest = hasher.finalize();
    Ok(u32::from_le_bytes([digest[0], digest[1], digest[2], digest[3]]))
}

/// Only the contents of files count, because a clone has no empty folders.
fn add(path: &Path, hasher: &mut Sha256) -> Result<()> {
    let unreadable = || format!("could not read {}", path.display());
    if !path.is_dir() {
        hasher.update(fs::read(path).with_context(unreadable)?);
        return Ok(());
    }
    let entries = fs::read_dir(path).with_context(unreadable)?.map(|entry| entry.map(|it| it.file_name()));
    let mut names = entries.collect::<Result<Vec<_>, _>>().with_context(unreadable)?;
    // Editors and file managers leave hidden files behind.
    names.retain(|name| !name.as_encoded_bytes().starts_with(b"."));
    names.sort();
    names.iter().try_for_each(|name| add(&path.join(name), hasher))
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::hash;

    #[test]
    fn the_turn_follows_the_sources_and_not_their_place() {
        let folder = env::temp_dir().join(format!("netsplit-turn-{}", process::id()));
        let of_clone = |clone: &str, files: &[(&str, &str)]| {
            let root = folder.join(clone);
            fs::create_dir_all(root.join("crates/sim")).unwrap();
            files.iter().for_each(|(path, text)| fs::write(root.join(path), text).unwrap());
            hash(&root, &["crates"]).unwrap()
        };
        let files = [("crates/sim/lib.rs", "one"), ("crates/a.rs", "two")];

        let first = of_clone("first", &files);
        let same = of_clone("same", &[files[1], files[0], ("README.md", "prose"), ("crates/.swap", "x")]);
        let edited = of_clone("edited", &[("crates/sim/lib.rs", "One"), files[1]]);

        fs::remove_dir_all(folder).unwrap();
        assert_eq!(first, same);
        assert_ne!(first, edited);
    }
}
