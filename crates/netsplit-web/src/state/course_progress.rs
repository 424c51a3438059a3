//! Which items of the course plan the user has opened in this browser, and which one comes next.

use netsplit_scenarios::gallery::course_plan::{self, Item, Kind};
use serde_json::Value;

use super::model::Model;
use crate::browser;

/// The key of the list in local storage.
const KEY: &str = "netsplit-course";

/// Whether the page offers the course. An embedded page shares its storage with all other embeds of the site,
/// so it does not.
pub fn is_offered(model: &Model) -> bool {
    !model.options().embed
}

/// The opened items, the latest last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CourseProgress(Vec<Item>);

impl CourseProgress {
    /// Reads the stored form. Whatever is not an item of the plan is dropped, since the plan can change and
    /// other pages of a site can write there.
    pub fn from_json(json: &str) -> Self {
        let keys: Vec<String> = serde_json::from_str(json).unwrap_or_default();
        let mut progress = Self::default();
        for stored in keys {
            if let Some((_, item)) = course_plan::items().find(|(_, item)| key(*item) == stored) {
                progress.set(item, true);
            }
        }
        progress
    }

    /// The stored form: a list of names rather than positions, so that it survives changes to the plan.
    pub fn to_json(&self) -> String {
        self.0.iter().copied().map(key).collect::<Value>().to_string()
    }

    /// Whether nothing has been opened.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether this item has been opened.
    pub fn has(&self, item: Item) -> bool {
        self.0.contains(&item)
    }

    /// Marks an item as the latest that was opened, or as not opened.
    pub fn set(&mut self, item: Item, is_opened: bool) {
        self.0.retain(|other| *other != item);
        if is_opened {
            self.0.push(item);
        }
    }

    /// The item to continue with, and the index of its week; `None` once all are opened. It follows the latest
    /// item, so that someone who joins in week 5 is not sent back. Skipped items come after the last week.
    pub fn upcoming(&self) -> Option<(usize, Item)> {
        let from_latest = course_plan::items().skip_while(|(_, item)| self.0.last() != Some(item));
        from_latest.chain(course_plan::items()).find(|(_, item)| !self.has(*item))
    }

    /// The stored progress, if there is any and storage is available.
    pub(crate) fn load() -> Option<Self> {
        browser::stored(KEY).map(|json| Self::from_json(&json))
    }

    /// Stores the progress. Returns whether the browser accepted it.
    pub(crate) fn store(&self) -> bool {
        browser::store(KEY, &self.to_json())
    }
}

fn key(item: Item) -> String {
    let kind = match item.kind {
        Kind::Lesson => "lesson=",
        Kind::Scenario => "scenario=",
        Kind::Exercise => "exercise=",
    };
    [kind, item.name].concat()
}
