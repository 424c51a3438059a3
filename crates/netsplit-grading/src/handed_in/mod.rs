//! What a class hands in: a table exported by a form, learning platform or spreadsheet, a list of links, an answer
//! sheet written by the page, or a script.

mod answer_columns;
mod columns;
mod header_row;
mod headers;
mod identity;
mod list;
mod not_students;
mod sheet;
mod sheets_in_text;
mod submission;
mod table;
mod written;

use netsplit_scenarios::exercise::is_exercise;
use netsplit_scenarios::lesson::own::is_lesson;
use netsplit_words::say;
use thiserror::Error;

pub use identity::Ids;
pub(crate) use sheet::VersionedWork;
pub use sheet::{Predicted, Sheet};
pub use submission::{Submission, fragment_of};
pub use written::WrittenAnswer;

/// The contents of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Paper {
    /// One entry per student.
    pub students: Vec<Submission>,
    /// How the file was read, if it is a table.
    pub layout: Option<Layout>,
    /// Sentences that account for its rows and columns.
    pub notes: Vec<String>,
}

/// How a table was read. Empty rows do not count, and columns count from zero.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The beginnings of its first rows.
    pub first_rows: Vec<String>,
    /// The number of the header's row, from one; zero if there is none.
    pub header_row: usize,
    /// The header of each column, or else its number.
    pub headers: Vec<String>,
    /// The columns that identify a student.
    pub identifying: Vec<usize>,
    /// The columns whose cells are graded.
    pub answers: Vec<usize>,
    /// The other columns with links.
    pub ignored: Vec<usize>,
    /// The graded columns in which every row has the same link, which may be the teacher's.
    pub uniform: Vec<usize>,
}

/// The teacher's corrections to a [`Layout`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Corrections {
    /// Replaces [`Layout::header_row`].
    pub header_row: Option<usize>,
    /// The one column that identifies a student.
    pub student: Option<usize>,
    /// Replaces [`Layout::answers`].
    pub answers: Option<Vec<usize>>,
}

/// A file that has nothing to grade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", say!("it contains no students and no links"))]
pub struct NoStudents;

/// A table or a list, before the rows of each student are merged.
#[derive(Default)]
struct Rows {
    submissions: Vec<Submission>,
    layout: Option<Layout>,
    /// The text of the rows that are not students.
    skipped: Vec<String>,
}

/// Reads a table, a list or answer sheets.
pub fn read(text: &str, corrections: &Corrections) -> Paper {
    if let Some(reason) = why_not_work(text).or_else(|| sheets_in_text::why_unreadable(text)) {
        return Paper::of(Submission::unreadable("", reason.to_owned()));
    }
    if let Some(students) = sheets_in_text::find(text) {
        return Paper { students, ..Paper::default() };
    }
    let text = not_students::without_leading_comments(text);
    let table = table::read(text).and_then(|table| columns::read(table, corrections));
    let rows = table.unwrap_or_else(|| list::read(text));
    let layout = rows.layout.clone();
    // Any prose can be read as a list of names, and prose with commas as a table.
    if !layout.as_ref().is_some_and(Layout::names_people)
        && !rows.submissions.iter().any(|it| it.has_answers() || !it.known_as.id.is_empty())
    {
        return Paper::default();
    }
    let (students, mut notes) = identity::students(rows, corrections.student);
    if layout.is_some() && !students.iter().any(Submission::has_answers) {
        notes.push(
            say!("no answer has a link to a run; export the students’ responses, not their grades")
                .to_owned(),
        );
    }
    if let Some(layout) = layout.as_ref().filter(|layout| !layout.uniform.is_empty()) {
        notes.insert(
            0,
            say!(
                "every row has the same link in {columns}; if that is yours, leave the column out",
                columns = layout.named(&layout.uniform)
            ),
        );
    }
    Paper { students, layout, notes }
}

/// The lines of a lesson or an exercise would otherwise be read as a list of students.
fn why_not_work(text: &str) -> Option<&'static str> {
    (is_lesson(text) || is_exercise(text))
        .then(|| say!("this is a lesson or an exercise, and not a student’s work on one"))
}

/// Whether a text is an answer sheet, or a table or list with links to work on a lesson or an exercise.
pub fn is_for_grading(text: &str) -> bool {
    let Paper { students, layout, .. } = read(text, &Corrections::default());
    let with_work =
        students.iter().filter(|it| it.lesson().or_else(|| it.packed_exercise()).is_some()).count();
    students.iter().any(|it| it.sheet.is_some())
        || with_work > 1
        || with_work == 1 && layout.is_some_and(|it| it.header_row > 0)
}

impl Paper {
    /// A file that one student has handed in.
    pub fn of(student: Submission) -> Self {
        Self { students: vec![student], ..Self::default() }
    }
}

impl Layout {
    /// Whether a header says that its column has names or ids. Otherwise, that is guessed from the cells.
    pub(crate) fn names_people(&self) -> bool {
        self.headers.iter().any(|header| headers::role(header).0.identifies())
    }

    /// Whether the header of a column says that it has students' email addresses.
    pub(crate) fn has_addresses_in(&self, column: usize) -> bool {
        self.headers.get(column).is_some_and(|header| headers::role(header).0 == headers::Role::Mail)
    }

    /// The headers of these columns, shortened and in quotation marks.
    pub fn named(&self, columns: &[usize]) -> String {
        let headers = columns.iter().filter_map(|column| self.headers.get(*column));
        Vec::from_iter(headers.map(|header| format!("“{}”", shortened(header, 40)))).join(", ")
    }
}

fn shortened(text: &str, most: usize) -> String {
    text.char_indices().nth(most).map_or_else(|| text.to_owned(), |(end, _)| [&text[..end], "…"].concat())
}
