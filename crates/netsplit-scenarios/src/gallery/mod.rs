//! The gallery: the scenarios bundled with the page, which the build script collects from `gallery/`.

pub mod course;
pub mod course_plan;
pub mod experiment;
pub mod lab_control;
pub mod labs;
mod origin;
pub mod ranking;
pub mod search;
#[cfg(test)]
mod tests;

use netsplit_parts::{LazyPart, lazy};

use crate::document::error::OpenError;
use crate::document::run_record::RunRecord;
use crate::registry;

/// A gallery scenario.
#[derive(Debug)]
pub struct GalleryItem {
    /// Its name in links: `raft/minority-leader`.
    pub path: &'static str,
    /// The number after `@` in links. Increment it with any change to the run or to where it opens.
    pub revision: u32,
    /// A short title.
    pub title: &'static str,
    /// The topic that the scenario teaches.
    pub topic: &'static str,
    /// Difficulty, from 1 (introductory) to 3.
    pub level: u8,
    pub(crate) protocol: &'static str,
    /// Its position in `SUMMARIES`, which only lazily loaded parts reach.
    position: usize,
    /// The position of its first revision among the documents that load together. The later ones follow it.
    first: usize,
    /// Whether it is among the [`SCENARIOS`], and does not load with its protocol.
    pub loads_apart: bool,
}

/// The documents that load apart from their protocol.
pub static SCENARIOS: LazyPart<&[&str]> =
    lazy!(scenarios in scenarios: &'static [&'static str] = DOCUMENTS_APART);

impl GalleryItem {
    /// A summary of at most three sentences.
    pub fn summary(&self) -> &'static str {
        SUMMARIES[self.position]
    }

    /// The scenario's run record.
    pub fn record(&self) -> Result<RunRecord, OpenError> {
        self.open(self.revision)
    }

    /// The document of a revision that exists, once it has loaded.
    pub(crate) fn document(&self, revision: u32) -> Option<&'static str> {
        let all =
            if self.loads_apart { SCENARIOS.get().ok()? } else { &registry::find(self.protocol)?.documents };
        Some(all[self.first + revision as usize - 1])
    }

    fn open(&self, revision: u32) -> Result<RunRecord, OpenError> {
        RunRecord::from_json(self.document(revision).ok_or(OpenError::NotLoaded)?)
    }

    /// The run record at this revision; `None` if the revision never existed.
    pub fn record_at(&self, revision: u32) -> Option<Result<RunRecord, OpenError>> {
        (1..=self.revision).contains(&revision).then(|| self.open(revision))
    }
}

include!(concat!(env!("OUT_DIR"), "/gallery.rs"));

/// The scenario that the page opens by default.
pub const FIRST: &str = "raft/playground";

/// All scenarios in course order: by topic, in order of first appearance, then by level.
pub fn gallery() -> &'static [GalleryItem] {
    ITEMS
}

/// Looks up a scenario by path.
pub fn find(path: &str) -> Option<&'static GalleryItem> {
    ITEMS.iter().find(|item| item.path == path)
}

/// The paths most similar to an unknown name.
pub(crate) fn nearest(name: &str) -> Vec<&'static str> {
    nearest_of(name, ITEMS.iter().map(|item| item.path))
}

/// The known names most similar to an unknown one.
pub(crate) fn nearest_of(name: &str, known: impl Iterator<Item = &'static str>) -> Vec<&'static str> {
    const MOST: usize = 3;
    let name: String = name.chars().take(80).collect();
    let mut distances = Vec::from_iter(known.map(|known| (strsim::levenshtein(known, &name), known)));
    tiny_sort::stable::sort_by_key(&mut distances, |(distance, _)| *distance);
    distances.into_iter().take(MOST).map(|(_, known)| known).collect()
}
