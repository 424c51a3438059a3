//! The marks of a class as CSV, with one row for each student.

use std::io::{self, Write};

use crate::row;
use crate::total::{Assignment, Total};
use crate::user_key::UserKey;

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
                write(&["Student", "ID", "SIS User ID", "SIS Login ID", "Section", assignment.title()], out)?;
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

/// A German spreadsheet splits this file at semicolons, so what follows one must not be a formula either.
pub(crate) fn write(cells: &[&str], out: &mut dyn Write) -> io::Result<()> {
    let as_text = |cell: &&str| {
        Vec::from_iter(cell.replace(char::is_control, " ").split(';').map(row::harmless)).join(";")
    };
    let cells = Vec::from_iter(cells.iter().map(as_text));
    row::write(&Vec::from_iter(cells.iter().map(String::as_str)), out)
}
