//! Gallery search criteria and results.

use netsplit_scenarios::gallery::course::{ALL_CHAPTERS, FOR_BEGINNERS};
use netsplit_scenarios::gallery::search::Wanted;

use super::entry::{Entry, all};

/// The search criteria.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct GallerySearch {
    /// The search text, as typed.
    pub words: String,
    /// Restricts the results to this topic.
    pub topic: Option<&'static str>,
    /// Restricts the results to this difficulty.
    pub level: Option<u8>,
}

/// Entries under one heading.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Group {
    /// The chapter; the path for beginners has none.
    pub topic: Option<&'static str>,
    /// The entries; never empty.
    pub entries: Vec<Entry>,
}

impl GallerySearch {
    /// The results, grouped under headings.
    pub(super) fn found(&self) -> Vec<Group> {
        let mut left = self.but_topic();
        let mut groups = Vec::new();
        // An empty search shows where to start.
        if *self == Self::default() {
            left.retain(|entry| entry.on_path().is_none());
            groups.push(Group {
                topic: None,
                entries: FOR_BEGINNERS.into_iter().filter_map(Entry::of).collect(),
            });
        }
        for (chapter, _) in ALL_CHAPTERS
            .iter()
            .copied()
            .filter(|(chapter, _)| self.topic.is_none_or(|topic| topic == *chapter))
        {
            let entries = left.iter().copied().filter(|entry| entry.chapter() == chapter).collect();
            groups.push(Group { topic: Some(chapter), entries });
        }
        groups.retain(|group| !group.entries.is_empty());
        groups
    }

    /// Every chapter of the course, with its number of matches.
    pub(super) fn topics(&self) -> Vec<(&'static str, usize)> {
        let found = self.but_topic();
        ALL_CHAPTERS
            .iter()
            .map(|(chapter, _)| (*chapter, found.iter().filter(|entry| entry.chapter() == *chapter).count()))
            .collect()
    }

    /// The number of matches across all topics.
    pub(super) fn of_all_topics(&self) -> usize {
        self.but_topic().len()
    }

    fn but_topic(&self) -> Vec<Entry> {
        let wanted = Wanted::new(&self.words);
        let is = |entry: &Entry| entry.is(&wanted) && self.level.is_none_or(|level| entry.level() == level);
        all().into_iter().filter(is).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(search: &GallerySearch) -> Vec<&'static str> {
        search.found().iter().flat_map(|group| &group.entries).map(|entry| entry.key()).collect()
    }

    #[test]
    fn who_looks_for_nothing_finds_all_once() {
        let mut found = keys(&GallerySearch::default());
        assert_eq!(found.len(), all().len());
        found.sort_unstable();
        found.dedup();
        assert_eq!(found.len(), all().len());
    }

    #[test]
    fn a_strange_word_finds_nothing() {
        let search = GallerySearch { words: "zebra crossing".to_owned(), ..GallerySearch::default() };
        assert_eq!(search.found(), Vec::new());
        assert!(search.topics().iter().all(|(_, found)| *found == 0));
    }

    #[test]
    fn topic_and_level_narrow_what_is_found() {
        let topic = all()[all().len() - 1].chapter();
        let narrow = GallerySearch { topic: Some(topic), level: Some(2), ..GallerySearch::default() };
        let fits = |key: &&str| Entry::of(key).is_some_and(|it| it.chapter() == topic && it.level() == 2);
        assert!(keys(&narrow).iter().all(fits));
        assert!(keys(&narrow).len() < all().len());
    }

    #[test]
    fn the_numbers_beside_topics_are_what_choosing_one_finds() {
        let search = GallerySearch { words: "stale".to_owned(), ..GallerySearch::default() };
        assert_eq!(search.of_all_topics(), keys(&search).len());
        for (topic, number) in search.topics() {
            let chosen = GallerySearch { topic: Some(topic), ..search.clone() };
            assert_eq!(keys(&chosen).len(), number, "{topic}");
        }
    }
}
