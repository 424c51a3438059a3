//! What the gallery lists: its entries, narrowed by words, chapter and difficulty, in rows.

use netsplit_scenarios::exercise::shipped::{self, Listed};
use netsplit_scenarios::gallery::course;
use netsplit_scenarios::gallery::ranking::{Listing, ranked};

use super::entry::{Entry, all};
use super::exercises;

/// The search criteria. Without any, the gallery shows its table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct GallerySearch {
    /// The search text, as typed.
    pub words: String,
    /// Restricts the results to this chapter.
    pub chapter: Option<&'static str>,
    /// Restricts the results to this difficulty.
    pub level: Option<u8>,
}

/// A lesson, or a scenario with its variants.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// The entry that the row describes.
    pub entry: Entry,
    /// The others, which it only names.
    pub variants: Vec<Entry>,
    /// Whether it shows a picture. Clusters of one protocol look alike, so only the first of them does.
    pub has_picture: bool,
}

thread_local! {
    static LISTINGS: Vec<Listing> = all().into_iter().map(Entry::listing).chain(shipped::all().iter().map(exercises::listing)).collect();
}

impl GallerySearch {
    /// The matches: the best first or, without words, lessons first. Only words find what is unlisted.
    pub(super) fn found(&self) -> Vec<Entry> {
        let all = all();
        let matches = LISTINGS
            .with(|listings| ranked(&self.words, listings))
            .into_iter()
            .filter_map(|at| all.get(at).copied())
            .filter(|entry| !self.words.trim().is_empty() || course::is_listed(entry.key()));
        let in_chapter =
            matches.filter(|entry| self.chapter.is_none_or(|chapter| chapter == entry.chapter()));
        in_chapter.filter(|entry| self.level.is_none_or(|level| level == entry.level())).collect()
    }

    /// The exercises that match, and whether one of them is the best match of all. They belong to no chapter.
    pub(super) fn exercises(&self) -> (Vec<&'static Listed>, bool) {
        let (matches, entries) = (LISTINGS.with(|listings| ranked(&self.words, listings)), all().len());
        let found = matches.iter().filter_map(|at| shipped::all().get(at.checked_sub(entries)?));
        let fits = |it: &&Listed| {
            self.chapter.is_none() && self.level.is_none_or(|level| level == exercises::difficulty(it))
        };
        (found.filter(fits).collect(), matches.first() >= Some(&entries))
    }

    /// Gathers variants in rows. After a search, the best match leads its row.
    pub(super) fn rows(&self, found: &[Entry]) -> Vec<Row> {
        let family = |entry: &Entry| course::family(entry.key()).unwrap_or((entry.key(), 0));
        let mut families: Vec<(&str, Vec<Entry>)> = Vec::new();
        for entry in found {
            let (name, _) = family(entry);
            match families.iter_mut().find(|(known, _)| *known == name) {
                Some((_, members)) => members.push(*entry),
                None => families.push((name, vec![*entry])),
            }
        }
        let mut pictured = Vec::new();
        let row = |(_, mut variants): (&str, Vec<Entry>)| {
            if self.words.is_empty() {
                variants.sort_by_key(|entry| (family(entry).1, entry.key().len()));
            }
            let entry = variants.remove(0);
            let protocol = entry.key().split_once('/').map(|(protocol, _)| protocol);
            let has_picture =
                protocol.is_some_and(|protocol| protocol == "services" || !pictured.contains(&protocol));
            pictured.extend(protocol);
            Row { entry, variants, has_picture }
        };
        families.into_iter().map(row).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(search: &GallerySearch) -> Vec<Vec<&'static str>> {
        let keys = |row: Row| [row.entry].into_iter().chain(row.variants).map(Entry::key).collect();
        search.rows(&search.found()).into_iter().map(keys).collect()
    }

    fn chapter(chapter: &'static str) -> GallerySearch {
        GallerySearch { chapter: Some(chapter), ..GallerySearch::default() }
    }

    fn words(words: &str) -> GallerySearch {
        GallerySearch { words: words.to_owned(), ..GallerySearch::default() }
    }

    #[test]
    fn the_chapters_have_every_listed_entry_once_and_its_title_finds_any_other() {
        let mut found =
            Vec::from_iter(course::ALL_CHAPTERS.iter().flat_map(|(title, _)| rows(&chapter(title)).concat()));
        let (listed, others): (Vec<_>, Vec<_>) =
            all().into_iter().partition(|it| course::is_listed(it.key()));
        let mut listed = Vec::from_iter(listed.into_iter().map(Entry::key));
        found.sort_unstable();
        listed.sort_unstable();
        assert_eq!(found, listed);
        assert!(!others.is_empty());
        for entry in others {
            assert!(words(entry.title()).found().contains(&entry), "{}", entry.key());
        }
    }

    #[test]
    fn variants_share_a_row_that_the_plain_one_leads_unless_another_is_sought() {
        let row = vec!["script/mutex-coordinator", "script/mutex-coordinator-crash"];
        assert!(rows(&chapter("Leaders and locks")).contains(&row));
        assert!(rows(&words("fencing token")).iter().any(|row| row[0] == "script/lease-lock-fenced"));
    }

    #[test]
    fn a_strange_word_finds_nothing_and_lesson_finds_the_lessons() {
        assert_eq!(words("zebra").found(), []);
        let found = words("lesson").found();
        assert!(all().iter().filter(|entry| entry.is_lesson()).all(|lesson| found.contains(lesson)));
    }

    #[test]
    fn exercises_are_found_by_kind_and_by_title() {
        let (found, come_first) = words("exercise").exercises();
        assert_eq!((found.len(), come_first), (shipped::all().len(), true));
        for exercise in shipped::all() {
            assert!(words(exercise.title).exercises().0.contains(&exercise), "{}", exercise.title);
        }
        assert!(words("zebra").exercises().0.is_empty() && chapter("Consensus").exercises().0.is_empty());
    }

    #[test]
    fn chapter_and_level_narrow_what_is_found() {
        let found = GallerySearch { level: Some(2), ..chapter("Consensus") }.found();
        assert!(
            !found.is_empty()
                && found.iter().all(|entry| (entry.chapter(), entry.level()) == ("Consensus", 2))
        );
    }
}
