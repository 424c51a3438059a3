//! Reads and writes the user's files, and decides for all commands which of them may be replaced.
//!
//! A command learns of some inputs only while it reads others, as of the script that a sequence names. So no command
//! lists its inputs: whatever it opens here is one. `clippy.toml` bans the other ways to open a file.
#![expect(clippy::disallowed_methods, reason = "the other modules use this one instead")]

use std::cell::RefCell;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use netsplit_scenarios::input::text::NotText;
use same_file::Handle;

/// The path that stands for standard input.
const STANDARD_INPUT: &str = "-";

thread_local! {
    /// The files that the running command has opened.
    static OPENED: RefCell<Vec<(PathBuf, Role)>> = const { RefCell::new(Vec::new()) };
}

#[derive(Clone, Copy)]
enum Role {
    Input,
    Output,
}

/// Who chose the name of a file that is written.
#[derive(Clone, Copy)]
pub(crate) enum NamedBy {
    /// An option such as `--out` names it.
    User,
    /// The command made the name up. It recognises a file that Netsplit wrote there earlier.
    Netsplit { wrote_it: bool },
}

/// Forgets the files of the previous command.
pub(crate) fn begin_command() {
    OPENED.take();
}

/// Reads at most this many bytes of a file, or of standard input if the path is `-`.
fn read(path: &Path, most: u64) -> io::Result<Vec<u8>> {
    let input: Box<dyn Read> =
        if path == Path::new(STANDARD_INPUT) { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    OPENED.with_borrow_mut(|opened| opened.push((path.to_owned(), Role::Input)));
    let mut bytes = Vec::new();
    input.take(most).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Reads text in UTF-8, or in UTF-16 with a byte-order mark. Of a file with more than `most` bytes of text, it returns
/// enough to show that.
pub(crate) fn read_text(path: &Path, most: Option<usize>) -> Result<String> {
    // UTF-16 has up to two bytes for each of UTF-8, and its mark.
    let limit = most.map_or(u64::MAX, |most| 2 * (most as u64 + 2));
    let bytes = read(path, limit)?;
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
    // The limit may have cut a character.
    if is_malformed && (bytes.len() as u64) < limit {
        return Err(NotText.into());
    }
    Ok(text.into_owned())
}

/// The text that an earlier command may have left where this one writes, or else nothing. It does not become an input.
pub(crate) fn earlier_output(path: &Path) -> Result<String> {
    let bytes =
        path.is_file().then(|| fs::read(path)).transpose().with_context(|| path.display().to_string())?;
    Ok(encoding_rs::UTF_8.decode(&bytes.unwrap_or_default()).0.into_owned())
}

/// Fails if replacing this file would lose something: an input, another output of the same command, or a file that
/// nobody named and Netsplit did not write.
pub(crate) fn ensure_replaceable(path: &Path, named_by: NamedBy) -> Result<()> {
    let name = path.display();
    // Writing to a terminal or a pipe replaces nothing.
    if path.is_file() {
        let file = Handle::from_path(path).with_context(|| name.to_string())?;
        for (other, role) in OPENED.with_borrow(Vec::clone) {
            let role_name = match role {
                Role::Input => "the input",
                Role::Output => "another output",
            };
            let is_other = is_same(&file, &other, role).with_context(|| other.display().to_string())?;
            ensure!(
                !is_other,
                "{name} is {role_name} of this command, and would be lost; write to another file"
            );
        }
    }
    let is_foreign =
        matches!(named_by, NamedBy::Netsplit { wrote_it: false }) && path.symlink_metadata().is_ok();
    ensure!(
        !is_foreign,
        "{name} is in the way, and Netsplit did not write it as it is; move it, or choose another --out"
    );
    Ok(())
}

/// Compares files and not their paths, so that links and other spellings make no difference.
fn is_same(file: &Handle, other: &Path, role: Role) -> io::Result<bool> {
    match role {
        Role::Input if other == Path::new(STANDARD_INPUT) => Ok(Handle::stdin()? == *file),
        _ => Ok(other.is_file() && Handle::from_path(other)? == *file),
    }
}

/// Creates or empties a file that the user has named.
pub(crate) fn create(path: &Path) -> Result<File> {
    create_as(path, NamedBy::User)
}

/// Writes a whole file that the user has named.
pub(crate) fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result<()> {
    write_as(path, NamedBy::User, contents.as_ref())
}

/// Writes a whole file.
pub(crate) fn write_as(path: &Path, named_by: NamedBy, contents: &[u8]) -> Result<()> {
    create_as(path, named_by)?.write_all(contents).with_context(|| path.display().to_string())
}

/// Removes a file that Netsplit wrote earlier.
pub(crate) fn remove_own(path: &Path) -> Result<()> {
    ensure_replaceable(path, NamedBy::Netsplit { wrote_it: true })?;
    fs::remove_file(path).with_context(|| path.display().to_string())
}

fn create_as(path: &Path, named_by: NamedBy) -> Result<File> {
    ensure_replaceable(path, named_by)?;
    let file = File::create(path).with_context(|| path.display().to_string())?;
    OPENED.with_borrow_mut(|opened| opened.push((path.to_owned(), Role::Output)));
    Ok(file)
}
