//! The papers that the sections of a protocol's rules refer to.

use netsplit_words::told;

/// A paper that a protocol cites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Paper {
    /// What precedes `§` in a section of this paper: `dissertation `. Empty for the protocol's main paper.
    pub prefix: &'static str,
    /// Its short name, in English: `Raft paper`.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Where it can be read.
    pub url: &'static str,
}

impl Paper {
    /// A protocol's main paper.
    pub const fn new(name: &'static str, title: &'static str, url: &'static str) -> Self {
        Self { prefix: "", name, title, url }
    }

    /// The same paper, for sections that start with `prefix`.
    #[must_use]
    pub const fn cited_as(self, prefix: &'static str) -> Self {
        Self { prefix, ..self }
    }

    /// Expands `§5.3` to `Raft paper, §5.3`, and returns the paper too. A section of none of these papers is
    /// returned as it is.
    pub fn cite<'a>(papers: &'a [Self], section: &str) -> (String, Option<&'a Self>) {
        let cited = papers.iter().find_map(|paper| {
            let place = section.strip_prefix(paper.prefix).filter(|place| place.starts_with('§'))?;
            Some(([told(paper.name), ", ", place].concat(), Some(paper)))
        });
        cited.unwrap_or_else(|| (section.to_owned(), None))
    }
}
