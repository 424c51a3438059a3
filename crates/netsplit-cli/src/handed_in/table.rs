//! Parses exported tables, delimited by commas, semicolons or tabs, with optionally quoted cells.

use std::collections::BTreeMap;

/// The non-empty rows, if this text is a table.
pub(super) fn read(text: &str) -> Option<Vec<Vec<String>>> {
    // This line declares the delimiter to spreadsheets.
    let text =
        text.strip_prefix("sep=").and_then(|text| text.split_once('\n')).map_or(text, |(_, text)| text);
    let tables = [b',', b';', b'\t'].map(|between| rows(text, between));
    let table = tables.into_iter().max_by_key(|rows| usual_width(rows))?;
    let (alike, _) = usual_width(&table);
    (alike * 2 > table.len()).then_some(table)
}

/// The most common row width above one, as (number of rows, number of cells).
fn usual_width(rows: &[Vec<String>]) -> (usize, usize) {
    let mut widths: BTreeMap<usize, usize> = BTreeMap::new();
    rows.iter().filter(|row| row.len() > 1).for_each(|row| *widths.entry(row.len()).or_default() += 1);
    widths.into_iter().map(|(width, count)| (count, width)).max().unwrap_or_default()
}

fn rows(text: &str, between: u8) -> Vec<Vec<String>> {
    // Handwritten files often have a space before a quote, which CSV does not allow.
    let letter = char::from(between);
    let text = text.replace(&format!("{letter} \""), &format!("{letter}\""));
    let quoted = records(&text, between, true);
    // An unclosed quote swallows all following rows into one cell.
    let is_open = text.matches('"').count() % 2 == 1;
    let swallowed = |row: &Vec<String>| row.last().is_some_and(|cell| cell.contains('\n'));
    if is_open && quoted.last().is_some_and(swallowed) { records(&text, between, false) } else { quoted }
}

fn records(text: &str, between: u8, quoting: bool) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new();
    reader.has_headers(false).flexible(true).delimiter(between).quoting(quoting).trim(csv::Trim::All);
    // This cannot fail: the input is UTF-8 in memory, and rows may have any length.
    let records = reader.from_reader(text.as_bytes()).into_records().flatten();
    let bare = |cell: &str| if quoting { cell } else { cell.trim_matches('"') }.to_owned();
    let rows = records.map(|record| record.iter().map(bare).collect());
    rows.filter(|row: &Vec<String>| row.iter().any(|cell| !cell.is_empty())).collect()
}
