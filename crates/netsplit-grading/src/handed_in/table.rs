//! Parses exported tables, delimited by commas, semicolons or tabs, with optionally quoted cells.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use netsplit_scenarios::input::links_in_text::{TextSegment, first_link, parts};
use netsplit_scenarios::link::fragment::{Source, parse_fragment};

use super::not_students::{is_comment, is_total};

/// HTML entities that occur in answers, longest first where one starts with another. Their semicolons are not
/// delimiters.
const ENTITIES: [&str; 9] =
    ["&amp;amp;", "&amp;", "&#38;", "&#x26;", "&lt;", "&gt;", "&quot;", "&#39;", "&nbsp;"];

/// Stands for the semicolon of an entity while a table is split. Decoding a file removes this character.
const MASK: &str = "\0";

/// The non-empty rows, if this text is a table.
pub(super) fn read(text: &str) -> Option<Vec<Vec<String>>> {
    // This line declares the delimiter to spreadsheets.
    let text =
        text.strip_prefix("sep=").and_then(|text| text.split_once('\n')).map_or(text, |(_, text)| text);
    let text = ENTITIES
        .iter()
        .fold(text.to_owned(), |text, entity| text.replace(*entity, &entity.replace(';', MASK)));
    let tables = b",;\t".iter().filter_map(|&between| {
        let table = rows(&text, between);
        Some((fit(&table)?, table))
    });
    tables.max_by_key(|(fit, _)| *fit).map(|(_, table)| table)
}

/// How well a delimiter explains a file. The greatest wins, and earlier fields count first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// The wrong delimiter splits inside quoted cells and leaves their quotes in the text.
    quotes_left: Reverse<usize>,
    rows_alike: usize,
    width: usize,
}

/// `None` unless most rows have the same width. Rows are counted from the one above the first link, because a title
/// may have more lines than a small class.
fn fit(table: &[Vec<String>]) -> Option<Fit> {
    let first_linked = table.iter().position(|row| row.iter().any(|cell| first_link(cell).is_some()));
    let body = &table[first_linked.unwrap_or(0).saturating_sub(1)..];
    let (rows_alike, width) = usual_width(body);
    let quotes_left = Reverse(table.iter().flatten().map(|cell| cell.matches('"').count()).sum());
    (rows_alike * 2 > body.len()).then_some(Fit { quotes_left, rows_alike, width })
}

/// The most common row width above one, as (number of rows, number of cells).
fn usual_width(rows: &[Vec<String>]) -> (usize, usize) {
    let mut widths: BTreeMap<usize, usize> = BTreeMap::new();
    rows.iter().filter(|row| row.len() > 1).for_each(|row| *widths.entry(row.len()).or_default() += 1);
    widths.into_iter().map(|(width, count)| (count, width)).max().unwrap_or_default()
}

fn rows(text: &str, between: u8) -> Vec<Vec<String>> {
    // Handwritten files often have a space before a quote, which CSV does not allow.
    // A doubled quote is inside a cell, where the space belongs to the answer.
    let letter = char::from(between);
    let [spaced, tight, doubled] = [" \"", "\"", " \"\""].map(|quote| format!("{letter}{quote}"));
    let text = Vec::from_iter(text.split(&doubled).map(|part| part.replace(&spaced, &tight))).join(&doubled);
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
    let bare = |cell: &str| if quoting { cell } else { cell.trim_matches('"') }.replace(MASK, ";");
    let rows = records.map(|record| record.iter().map(bare).collect());
    rows.filter(|row: &Vec<String>| row.iter().any(|cell| !cell.is_empty())).collect()
}

/// A row with its links and their columns.
pub(super) struct Row {
    pub(super) cells: Vec<String>,
    pub(super) links: Vec<(usize, String)>,
}

impl Row {
    pub(super) fn new(cells: Vec<String>) -> Self {
        let mut links = Vec::new();
        for (column, cell) in cells.iter().enumerate() {
            links.extend(parts(cell).into_iter().filter_map(|part| match part {
                TextSegment::Link(link) => Some((column, link)),
                TextSegment::Words(_) => None,
            }));
        }
        Self { cells, links }
    }

    /// Whether a link in this row is more than the address of a lesson, which a title may give.
    pub(super) fn has_run(&self) -> bool {
        let mut fragments = self.links.iter().filter_map(|(_, link)| link.split_once('#'));
        fragments
            .any(|(_, fragment)| !parse_fragment(fragment).is_ok_and(|parsed| parsed.source == Source::Bare))
    }

    /// A row with a link is always graded, whatever else it says.
    pub(super) fn may_be_a_student(&self) -> bool {
        let Some((first, rest)) = self.cells.split_first() else { return false };
        let is_remark = is_comment(first) && rest.iter().all(String::is_empty);
        !self.links.is_empty() || !(is_remark || is_total(self.cells.iter().map(String::as_str)))
    }

    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// The number of words in a cell beside its links.
    pub(super) fn words_in(&self, column: usize) -> usize {
        let count = |part| match part {
            TextSegment::Words(words) => words.split_whitespace().count(),
            TextSegment::Link(_) => 0,
        };
        parts(self.cell(column)).into_iter().map(count).sum()
    }

    pub(super) fn has_link_in(&self, column: usize) -> bool {
        self.links.iter().any(|(place, _)| *place == column)
    }
}
