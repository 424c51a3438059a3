//! View models of participants, messages and sides of a wall, which [`Describe`](super::Describe) provides
//! for rendering.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use crate::id::{NodeId, TimerName};
use crate::time::SimTime;

/// The view model of a participant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeView {
    /// Position in [`About::roles`](super::About::roles).
    pub role: u16,
    /// A word or two under the name: `term 3`.
    pub badge: String,
    /// State, in the order of the paper's figure.
    pub fields: Vec<Field>,
    /// Larger parts of the state.
    pub panels: Vec<Panel>,
}

/// One named piece of state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The name used in the paper: `voted_for`.
    pub name: &'static str,
    /// The formatted value. Stored expectations and traces compare it, so its wording must not change.
    pub value: String,
    /// The field's invariant, in one sentence.
    pub meaning: &'static str,
}

/// A larger part of a node's state, of a kind that the page can draw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Panel {
    /// A sequence of entries with marked positions.
    Log(LogPanel),
    /// A table of strings.
    Table(TablePanel),
    /// Points and keys on a circle.
    Ring(RingPanel),
}

/// A sequence of entries that other nodes have too, aligned by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogPanel {
    /// The requested entries, in index order.
    pub entries: Vec<LogCell>,
    /// Index of the log's last entry; zero if the log is empty.
    pub last: u64,
    /// The length of the prefix that this node knows to be final.
    pub settled: u64,
    /// Marked positions: `commit`, `applied`, …
    pub marks: Vec<LogMark>,
}

impl LogPanel {
    /// No log is this long, so a mark at this index can carry the name of a list.
    const NAME_MARK: u64 = u64::MAX;

    /// A named list of `last` items. Its items are never tentative or final, but traces and expectations read a
    /// list as a log that is settled to its end.
    pub fn list(name: &str, entries: Vec<LogCell>, last: u64) -> Self {
        let marks = vec![LogMark { label: name.to_owned(), index: Self::NAME_MARK }];
        Self { entries, last, settled: last, marks }
    }

    /// The name of a list; `None` for a replicated log.
    pub fn list_name(&self) -> Option<&str> {
        self.marks.first().filter(|mark| mark.index == Self::NAME_MARK).map(|mark| mark.label.as_str())
    }

    /// The marked positions; a list has none.
    pub fn positions(&self) -> &[LogMark] {
        if self.list_name().is_some() { &[] } else { &self.marks }
    }
}

/// A range of log entries to show, so that a long log is not rendered in full on every frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// Index of the first entry. If `None`, the window is at the end of the log.
    pub first: Option<u64>,
    /// The maximum number of entries.
    pub width: u64,
}

impl Window {
    /// The end of the log, with as many entries as a node on the stage could show.
    pub const END: Self = Self { first: None, width: 64 };
    /// Every entry.
    pub const ALL: Self = Self { first: Some(1), width: u64::MAX };

    /// The indices in this window, for a log that ends at `last`.
    pub fn indices(self, last: u64) -> RangeInclusive<u64> {
        let first = self.first.unwrap_or_else(|| (last + 1).saturating_sub(self.width)).max(1);
        first..=last.min(first.saturating_add(self.width - 1))
    }
}

/// One entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogCell {
    /// The 1-based index.
    pub index: u64,
    /// A label of two or three characters.
    pub label: String,
    /// A full description of the entry.
    pub title: String,
    /// Shown small beside the label: the term.
    pub epoch: u64,
    /// Whether this node knows it to be final.
    pub settled: bool,
    /// Whether it is on the disk.
    pub durable: bool,
}

/// A position in a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogMark {
    /// The position's label: `commit`, `next n2`.
    pub label: String,
    /// The index of the marked entry; zero is before the first.
    pub index: u64,
}

/// A table of strings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TablePanel {
    /// The table's title.
    pub title: &'static str,
    /// Column headings.
    pub columns: Vec<&'static str>,
    /// The rows, each with one cell per column.
    pub rows: Vec<Vec<String>>,
}

/// A hash ring divided among its members, showing which is responsible for which keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RingPanel {
    /// The ring's title.
    pub title: &'static str,
    /// The members' points, sorted by position. Each owns the arc from the previous point to its own.
    pub points: Vec<RingPoint>,
    /// The keys in use, sorted by position.
    pub keys: Vec<RingKey>,
}

/// A point of a ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RingPoint {
    /// The position, in parts per million of the circle.
    pub at: u32,
    /// The node that owns the point.
    pub owner: NodeId,
    /// Whether the owner is the node whose ring is shown.
    pub own: bool,
}

/// A key on a ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingKey {
    /// The position, in parts per million of the circle.
    pub at: u32,
    /// The key's name.
    pub label: String,
    /// The nodes responsible for the key, in preference order.
    pub homes: Vec<NodeId>,
    /// Whether the node whose ring is shown stores the key.
    pub held: bool,
}

/// The replicas' contents: for every key, each responsible server with its values in ascending order. A
/// server may hold no value, one, or several.
pub type Replicas = BTreeMap<u32, BTreeMap<NodeId, Vec<i64>>>;

/// The view model of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    /// Position in [`About::messages`](super::About::messages).
    pub kind: u8,
    /// Kind and content on one line: `AppendEntries term 3, 2 entries after 4`.
    pub title: String,
    /// Its content.
    pub fields: Vec<Field>,
}

/// Describes what a group of nodes can do without the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideView {
    /// The label: `2 of 5: cannot commit`.
    pub text: String,
    /// Whether the group can make progress without the others.
    pub able: bool,
}

/// A running timer, for arcs and lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerView {
    /// Identifies the timer.
    pub timer: TimerName,
    /// When it was started.
    pub set_at: SimTime,
    /// When it expires.
    pub due_at: SimTime,
}

#[cfg(test)]
mod tests {
    use super::Window;

    #[test]
    fn a_window_lies_within_the_log_or_is_empty() {
        let seen = |window: Window, last| window.indices(last).collect::<Vec<_>>();
        let three = |first| Window { first, width: 3 };
        assert_eq!(seen(three(None), 9), [7, 8, 9]);
        assert_eq!(seen(three(None), 2), [1, 2]);
        assert_eq!(seen(three(Some(4)), 9), [4, 5, 6]);
        assert_eq!(seen(three(Some(8)), 9), [8, 9]);
        assert!(seen(three(Some(20)), 9).is_empty() && seen(Window::ALL, 0).is_empty());
        assert_eq!(seen(Window::ALL, 2), [1, 2]);
    }
}
