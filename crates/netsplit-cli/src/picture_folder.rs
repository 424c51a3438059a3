//! Saves a document with its pictures, `notes-1.svg` and so on, among files that may be the user's own.
//!
//! Each picture ends with a stamp: a checksum of its name and contents. A picture that was edited or renamed has lost
//! its stamp, and counts as the user's.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use netsplit_view::picture::caption;

use crate::file_kind::is_markdown;
use crate::files::{self, NamedBy};

const STAMP: &str = "<!-- Netsplit replaces this figure unless it is edited: ";

/// What the file names of a document's pictures begin with.
pub(crate) struct PictureNames(String);

impl PictureNames {
    /// The name of the document without its ending. If `notes.md` has those pictures, `notes.qmd` keeps its ending.
    pub(crate) fn beside(document: &Path) -> Result<Self> {
        let short = Self(document.file_stem().unwrap_or_default().to_string_lossy().into_owned());
        let long = Self(file_name(document));
        let mut is_taken = long.are_used_by(document)?;
        for other in entries_beside(document)? {
            let is_namesake =
                other.file_stem() == document.file_stem() && other.extension() != document.extension();
            is_taken |= is_namesake && is_markdown(&other) && short.are_used_by(&other)?;
        }
        Ok(if is_taken { long } else { short })
    }

    /// The first picture has the number 1.
    pub(crate) fn of(&self, number: usize) -> String {
        format!("{}-{number}.svg", self.0)
    }

    fn are_used_by(&self, document: &Path) -> Result<bool> {
        Ok(files::earlier_output(document)?.contains(&address(&self.of(1))))
    }
}

/// What is written.
pub(crate) struct Illustrated<'a> {
    pub(crate) path: &'a Path,
    pub(crate) names: PictureNames,
    pub(crate) document: Vec<u8>,
    pub(crate) pictures: Vec<String>,
    /// Whether the folder must have no answers.
    pub(crate) is_exam: bool,
}

impl Illustrated<'_> {
    /// Writes all files, and removes the pictures of figures that are gone. If one file is in the way, none changes.
    pub(crate) fn save(&self) -> Result<()> {
        // Only once the folder exists can a path such as `new/../notes.md` be compared with the input.
        let folder = folder_of(self.path);
        fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
        files::ensure_replaceable(self.path, NamedBy::User)?;
        let earlier = files::earlier_output(self.path)?;
        let mut pictures = Vec::new();
        for (svg, number) in self.pictures.iter().zip(1..) {
            let path = self.picture_path(number);
            let named_by = NamedBy::Netsplit { wrote_it: is_own(&path, &earlier)? };
            files::ensure_replaceable(&path, named_by)?;
            pictures.push((stamped(&path, svg), path, named_by));
        }
        let outdated = self.outdated(&earlier)?;
        for (svg, path, named_by) in pictures {
            files::write_as(&path, named_by, svg.as_bytes())?;
        }
        outdated.iter().try_for_each(|path| files::remove_own(path))?;
        files::write(self.path, &self.document)
    }

    fn picture_path(&self, number: usize) -> PathBuf {
        self.path.with_file_name(self.names.of(number))
    }

    /// Our pictures with higher numbers than the document has figures.
    fn outdated(&self, earlier_document: &str) -> Result<Vec<PathBuf>> {
        let mut outdated = Vec::new();
        for entry in entries_beside(self.path)? {
            let name = file_name(&entry);
            let number = name.strip_suffix(".svg").and_then(|stem| stem.rsplit('-').next()?.parse().ok());
            let is_beyond = |number: &usize| *number > self.pictures.len() && name == self.names.of(*number);
            let Some(path) = number.filter(is_beyond).map(|number| self.picture_path(number)) else {
                continue;
            };
            if is_own(&path, earlier_document)? {
                outdated.push(path);
            } else {
                ensure!(
                    !(self.is_exam && contents(&path)?.contains(caption::NAMESPACE)),
                    "{} may show answers beside the questions; move it, or choose another --out",
                    path.display()
                );
            }
        }
        Ok(outdated)
    }
}

fn folder_of(file: &Path) -> &Path {
    file.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// All that is in the folder of a file, if that folder exists yet.
fn entries_beside(file: &Path) -> Result<Vec<PathBuf>> {
    let folder = folder_of(file);
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let entries = fs::read_dir(folder).and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
    entries.with_context(|| folder.display().to_string())
}

fn contents(picture: &Path) -> Result<String> {
    // Git may have changed the line ends.
    Ok(files::earlier_output(picture)?.replace("\r\n", "\n"))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn stamped(path: &Path, svg: &str) -> String {
    let checksum = crc32fast::hash([&file_name(path), svg].concat().as_bytes());
    format!("{svg}{STAMP}{checksum:08x} -->\n")
}

/// Whether this command wrote the file. Some releases stamp no pictures, but their document shows which are theirs.
fn is_own(picture: &Path, earlier_document: &str) -> Result<bool> {
    let found = contents(picture)?;
    Ok(match found.rsplit_once(STAMP) {
        Some((svg, _)) => found == stamped(picture, svg),
        None => is_drawn_by_netsplit(&found) && earlier_document.contains(&destination(&file_name(picture))),
    })
}

/// An editor of pictures rewrites the first tag.
fn is_drawn_by_netsplit(svg: &str) -> bool {
    svg.split_once('>').is_some_and(|(tag, _)| {
        tag.starts_with("<svg xmlns=") && tag.contains("role=\"img\" font-family=\"Arial, Helvetica, ")
    })
}

/// The end of the Markdown that shows a picture. `embed.js` knows a picture by this title, because site generators
/// rename or inline its file.
pub(crate) fn destination(name: &str) -> String {
    format!("({} \"Netsplit\")", address(name))
}

/// Bundlers take an address without `./` for the name of a package.
pub(crate) fn address(name: &str) -> String {
    let byte = |byte: u8| match byte {
        _ if byte.is_ascii_alphanumeric() || b"-._".contains(&byte) => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    ["./".to_owned()].into_iter().chain(name.bytes().map(byte)).collect()
}
