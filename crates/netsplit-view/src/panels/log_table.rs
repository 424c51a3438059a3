//! The logs of all servers, aligned by index and with positions marked inline.

use netsplit_sim::describe::{LogPanel, Panel, Window};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};

use crate::stage::node_picture::{self, CellPicture, RolePicture};

/// The smallest window: enough to learn the length, the name and the marks of a log.
pub(crate) const LAST_ENTRY: Window = Window { first: None, width: 1 };

/// A window on the logs of all servers.
#[derive(Clone, Debug, PartialEq)]
pub struct LogTable {
    /// The highest index any server has; zero if every log is empty.
    pub last: u64,
    /// The indices shown, in order, excluding the column before the first entry.
    pub columns: Vec<u64>,
    /// One row per server that has a log.
    pub rows: Vec<LogRow>,
}

/// One server's log in the window.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// The server that owns the log.
    pub node: NodeId,
    /// Its role.
    pub role: RolePicture,
    /// `term 3`.
    pub badge: String,
    /// Whether the server is running.
    pub status: Status,
    /// Entries, one per column; `None` where the log has no entry.
    pub cells: Vec<Option<CellPicture>>,
    /// Marks, one list per column: `commit`, `applied`, `next n2`.
    pub marks: Vec<Vec<String>>,
    /// Marks before the first entry, which mean that there is no such entry yet.
    pub marks_before: Vec<String>,
    /// Marks past the last entry shown, with their index: `next n2` is one past the end.
    pub marks_after: Vec<(String, u64)>,
}

/// The window of `width` columns that starts at index `first`, or the tail of the logs if `first` is `None`.
pub fn log_table(run: &dyn Run, first: Option<u64>, width: usize) -> LogTable {
    list_table(run, None, first, width)
}

/// The names of the lists that the servers keep, in order of first appearance.
pub fn list_names(run: &dyn Run) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for panel in run.topology().servers().flat_map(|id| run.node_in(id, LAST_ENTRY).panels) {
        if let Panel::Log(log) = &panel
            && let Some(name) = log.list_name()
            && !names.iter().any(|known| known == name)
        {
            names.push(name.to_owned());
        }
    }
    names
}

/// Like [`log_table`], for the list with this name. Without a name, it shows each server's first log or list.
pub fn list_table(run: &dyn Run, name: Option<&str>, first: Option<u64>, width: usize) -> LogTable {
    let servers = || run.topology().servers();
    let ends = servers().filter_map(|id| log_of(run, id, name, LAST_ENTRY));
    let last = ends.map(|(_, _, log)| log.last).max().unwrap_or(0);
    let width = width.max(1) as u64;
    let latest = (last + 1).saturating_sub(width).max(1);
    let start = first.unwrap_or(latest).clamp(1, last.max(1));
    let columns: Vec<u64> = (start..=last.min(start.saturating_add(width - 1))).collect();
    let shown = Window { first: Some(start), width };
    let rows = servers().filter_map(|id| log_of(run, id, name, shown));
    let rows = rows.map(|(node, row, log)| fill(node, row, &log, &columns, run)).collect();
    LogTable { last, columns, rows }
}

fn log_of(
    run: &dyn Run,
    id: NodeId,
    name: Option<&str>,
    window: Window,
) -> Option<(NodeId, (RolePicture, String), LogPanel)> {
    let view = run.node_in(id, window);
    let role = node_picture::role(run, &view);
    let log = view.panels.into_iter().find_map(|panel| match panel {
        Panel::Log(log) => (name.is_none() || log.list_name() == name).then_some(log),
        Panel::Table(_) | Panel::Ring(_) => None,
    })?;
    Some((id, (role, view.badge), log))
}

fn fill(
    node: NodeId,
    (role, badge): (RolePicture, String),
    log: &LogPanel,
    columns: &[u64],
    run: &dyn Run,
) -> LogRow {
    let entry_at = |index: &u64| {
        let position = log.entries.binary_search_by_key(index, |entry| entry.index);
        position.ok().map(|position| &log.entries[position])
    };
    let marks_at = |index: u64| -> Vec<String> {
        log.positions().iter().filter(|mark| mark.index == index).map(|mark| mark.label.clone()).collect()
    };
    let end = columns.last().copied().unwrap_or(0);
    let after = log.positions().iter().filter(|mark| mark.index > end);
    LogRow {
        node,
        role,
        badge,
        status: run.status(node),
        cells: columns.iter().map(|index| entry_at(index).map(node_picture::cell)).collect(),
        marks: columns.iter().map(|&index| marks_at(index)).collect(),
        marks_before: marks_at(0),
        marks_after: after.map(|mark| (mark.label.clone(), mark.index)).collect(),
    }
}
