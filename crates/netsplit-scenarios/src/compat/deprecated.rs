//! Deprecated items.
#![allow(deprecated)]

use netsplit_sim::id::Step;
use netsplit_sim::run::Stopped;

use crate::document::run_record::RunRecord;
use crate::gallery::course::ALL_CHAPTERS;
use crate::gallery::search::also_called;
use crate::lesson::solution::CheckRequest;
use crate::lesson::watch::Watch;

/// The chapters without those on services, peers and incidents. Its length is part of its type, so it cannot grow.
#[deprecated(note = "use `ALL_CHAPTERS`")]
pub const CHAPTERS: [(&str, &[&str]); 12] = {
    let [a, b, c, d, e, f, g, h, i, j, k, .., last] = *ALL_CHAPTERS else { unreachable!() };
    [a, b, c, d, e, f, g, h, i, j, k, last]
};

/// The old name of [`action`](crate::lesson::action).
#[deprecated(note = "renamed to `action`")]
pub mod deed {
    pub use crate::lesson::action::{Change, Done, LessonAction as Deed, perform};
}

/// The old name of [`allowed_changes`](crate::lesson::allowed_changes).
#[deprecated(note = "renamed to `allowed_changes`")]
pub mod may {
    pub use crate::lesson::allowed_changes::AllowedChanges as May;
}

/// The old name of [`CheckRequest`].
#[deprecated(note = "renamed to `CheckRequest`")]
pub type Asked = CheckRequest;

/// A search query. Every word in it must match.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[deprecated(note = "the gallery ranks its results instead; `also_called` has the synonyms")]
pub struct Wanted {
    words: Vec<String>,
}

impl Wanted {
    /// Parses space-separated words, ignoring case.
    pub fn new(words: &str) -> Self {
        Self { words: words.split_whitespace().map(str::to_lowercase).collect() }
    }

    /// Whether each word occurs in one of `texts` or in the synonyms for `name`. Plurals match too: `shards`
    /// finds `shard`.
    pub fn finds(&self, name: &str, texts: &[&str]) -> bool {
        let mut all: Vec<String> = texts.iter().map(|text| text.to_lowercase()).collect();
        all.extend(also_called(name).map(str::to_owned));
        let stands = |word: &str| all.iter().any(|text| text.contains(word));
        let one_stands = |word: &str| word.strip_suffix('s').is_some_and(|one| one.len() > 2 && stands(one));
        self.words.iter().all(|word| stands(word) || one_stands(word))
    }
}

impl RunRecord {
    /// Maps an index in the kernel's schedule to the position in `script`.
    #[deprecated(note = "use its inverse, `number_of`")]
    pub fn position_of(&self, scheduled: usize) -> Option<usize> {
        let mut heard = (0..self.script.len()).filter(|index| !self.script[*index].muted);
        heard.nth(scheduled)
    }
}

impl Watch {
    /// Walks to the end of the run.
    #[deprecated(note = "use `walk`")]
    pub fn walk_to_end(&mut self) -> Result<(), Stopped> {
        self.walk((self.run.until(), Step(u64::MAX)), &|| true).map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::Wanted;

    #[test]
    fn an_exact_query_needs_every_word() {
        assert!(Wanted::new("Stale reads").finds("", &["A stale read"]));
        assert!(!Wanted::new("stale zebra").finds("", &["A stale read"]));
    }
}
