//! Student submissions: a table exported by a form, learning platform or spreadsheet, a list of links, or an
//! answer sheet written by the page.

mod columns;
mod list;
mod not_students;
mod sheet;
mod table;

use std::collections::BTreeMap;

use netsplit_scenarios::link::fragment::parse_fragment;

/// One student's submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The name given in the file; empty if there is none.
    pub(crate) name: String,
    /// Distinguishes students with the same name: an email address or a number; empty if there is none.
    pub(crate) key: String,
    /// All identifiers in the file other than the name.
    pub(crate) ids: Vec<String>,
    /// The student's links, without duplicates.
    pub(crate) links: Vec<String>,
    /// The submitted text, if there is no link.
    pub(crate) words: String,
}

/// A prediction on an answer sheet: its 1-based position and the choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Predicted {
    pub(crate) student: Option<String>,
    pub(crate) step: usize,
    pub(crate) block: usize,
    pub(crate) choice: usize,
}

/// The contents of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Paper {
    /// One entry per student.
    pub(crate) students: Vec<Submission>,
    pub(crate) predictions: Vec<Predicted>,
    /// The lesson, if the file is an answer sheet.
    pub(crate) lesson: String,
}

/// Reads a file.
pub(crate) fn read(text: &str) -> Paper {
    if sheet::is_one(text) {
        return sheet::read(text);
    }
    let text = not_students::without_leading_comments(text);
    let rows = table::read(text).and_then(columns::read).unwrap_or_else(|| list::read(text));
    Paper { students: together(rows), ..Paper::default() }
}

impl Submission {
    fn add_link(&mut self, link: String) {
        // Markup often contains a link twice, the second time shortened for display.
        let is_known = |known: &String| known.starts_with(link.trim_end_matches(['…', '.']));
        if !self.links.iter().any(is_known) {
            self.links.push(link);
        }
    }

    /// Merges another submission by the same student.
    fn add(&mut self, other: Self) {
        other.links.into_iter().for_each(|link| self.add_link(link));
        if self.words.is_empty() {
            self.words = other.words;
        }
    }

    /// If the submission has no name, takes the student's name from a link.
    fn named(mut self) -> Self {
        if self.name.is_empty() {
            let fragments = self.links.iter().filter_map(|link| parse_fragment(link.split_once('#')?.1).ok());
            self.name = fragments.filter_map(|fragment| fragment.student).next().unwrap_or_default();
        }
        self
    }
}

/// Merges the rows of each student, and disambiguates students with the same name. Rows that identify
/// nobody stay separate.
fn together(rows: Vec<Submission>) -> Vec<Submission> {
    let mut students: Vec<Submission> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for row in rows.into_iter().map(Submission::named) {
        let key = if row.key.is_empty() { &row.name } else { &row.key }.to_lowercase();
        let next = students.len();
        let place =
            if not_students::is_placeholder(&key) { next } else { *places.entry(key).or_insert(next) };
        match students.get_mut(place) {
            Some(student) => student.add(row),
            None => students.push(row),
        }
    }
    let names: Vec<String> = students.iter().map(|student| student.name.clone()).collect();
    for student in &mut students {
        let is_shared = names.iter().filter(|name| **name == student.name).count() > 1;
        if is_shared && !student.key.is_empty() {
            student.name = format!("{} ({})", student.name, student.key);
        }
    }
    students
}
