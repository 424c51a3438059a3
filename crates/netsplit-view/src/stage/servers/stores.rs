//! A server's data, as it stands beside the server: cells of a log, or rows of text.

use netsplit_sim::describe::state_facts::{EntryKind, ServerFacts};
use netsplit_sim::describe::{LogCell, LogPanel, NodeView, Panel, Window};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::node_picture::{LEAST_WITH_CAPTION, NodePicture, StorePicture, cell};
use crate::format;
use crate::stage::layout::Sizes;

/// How a field without a value is written.
const EMPTY: [&str; 3] = ["", "–", "[]"];
/// The most letters in the row of a chosen field.
const LONGEST_ROW: usize = 30;

/// A row for each of these fields and lists that has a value.
pub(in crate::stage) fn chosen(view: &NodeView, names: &[String], sizes: Sizes) -> StorePicture {
    if sizes.is_tight() {
        return StorePicture::Nothing;
    }
    let letters = if sizes.node >= 27.0 { LONGEST_ROW } else { row_letters(sizes).max(18) };
    let row = |name: &String| {
        if let Some(list) = view.logs().find(|log| log.list_name() == Some(name)) {
            return list_row(list, letters);
        }
        let value = &view.fields.iter().find(|field| field.name == name)?.value;
        let row = format!("{}: {value}", name.replace('_', " "));
        (!EMPTY.contains(&value.as_str()) && row.chars().count() <= LONGEST_ROW).then_some(row)
    };
    let rows = Vec::from_iter(names.iter().filter_map(row));
    if rows.is_empty() { StorePicture::Nothing } else { StorePicture::Rows { rows, more: 0 } }
}

/// A lesson's text may name the items of a list, so even a small stage shows the last few.
fn row_letters(sizes: Sizes) -> usize {
    let least = if sizes.node >= LEAST_WITH_CAPTION { 16 } else { 0 };
    ((sizes.cells as f64 * sizes.cell / ROW_LETTER) as usize).max(least)
}

/// The first panel of a view.
pub(in crate::stage) fn store(view: &NodeView, sizes: Sizes) -> StorePicture {
    let room = sizes.cells;
    match view.panels.first() {
        Some(Panel::Log(log)) if log.list_name().is_some() => {
            let row = list_row(log, row_letters(sizes));
            row.map_or(StorePicture::Nothing, |row| StorePicture::Rows { rows: vec![row], more: 0 })
        }
        Some(Panel::Log(log)) if room > 0 && !log.entries.is_empty() => {
            let shown = log.entries.len().min(room);
            let cells = log.entries[log.entries.len() - shown..].iter().map(cell).collect();
            StorePicture::Log { earlier: log.last - shown as u64, cells }
        }
        Some(Panel::Table(table)) if room > 0 && !table.rows.is_empty() => {
            let shown = table.rows.len().min(2);
            // Show only the key and its value; there is no room for the other columns.
            let rows = table.rows[..shown].iter().map(|row| row[..row.len().min(2)].join(" ")).collect();
            StorePicture::Rows { rows, more: (table.rows.len() - shown) as u64 }
        }
        _ => StorePicture::Nothing,
    }
}

/// A server's data as one row with its name, for where it cannot stand beside the server. The longest form comes first.
pub(in crate::stage) fn named_rows(run: &dyn Run, node: &NodePicture) -> Vec<String> {
    let view = run.node_in(node.id, Window { width: 12, ..Window::END });
    let facts = run.state_facts().server(node.id, &view);
    if facts.only_value.as_ref().is_some_and(|value| value.text() == node.badge) {
        return Vec::new();
    }
    let row = |items: &[String], before: &str, after: &str| {
        format!("{}: {before}{}{after}", node.name, items.join(" ").replace(", ", ","))
    };
    let dots = |count: usize, total: u64| if (count as u64) < total { "…" } else { "" };
    match view.panels.first() {
        Some(Panel::Log(log)) => {
            let item = |it: &LogCell| match log.list_name() {
                Some(_) => it.title.clone(),
                None => entry_in_words(it, &log.entries, &facts),
            };
            let items = Vec::from_iter(log.entries.iter().map(item));
            let earlier = |count: usize| if (count as u64) < log.last { "… " } else { "" };
            let tail = |count| row(&items[items.len() - count..], earlier(count), "");
            (1..=items.len().min(3)).rev().map(tail).collect()
        }
        Some(Panel::Table(table)) => {
            let Some(first) = table.rows.first() else { return Vec::new() };
            // The key and its value, or else the value alone.
            let (cells, more) = (&first[..first.len().min(2)], dots(1, table.rows.len() as u64));
            (0..cells.len()).map(|from| row(&cells[from..], "", more)).collect()
        }
        _ => Vec::new(),
    }
}

/// A row has no legend, so it uses no signs. It has the terms only if they differ.
fn entry_in_words(entry: &LogCell, shown: &[LogCell], facts: &ServerFacts) -> String {
    match facts.entries.iter().find(|(index, _)| *index == entry.index) {
        Some((_, EntryKind::Read { .. })) => say!("read").to_owned(),
        Some((_, EntryKind::NoOp)) => say!("no-op").to_owned(),
        _ if shown.iter().all(|other| other.epoch == entry.epoch) => entry.label.clone(),
        _ => [entry.label.clone(), format::subscript(entry.epoch)].concat(),
    }
}

/// The width of a letter in a row below a server, in pixels.
pub(crate) const ROW_LETTER: f64 = 7.3;

/// A list's name with as many of its last items as fit: `votes: 1 3 4`, `log: … 8 9`, or else with its length:
/// `log (9)`. `None` if the list is empty or nothing fits.
fn list_row(list: &LogPanel, letters: usize) -> Option<String> {
    let name = list.list_name().filter(|_| list.last > 0)?.replace('_', " ");
    let items: Vec<&str> = list.entries.iter().map(|item| item.title.as_str()).collect();
    // Without the brackets, `votes: 0` would read as a count.
    if let ([item], 1) = (&items[..], list.last)
        && item.parse::<i64>().is_ok()
    {
        return Some(format!("{name}: [{item}]")).filter(|row| row.chars().count() <= letters);
    }
    // An item takes at least a letter and a space.
    let tails = (1..=items.len().min(letters / 2)).rev().map(|count| {
        let earlier = if (count as u64) < list.last { "… " } else { "" };
        format!("{name}: {earlier}{}", items[items.len() - count..].join(" "))
    });
    tails.chain([format!("{name} ({})", list.last)]).find(|row| row.chars().count() <= letters)
}

#[cfg(test)]
mod tests {
    use super::{EntryKind, LogCell, ServerFacts, entry_in_words};

    #[test]
    fn a_log_in_one_row_has_words_instead_of_signs() {
        let cell = |(index, (label, epoch)): (u64, (&str, u64))| LogCell {
            index,
            label: label.to_owned(),
            epoch,
            settled: true,
            durable: true,
            title: String::new(),
        };
        let cells = Vec::from_iter((1..).zip([("·", 1), ("A", 1), ("?x", 1), ("B", 2)]).map(cell));
        let entries = vec![(1, EntryKind::NoOp), (3, EntryKind::Read { key: "x".to_owned() })];
        let facts = ServerFacts { entries, ..ServerFacts::default() };
        let row =
            |shown: &[LogCell]| Vec::from_iter(shown.iter().map(|it| entry_in_words(it, shown, &facts)));
        assert_eq!(row(&cells[..3]), ["no-op", "A", "read"]);
        assert_eq!(row(&cells[1..]), ["A₁", "read", "B₂"]);
    }
}
