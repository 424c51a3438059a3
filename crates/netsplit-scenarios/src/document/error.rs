//! Errors in documents and links. Each message names the problem and what is allowed.

use netsplit_words::say;
use thiserror::Error;

use super::versions::SCHEMA;

/// Why a document cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum OpenError {
    /// The page has not loaded this scenario of the gallery.
    #[error("{}", say!("this part of the page has not loaded yet"))]
    NotLoaded,
    /// The document is not valid JSON.
    #[error("{}", say!("the JSON cannot be read at line {line}, column {column}; {cause}", line, column, cause))]
    NotJson {
        /// Line number, starting at one.
        line: usize,
        /// Column number, starting at one.
        column: usize,
        /// What is wrong there.
        cause: &'static str,
    },
    /// The document is too large.
    #[error("{}", say!("this document exceeds the size limit of {it} bytes", it = _0))]
    TooLarge(usize),
    /// The document was written by a newer version, in an unknown schema.
    #[error("{}", say!("this was written by a newer version of Netsplit (schema {it}; this one reads up to {newest})", it = _0, newest = SCHEMA))]
    NewerSchema(u64),
    /// The protocol is unknown to this build.
    #[error("{}", say!("this build has no protocol “{name}”; it has {known}", name, known))]
    UnknownProtocol {
        /// The name given.
        name: String,
        /// The known names.
        known: String,
    },
    /// An unknown field.
    #[error("{}", say!("{field} is not a known field; the known fields are {known}", field = path(place, name), known))]
    UnknownField {
        /// The path of the enclosing object; empty at the top level.
        place: String,
        /// The field's name.
        name: String,
        /// The known names.
        known: String,
    },
    /// A missing field.
    #[error("{}", say!("{it} is missing", it = _0))]
    Missing(String),
    /// A value of the wrong kind or out of range.
    #[error("{}", say!("{place} must be {allowed}, not {given}", place, allowed, given))]
    Bad {
        /// The field's path.
        place: String,
        /// The allowed values.
        allowed: String,
        /// The given value.
        given: String,
    },
    /// A value that makes no sense in this run.
    #[error("{}", say!("{place}: {problem}", place, problem))]
    Impossible {
        /// The field's path.
        place: String,
        /// A description of the problem and of what is allowed.
        problem: String,
    },
}

/// Why a link cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LinkError {
    /// The end of the link is missing.
    #[error("{}", say!("this link is truncated: its end is missing, which can happen when a chat or email wraps a long line"))]
    Truncated,
    /// The link was altered in transit.
    #[error("{}", say!("this link was damaged in transit: its checksum does not match"))]
    Corrupt,
    /// The link is too long.
    #[error("{}", say!("this link exceeds the length limit of {it} bytes", it = _0))]
    TooLong(usize),
    /// The payload is too large once unpacked.
    #[error("{}", say!("this link exceeds the limit of {it} bytes when unpacked", it = _0))]
    TooLarge(usize),
    /// The payload uses a newer envelope.
    #[error("{}", say!("this link was made by a newer version of Netsplit (envelope {it}; this one reads 1)", it = _0))]
    NewerEnvelope(u32),
    /// The payload uses an unknown codec.
    #[error("{}", say!("this link uses an unknown encoding (“{it}”); the known encodings are j (plain) and z (deflated)", it = _0))]
    UnknownCodec(String),
    /// The checksum matches, but the payload cannot be unpacked.
    #[error("{}", say!("this link cannot be unpacked: {it}", it = _0))]
    NotPacked(&'static str),
    /// The unpacked payload is not a valid run.
    #[error(transparent)]
    Document(#[from] OpenError),
    /// The gallery has no such scenario.
    #[error("{}", say!("the gallery has no “{name}”; the closest matches are {nearest}", name, nearest))]
    UnknownName {
        /// The name given.
        name: String,
        /// Similar names.
        nearest: String,
    },
    /// The gallery has the scenario, but not this revision.
    #[error("{}", say!("this build has revision {has} of “{name}”, not {asked}", name, has, asked))]
    UnknownRevision {
        /// The scenario.
        name: String,
        /// The requested revision.
        asked: u32,
        /// The available revision.
        has: u32,
    },
    /// An item of the fragment has an invalid value.
    #[error("{}", say!("{item} in this link must be {allowed}, not “{given}”", item, allowed, given))]
    BadItem {
        /// The name of the item.
        item: &'static str,
        /// The allowed values.
        allowed: &'static str,
        /// The given value.
        given: String,
    },
    /// Two runs in one link.
    #[error("{}", say!("this link names two runs: it has both {it} and {other}, but only one of scenario, s and \
                        src is allowed", it = _0, other = _1))]
    TwoSources(&'static str, &'static str),
    /// The link names no run, although its other items need one.
    #[error("{}", say!("this link names no run: it has {it}, but also needs one of scenario, s or src", it = _0))]
    NoSource(String),
    /// The link points to a file, which must be fetched first.
    #[error("{}", say!("this link points to a file at {it}, which has to be fetched first", it = _0))]
    NotFetched(String),
}

/// A field's path, such as `clients.home`; at the top level, only the name.
pub(crate) fn path(place: &str, name: &str) -> String {
    if place.is_empty() { name.to_owned() } else { [place, ".", name].concat() }
}

/// Text from links is untrusted, so an error message quotes at most one line of it.
pub(crate) fn clip(text: &str) -> String {
    const MOST: usize = 60;
    let mut letters = text.chars();
    let mut clipped: String = letters.by_ref().take(MOST).collect();
    if letters.next().is_some() {
        clipped.push('…');
    }
    one_line(&clipped)
}

/// Replaces line breaks and other control characters, which do not belong in a message.
pub(crate) fn one_line(text: &str) -> String {
    text.chars()
        .map(|letter| if letter.is_control() { char::REPLACEMENT_CHARACTER } else { letter })
        .collect()
}
