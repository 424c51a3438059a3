//! The exercises that come with Netsplit: the files in `exercises/`.
//!
//! The documents are apart from the list, so that the page can list them without loading them.

/// What a list says about an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    /// The name of its file, without the extension.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The first sentence of its task.
    pub summary: &'static str,
    /// Its position from easy to hard, starting at one. Exercises may share a position.
    pub level: u8,
}

include!(concat!(env!("OUT_DIR"), "/exercises.rs"));

/// All exercises, from easy to hard.
pub fn all() -> &'static [Listed] {
    LISTED
}

/// The document of the exercise with this name.
pub fn document(name: &str) -> Option<&'static str> {
    LISTED.iter().zip(DOCUMENTS).find(|(listed, _)| listed.name == name).map(|(_, document)| *document)
}
