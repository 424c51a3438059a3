//! Gallery entries: lessons and scenarios behind one interface.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::ranking::Listing;
use netsplit_scenarios::gallery::{self, GalleryItem, course};
use netsplit_scenarios::lesson::{self, LessonItem};
use netsplit_words::{say, told};

/// A lesson or a scenario.
#[derive(Clone, Copy, Debug)]
pub(super) enum Entry {
    /// Prose with moments, predictions and goals.
    Lesson(&'static LessonItem),
    /// A run to play with.
    Scenario(&'static GalleryItem),
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

/// All entries: lessons first, each kind in course order.
pub(super) fn all() -> Vec<Entry> {
    let lessons = lesson::all().iter().map(Entry::Lesson);
    let scenarios = gallery::gallery().iter().filter(|item| !gallery::labs::is_superseded(item.path));
    lessons.chain(scenarios.map(Entry::Scenario)).collect()
}

impl Entry {
    /// The entry with this key.
    pub(super) fn of(key: &str) -> Option<Self> {
        all().into_iter().find(|entry| entry.key() == key)
    }

    /// The unique key of the entry. Unlike a scenario's path, a lesson's name has no slash.
    pub(super) const fn key(self) -> &'static str {
        match self {
            Self::Lesson(item) => item.name,
            Self::Scenario(item) => item.path,
        }
    }

    /// The short title.
    pub(super) fn title(self) -> &'static str {
        match self {
            Self::Lesson(item) => item.card()[0],
            Self::Scenario(item) => told(item.title),
        }
    }

    /// A summary of what the user will see.
    pub(super) fn summary(self) -> &'static str {
        match self {
            Self::Lesson(item) => item.card()[1],
            Self::Scenario(item) => told(item.summary()),
        }
    }

    /// The topic, in English. [`told`] translates it for display.
    pub(super) const fn topic(self) -> &'static str {
        match self {
            Self::Lesson(item) => item.topic,
            Self::Scenario(item) => item.topic,
        }
    }

    /// The course chapter that the entry belongs to, in English.
    pub(super) fn chapter(self) -> &'static str {
        course::chapter(self.topic()).unwrap_or(self.topic())
    }

    /// The sentence on the entry's card.
    pub(super) fn sentence(self) -> &'static str {
        course::card(self.key()).map_or_else(|| self.summary(), told)
    }

    /// The difficulty, from 1 to 3.
    pub(super) const fn level(self) -> u8 {
        match self {
            Self::Lesson(item) => item.level,
            Self::Scenario(item) => item.level,
        }
    }

    /// The duration, for a lesson.
    pub(super) fn length(self) -> Option<String> {
        match self {
            Self::Lesson(item) => Some(say!("Lesson, {minutes} min", minutes = item.minutes)),
            Self::Scenario(_) => None,
        }
    }

    /// The fragment that opens the entry.
    pub(super) fn fragment(self) -> String {
        match self {
            Self::Lesson(item) => ["#lesson=", item.name].concat(),
            Self::Scenario(item) => ["#scenario=", item.path, "@", &item.revision.to_string()].concat(),
        }
    }

    /// The entry's initial run; `None` if it cannot be parsed, which a test rules out.
    pub(super) fn record(self) -> Option<RunRecord> {
        match self {
            Self::Lesson(item) => {
                let lesson = item.lesson().ok()?;
                let first = lesson.record(0, None).ok()?;
                // Nothing happens in a first puzzle until it is solved, whereas the last has given lines.
                match lesson.goals().last().filter(|_| first.scenario.extension.sequence.is_some()) {
                    Some((step, _)) => lesson.record(step, None).ok(),
                    None => Some(first),
                }
            }
            Self::Scenario(item) => item.record().ok(),
        }
    }

    /// The words that find the entry, in the user's language and in English.
    pub(super) fn listing(self) -> Listing {
        let (title, summary) = match self {
            Self::Lesson(item) => (item.title, item.summary()),
            Self::Scenario(item) => (item.title, item.summary()),
        };
        let kind = if self.is_lesson() { say!("Lesson") } else { say!("Scenario") };
        let texts = [
            summary,
            self.summary(),
            self.sentence(),
            self.topic(),
            told(self.topic()),
            told(self.chapter()),
            kind,
        ];
        Listing::new(self.key(), self.is_lesson(), &[title, self.title()], &texts)
    }

    /// Whether it is a lesson.
    pub(super) const fn is_lesson(self) -> bool {
        matches!(self, Self::Lesson(_))
    }
}
