//! Identifies the student in each row of a table, using the header or, if there is none, the column contents.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use netsplit_scenarios::input::links_in_text::{TextSegment, parts};
use netsplit_scenarios::link::fragment::{Source, parse_fragment};

use super::headers::Role::{self, Account, Attempt, FirstName, Id, LastName, Mail, Name, Number, Other};
use super::headers::{role, roles};
use super::identity::Identity;
use super::not_students::{is_comment, is_placeholder, is_total};
use super::{Rows, Submission};

/// Synthetic rows that learning platforms add.
const NOBODY: &[&str] = &["overall average", "gesamtdurchschnitt", "points possible"];

/// Reads a submission from each row; `None` if the input is a list with commas rather than a table.
pub(super) fn read(table: Vec<Vec<String>>) -> Option<Rows> {
    let mut rows: Vec<Row> = table.into_iter().map(Row::new).collect();
    let mut skipped = header_position(&rows).map_or_else(Vec::new, |at| rows.drain(..=at).collect());
    let header = skipped.pop().map(|row| row.cells);
    skipped.extend(rows.extract_if(.., |row| !row.may_be_a_student() || header.as_ref() == Some(&row.cells)));
    let roles = match header.as_deref().map(roles) {
        Some(roles) if roles.iter().any(|role| role.identifies()) => roles,
        Some(roles) => guessed(&rows).unwrap_or(roles),
        None => guessed(&rows)?,
    };
    let of_answers = (0..roles.len()).filter(|column| rows.iter().any(|row| row.has_link_in(*column)));
    let columns = Columns { of_answers: of_answers.collect(), roles };
    let mut submissions = Vec::new();
    for row in rows {
        match columns.handed_in(&row) {
            Some(submission) => submissions.push(submission),
            None => skipped.push(row),
        }
    }
    Some(Rows {
        submissions,
        headers: header.unwrap_or_else(|| (1..=columns.roles.len()).map(|it| it.to_string()).collect()),
        identifying: (0..columns.roles.len()).filter(|it| columns.role(*it).identifies()).collect(),
        skipped: skipped.iter().map(|row| row.cells.join(" ").trim().to_owned()).collect(),
    })
}

/// Finds the header above the first submitted run. Titles and lines such as “Course,Databases” contain the same
/// words, so the best candidate wins, and the first among equals.
fn header_position(rows: &[Row]) -> Option<usize> {
    let above = rows.iter().take_while(|row| !row.has_run()).enumerate();
    let candidates = above.filter_map(|(at, row)| Some((row.header_fit()?, Reverse(at))));
    candidates.max().map(|(_, Reverse(at))| at)
}

/// How much a row resembles a header. The greatest wins, and earlier fields count first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct HeaderFit {
    has_several_cells: bool,
    identifying_columns: usize,
    known_columns: usize,
}

/// A row with its links and their columns.
struct Row {
    cells: Vec<String>,
    links: Vec<(usize, String)>,
}

impl Row {
    fn new(cells: Vec<String>) -> Self {
        let mut links = Vec::new();
        for (column, cell) in cells.iter().enumerate() {
            links.extend(parts(cell).into_iter().filter_map(|part| match part {
                TextSegment::Link(link) => Some((column, link)),
                TextSegment::Words(_) => None,
            }));
        }
        Self { cells, links }
    }

    /// `None` if this row cannot be a header.
    fn header_fit(&self) -> Option<HeaderFit> {
        let roles = self.cells.iter().map(|cell| role(cell));
        let known: Vec<Role> = roles.filter_map(|(role, is_certain)| is_certain.then_some(role)).collect();
        let fit = HeaderFit {
            has_several_cells: self.cells.iter().filter(|cell| !cell.is_empty()).count() > 1,
            identifying_columns: known.iter().filter(|role| role.identifies()).count(),
            known_columns: known.len(),
        };
        let is_enough = fit.known_columns > self.cells.len() / 3 || fit.identifying_columns > 1;
        (is_enough && self.links.is_empty()).then_some(fit)
    }

    /// Whether a link in this row is more than the address of a lesson, which a title may give.
    fn has_run(&self) -> bool {
        let mut fragments = self.links.iter().filter_map(|(_, link)| link.split_once('#'));
        fragments
            .any(|(_, fragment)| !parse_fragment(fragment).is_ok_and(|parsed| parsed.source == Source::Bare))
    }

    /// A row with a link is always graded, whatever else it says.
    fn may_be_a_student(&self) -> bool {
        let Some((first, rest)) = self.cells.split_first() else { return false };
        let is_remark = is_comment(first) && rest.iter().all(String::is_empty);
        !self.links.is_empty() || !(is_remark || is_total(self.cells.iter().map(String::as_str)))
    }

    fn has_link_in(&self, column: usize) -> bool {
        self.links.iter().any(|(place, _)| *place == column)
    }
}

/// The roles of a table's columns.
struct Columns {
    roles: Vec<Role>,
    of_answers: Vec<usize>,
}

impl Columns {
    fn handed_in(&self, row: &Row) -> Option<Submission> {
        let ids: Vec<String> =
            [Mail, Account, Number, Id].iter().flat_map(|role| self.all(row, *role)).collect();
        let name = self.name(row).or(ids.first().cloned()).unwrap_or_default();
        if row.links.is_empty() && NOBODY.iter().any(|nobody| name.to_lowercase().starts_with(nobody)) {
            return None;
        }
        let mut found = Submission { name, ids, ..Submission::default() };
        row.links.iter().for_each(|(_, link)| found.add_link(link.clone()));
        if found.links.is_empty() {
            let answers = self.of_answers.iter().filter_map(|column| row.cells.get(*column));
            found.words = answers.map(|answer| plain(answer)).collect::<Vec<_>>().join(" ").trim().to_owned();
        }
        (found != Submission::default()).then(|| Submission {
            identity: self.identity(row),
            cells: row.cells.clone(),
            ..found
        })
    }

    fn role(&self, column: usize) -> Role {
        if self.of_answers.contains(&column) {
            Attempt
        } else {
            self.roles.get(column).copied().unwrap_or(Other)
        }
    }

    fn identity(&self, row: &Row) -> Identity {
        let cells = |roles: &[Role]| {
            let cells =
                row.cells.iter().enumerate().filter(|(column, _)| roles.contains(&self.role(*column)));
            Vec::from_iter(cells.map(|(_, cell)| cell.clone()).filter(|cell| !is_placeholder(cell)))
        };
        let mut unknown = cells(&[Other]);
        unknown.retain(|cell| !is_moment_or_long(cell));
        Identity { names: cells(&[FirstName, LastName, Name]), unknown }
    }

    /// The cells with this role, except placeholders.
    fn all<'a>(&'a self, row: &'a Row, role: Role) -> impl Iterator<Item = String> + 'a {
        let cells = self.roles.iter().zip(&row.cells).enumerate();
        let cells = cells.filter(move |(column, (its, _))| **its == role && !row.has_link_in(*column));
        let said = cells.map(|(_, (_, cell))| cell.clone());
        said.filter(|cell| !is_placeholder(cell))
    }

    /// Joins the first and last name. If the columns are “First name” and “Name”, the latter is the last name.
    fn name(&self, row: &Row) -> Option<String> {
        let (first, last) = (self.all(row, FirstName).next(), self.all(row, LastName).next());
        let whole = self.all(row, Name).next();
        match (first, last) {
            (Some(first), Some(last)) => Some(format!("{first} {last}")),
            (Some(first), None) => match whole.filter(|whole| !whole.contains(&first)) {
                Some(last) => Some(format!("{first} {last}")),
                None => Some(first),
            },
            (None, last) => whole.or(last),
        }
    }
}

/// Guesses the column roles of a table without a header from its contents.
fn guessed(rows: &[Row]) -> Option<Vec<Role>> {
    let linked: Vec<&Row> = rows.iter().filter(|row| !row.links.is_empty()).collect();
    if linked.iter().filter(|row| is_line_of_a_list(row)).count() * 2 > linked.len() {
        return None;
    }
    let width = rows.iter().map(|row| row.cells.len()).max()?;
    let mut roles: Vec<Role> = (0..width).map(|column| guessed_of(rows, column)).collect();
    // Two adjacent single-word columns are a first and a last name.
    let is_single =
        |column: usize| rows.iter().all(|row| row.cells.get(column).is_none_or(|cell| !cell.contains(' ')));
    for column in 1..width {
        if roles[column - 1..=column] == [Name, Name] && is_single(column - 1) && is_single(column) {
            (roles[column - 1], roles[column]) = (FirstName, LastName);
        }
    }
    // If no column identifies a student, the input is a list with commas.
    roles.iter().any(|role| *role != Other).then_some(roles)
}

/// Whether the words before a row's link belong to a name, as in “Lovelace, Ada https://…”, rather than to an answer.
fn is_line_of_a_list(row: &Row) -> bool {
    let Some(&(column, _)) = row.links.first() else { return false };
    let cell = &row.cells[column];
    let Some(TextSegment::Words(words)) = parts(cell).into_iter().next() else { return false };
    let may_be_a_name = column == 0 || column == 1 && words.split_whitespace().count() <= 3;
    may_be_a_name && words.len() > 2 && !cell.contains('<')
}

fn guessed_of(rows: &[Row], column: usize) -> Role {
    let cells = rows.iter().filter_map(|row| row.cells.get(column)).filter(|cell| !cell.is_empty());
    let cells: Vec<&str> = cells.map(String::as_str).collect();
    let most = |is: fn(&str) -> bool| cells.iter().filter(|cell| is(cell)).count() * 2 > cells.len();
    // A value that repeats in every row, such as “Finished”, is not a name.
    let differ = cells.iter().collect::<BTreeSet<_>>().len() * 2 > cells.len();
    if rows.iter().any(|row| row.has_link_in(column)) || !differ || most(is_moment_or_long) {
        Other
    } else if most(|cell| cell.contains('@')) {
        Mail
    } else if most(|cell| !has_digit(cell)) {
        Name
    } else if cells.iter().all(|cell| has_digit(cell) && !cell.contains([' ', '.', '/'])) {
        Id
    } else {
        Other
    }
}

fn is_moment_or_long(cell: &str) -> bool {
    cell.contains(':') || cell.chars().count() > 60
}

fn has_digit(cell: &str) -> bool {
    cell.contains(|letter: char| letter.is_ascii_digit())
}

/// Strips the markup from an answer and joins it into one line.
fn plain(answer: &str) -> String {
    let mut words = String::new();
    for (number, part) in answer.split('<').enumerate() {
        let text = if number == 0 { part } else { part.split_once('>').map_or(part, |(_, text)| text) };
        words.extend([text, " "]);
    }
    words.split_whitespace().collect::<Vec<_>>().join(" ")
}
