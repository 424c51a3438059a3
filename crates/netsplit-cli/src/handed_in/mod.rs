//! Student submissions: a table exported by a form, learning platform or spreadsheet, a list of links, or an
//! answer sheet written by the page.

mod columns;
mod headers;
mod identity;
mod list;
mod not_students;
mod sheet;
mod table;

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use netsplit_scenarios::link::fragment::parse_fragment;

use crate::source;

/// One student's submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The name given in the file; empty if there is none.
    pub(crate) name: String,
    pub(crate) identity: identity::Identity,
    /// The row of the table, if the file is one.
    pub(crate) cells: Vec<String>,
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

/// A table or a list, before the rows of each student are merged.
#[derive(Default)]
struct Rows {
    submissions: Vec<Submission>,
    headers: Vec<String>,
    /// The positions of the columns that identify a student.
    identifying: Vec<usize>,
    /// The text of the rows that are not students.
    skipped: Vec<String>,
}

impl Rows {
    fn identify_by(&mut self, header: &str) -> Result<()> {
        let Some(column) = self.headers.iter().position(|it| it.to_lowercase() == header.to_lowercase())
        else {
            if self.headers.is_empty() {
                bail!("--student-column needs a table, but this is a list");
            }
            bail!(
                "--student-column: there is no column “{header}”; choose one of “{}”",
                self.headers.join("”, “")
            );
        };
        self.identifying = vec![column];
        Ok(())
    }
}

/// Reads a file, and accounts for its rows in `err`. `column` is the header of the one that identifies a student.
pub(crate) fn read(file: &Path, column: Option<&str>, err: &mut dyn Write) -> Result<Paper> {
    let name = || file.display().to_string();
    let text = source::read(file, None).with_context(name)?;
    if sheet::is_one(&text) {
        return Ok(sheet::read(&text));
    }
    let text = not_students::without_leading_comments(&text);
    let mut rows = table::read(text).and_then(columns::read).unwrap_or_else(|| list::read(text));
    if rows.submissions.is_empty() {
        bail!("{}: it contains no students and no links", name());
    }
    column.map(|header| rows.identify_by(header)).transpose().with_context(name)?;
    let (students, notes) = identity::students(rows, column.is_some());
    for note in notes {
        writeln!(err, "netsplit: {}: {}", name(), note.replace(char::is_control, " "))?;
    }
    Ok(Paper { students, ..Paper::default() })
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
