//! The marks of a class as CSV, with one row for each student.

use std::io::{self, Write};

use crate::row;
use crate::total::{Assignment, Total};
use crate::user_key::UserKey;

/// The headers of the columns that identify a student in Canvas's `gradebook_importer.rb`.
const CANVAS_STUDENT_COLUMNS: [&str; 9] = [
    "Student",
    "LastName",
    "FirstName",
    "ID",
    "SIS User ID",
    "SIS Login ID",
    "Section",
    "Integration ID",
    "Root Account",
];

/// The columns of the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gradebook {
    /// Every student with all figures and notes, for spreadsheets.
    Plain,
    /// Canvas demands its own first columns, and takes each further one for an assignment.
    Canvas,
    /// A new grade item in Moodle has a maximum of 100. Students without this key are left out.
    Moodle(UserKey),
}

impl Gradebook {
    /// Writes what precedes the students.
    pub fn write_header(self, assignment: &Assignment, out: &mut dyn Write) -> io::Result<()> {
        match self {
            Self::Plain => write(
                &[
                    "student",
                    "id",
                    "email",
                    "points",
                    "most_points",
                    "right_predictions",
                    "predictions",
                    "notes",
                ],
                out,
            ),
            Self::Canvas => {
                let title = canvas_title(assignment.title());
                write(&["Student", "ID", "SIS User ID", "SIS Login ID", "Section", &title], out)?;
                write(&["Points Possible", "", "", "", "", &assignment.most_points().to_string()], out)
            }
            Self::Moodle(key) => write(&[key.header(), "student", assignment.title()], out),
        }
    }

    /// Writes the row of a student. A platform gets no row for work that has no mark, or no certain owner: Canvas
    /// would give the points to the first student of that name.
    pub fn write_row(self, assignment: &Assignment, total: &Total, out: &mut dyn Write) -> io::Result<()> {
        let Total { name, known_as: ids, .. } = total;
        match (self, total.points.filter(|_| !total.is_unidentified)) {
            (Self::Plain, _) => {
                let (most, predictions) = (assignment.most_points(), assignment.predictions());
                let [points, most, right, predictions] =
                    [total.points, Some(most), total.right_predictions, Some(predictions)]
                        .map(|count| count.map(|it| it.to_string()).unwrap_or_default());
                write(
                    &[
                        name,
                        &ids.id,
                        &ids.mail,
                        &points,
                        &most,
                        &right,
                        &predictions,
                        &total.notes.join(". "),
                    ],
                    out,
                )
            }
            (Self::Canvas, Some(points)) => {
                write(&[name, &ids.canvas, &ids.id, &ids.mail, "", &points.to_string()], out)
            }
            (Self::Moodle(key), Some(points)) => {
                let percent = 100.0 * points as f64 / assignment.most_points() as f64;
                key.value(ids).map_or(Ok(()), |user| write(&[user, name, &format!("{percent:.2}")], out))
            }
            (Self::Canvas | Self::Moodle(_), None) => Ok(()),
        }
    }
}

/// A title that Canvas takes for the name of an assignment, and for nothing else.
fn canvas_title(title: &str) -> String {
    let mut title = title.replace(char::is_control, " ").trim().to_owned();
    // A column whose header contains such words is read as a total of the course. Only this case counts.
    for kind in ["Current", "Final", "Override"] {
        for total in ["Score", "Points", "Grade"] {
            title = title
                .replace(&[kind, " ", total].concat(), &[kind, " ", &total.to_ascii_lowercase()].concat());
        }
    }
    // A number in round brackets at the end is read as the id of an assignment, whose marks are then replaced.
    match title.strip_suffix(')').and_then(|it| it.rsplit_once(" (")) {
        Some((name, number)) if number.bytes().all(|it| it.is_ascii_digit()) => format!("{name} [{number}]"),
        _ if CANVAS_STUDENT_COLUMNS.contains(&&*title) => format!("[{title}]"),
        _ => title,
    }
}

/// A German spreadsheet splits this file at semicolons, so what follows one must not be a formula either.
pub(crate) fn write(cells: &[&str], out: &mut dyn Write) -> io::Result<()> {
    let as_text = |cell: &&str| {
        Vec::from_iter(cell.replace(char::is_control, " ").split(';').map(row::harmless)).join(";")
    };
    let cells = Vec::from_iter(cells.iter().map(as_text));
    row::write(&Vec::from_iter(cells.iter().map(String::as_str)), out)
}
