//! One line of a table, split into its label and its cells.

use super::names::is_name;

/// What a row of indexes may be called, besides any word that contains “index”.
const HEADINGS: [&str; 14] = [
    "indices", "idx", "slot", "slots", "position", "pos", "offset", "log", "logs", "entry", "entries",
    "servers", "term", "terms",
];
/// Further headings, which could also be the name of a server.
const DOUBTFUL_HEADINGS: [&str; 7] = ["server", "node", "name", "peer", "replica", "host", "nr"];
/// Between two of these, nothing is an empty cell.
const CELL_BORDERS: [char; 4] = ['|', ',', ';', '\t'];
const DECORATIONS: &str = "[](){}=:*`\"/\\";
/// What people write into an empty cell.
const BLANKS: &str = "-–—_.·∅+";

/// A line as a label and cells. An empty cell is an empty string.
pub(super) struct Cells<'a> {
    label: Vec<&'a str>,
    pub(super) cells: Vec<&'a str>,
    pub(super) has_colon: bool,
    /// Over how many columns the label's words are spread.
    label_columns: usize,
}

pub(super) fn is_number(cell: &str) -> bool {
    cell.starts_with(|first: char| first.is_ascii_digit())
}

fn cells(text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    for cell in text.split(CELL_BORDERS).flat_map(|cell| cell.split("][")) {
        let words =
            cell.split(|it: char| it.is_whitespace() || DECORATIONS.contains(it)).filter(|it| !it.is_empty());
        let is_blank =
            |word: &str| word.chars().all(|it| BLANKS.contains(it)) || word.eq_ignore_ascii_case("empty");
        let words = Vec::from_iter(words.map(|word| if is_blank(word) { "" } else { word }));
        all.extend(if words.is_empty() { vec![""] } else { words });
    }
    all
}

impl<'a> Cells<'a> {
    pub(super) fn of(text: &'a str) -> Self {
        let (mut label, mut rest) = match text.split_once(':') {
            Some((label, rest)) => {
                let rest = rest.trim_start_matches([' ', '*']);
                (cells(label), cells(rest.trim_prefix(CELL_BORDERS)))
            }
            None => {
                let mut all = cells(text);
                let first_number = all.iter().position(|cell| is_number(cell)).unwrap_or(all.len());
                let end = all[..first_number]
                    .iter()
                    .rposition(|cell| !cell.is_empty())
                    .map_or(first_number, |it| it + 1);
                // In “Server 1 | 1 | 2”, the first cell is the name.
                let first =
                    text.trim_start_matches('|').split_once(['|', '\t']).map(|(first, _)| cells(first));
                let is_numbered =
                    matches!(first.as_deref(), Some([word, number]) if is_heading(word) && is_number(number));
                let rest = all.split_off((end + usize::from(is_numbered)).min(all.len()));
                (all, rest)
            }
        };
        label.retain(|word| !word.is_empty());
        while rest.pop_if(|cell| cell.is_empty()).is_some() {}
        let has_label = |column: &&str| cells(column).iter().any(|it| !is_number(it) && label.contains(it));
        let label_columns = text.split(CELL_BORDERS).filter(has_label).count();
        Self { label, cells: rest, has_colon: text.contains(':'), label_columns }
    }

    /// Whether it has a column for something else than names and terms, such as each server's current term. Its numbers
    /// would pass for entries. Only a heading without indexes has a title for the logs.
    pub(super) fn has_other_columns(&self) -> bool {
        let has_titles = self.is_frame() && self.cells.is_empty();
        if has_titles { self.label_columns > 2 } else { self.label_columns > 1 }
    }

    /// Whether it is a heading or a border.
    pub(super) fn is_frame(&self) -> bool {
        self.label.iter().all(|word| is_heading(word))
    }

    /// Its label, if that makes it a heading, though it could be the name of a server.
    pub(super) fn heading_like_a_server(&self) -> Option<String> {
        let [word] = self.label[..] else { return None };
        DOUBTFUL_HEADINGS.contains(&word.to_ascii_lowercase().as_str()).then(|| word.to_owned())
    }

    /// `S1`, or `Server1` for `Server 1`.
    pub(super) fn name(&self) -> Option<String> {
        match self.label[..] {
            [name] if is_name(name) => Some(name.to_owned()),
            [word, name] if is_heading(word) && is_number(name) => Some([word, name].concat()),
            [word, name] if is_heading(word) && is_name(name) => Some(name.to_owned()),
            _ => None,
        }
    }
}

fn is_heading(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    word.contains("index") || HEADINGS.contains(&word.as_str()) || DOUBTFUL_HEADINGS.contains(&word.as_str())
}

/// Whether brackets enclose all of so many terms, each one, or none. Others mean something, such as (index, term).
pub(super) fn has_plain_brackets(text: &str, terms: usize) -> bool {
    let groups = text.split(['(', '[', '{']).skip(1).filter_map(|rest| rest.split([')', ']', '}']).next());
    let sizes = groups.map(|group| cells(group).into_iter().filter(|cell| is_number(cell)).count());
    let sizes = Vec::from_iter(sizes.filter(|size| *size > 0));
    sizes.is_empty() || sizes == [terms] || sizes.len() == terms
}

/// Whether anything but spaces and brackets stands between a line's cells.
pub(super) fn has_separator(text: &str) -> bool {
    text.contains(CELL_BORDERS) || text.contains([':', '='])
}

/// Whether one column holds all of so many terms, or each has its own. Any other numbers mean something else.
pub(super) fn has_plain_columns(text: &str, terms: usize) -> bool {
    let columns = text.split_once(':').map_or(text, |(_, rest)| rest).split(CELL_BORDERS);
    let sizes = columns.map(|column| cells(column).into_iter().filter(|cell| is_number(cell)).count());
    sizes.max().is_none_or(|most| most <= 1 || most == terms)
}
