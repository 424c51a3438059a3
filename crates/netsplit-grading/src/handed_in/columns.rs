//! Identifies the student in each row of a table, using the header or, if there is none, the column contents.

use std::collections::BTreeSet;

use netsplit_scenarios::input::links_in_text::{TextSegment, parts};

use super::headers::Role::{self, Account, Attempt, FirstName, Id, LastName, Mail, Name, Number, Other};
use super::headers::{is_unknown, roles};
use super::identity::Identity;
use super::not_students::is_placeholder;
use super::table::Row;
use super::{
    Corrections, Ids, Layout, Rows, Submission, answer_columns, header_row, sheet, sheets_in_text, shortened,
    written,
};

/// Synthetic rows that learning platforms add.
const NOBODY: &[&str] = &["overall average", "gesamtdurchschnitt", "points possible"];
/// How many rows are offered as the header.
const FIRST_ROWS: usize = 10;

/// Reads a submission from each row; `None` if the input is a list with commas rather than a table.
pub(super) fn read(table: Vec<Vec<String>>, corrections: &Corrections) -> Option<Rows> {
    let mut rows: Vec<Row> = table.into_iter().map(Row::new).collect();
    let header_row = corrections.header_row.unwrap_or_else(|| header_row::find(&rows)).min(rows.len());
    let first_rows = rows
        .iter()
        .take(FIRST_ROWS.max(header_row))
        .map(|row| shortened(&row.cells.join(", "), 60))
        .collect();
    let width = rows.iter().map(|row| row.cells.len()).max()?;
    let mut skipped = Vec::from_iter(rows.drain(..header_row));
    let header = skipped.pop().map(|row| row.cells);
    skipped.extend(rows.extract_if(.., |row| !row.may_be_a_student() || header.as_ref() == Some(&row.cells)));
    let roles = match header.as_deref() {
        Some(header) => roles_under(header, &rows),
        None => guessed(&rows).or_else(|| corrections.header_row.map(|_| Vec::new()))?,
    };
    let mut headers = header.unwrap_or_default();
    headers.extend((headers.len()..width).map(|column| (column + 1).to_string()));
    let answers = corrections.answers.clone().unwrap_or_else(|| answer_columns::find(&headers, &rows));
    let ignored = (0..width)
        .filter(|it| !answers.contains(it) && rows.iter().any(|row| row.has_link_in(*it)))
        .collect();
    let uniform = answers.iter().copied().filter(|it| answer_columns::is_uniform(&rows, *it)).collect();
    let layout =
        Layout { first_rows, header_row, headers, identifying: Vec::new(), answers, ignored, uniform };
    let columns = Columns { roles, layout };
    let mut submissions = Vec::new();
    for row in rows {
        match columns.handed_in(&row) {
            Some(submission) => submissions.push(submission),
            None => skipped.push(row),
        }
    }
    let identifies =
        |it: &usize| corrections.student.map_or(columns.role(*it).identifies(), |chosen| chosen == *it);
    Some(Rows {
        submissions,
        layout: Some(Layout { identifying: (0..width).filter(identifies).collect(), ..columns.layout }),
        skipped: skipped.iter().map(|row| row.cells.join(" ").trim().to_owned()).collect(),
    })
}

fn roles_under(header: &[String], rows: &[Row]) -> Vec<Role> {
    let (mut roles, guessed) = (roles(header), guessed(rows));
    if !roles.iter().any(|role| role.identifies()) {
        return guessed.unwrap_or(roles);
    }
    let guessed = guessed.unwrap_or_default();
    let mut both = roles.iter().zip(&guessed);
    let names = both.position(|(known, guessed)| (*known, *guessed) == (Other, Name));
    // Numbers alone would make a table that a teacher cannot read.
    if let Some(column) = names.filter(|_| roles.iter().all(|role| !role.identifies() || *role == Number)) {
        roles[column] = Name;
    }
    // Names alone would make one that a gradebook cannot import.
    let addresses =
        header.iter().zip(guessed).position(|(header, guessed)| guessed == Mail && is_unknown(header));
    if let Some(column) =
        addresses.filter(|_| ![Mail, Account, Number, Id].iter().any(|it| roles.contains(it)))
    {
        roles[column] = Mail;
    }
    roles
}

/// The roles of a table's columns.
struct Columns {
    roles: Vec<Role>,
    layout: Layout,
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
        let written = row.links.iter().filter(|(column, _)| self.layout.answers.contains(column));
        written.for_each(|(_, link)| found.add_link(link.clone()));
        let answers = self.layout.answers.iter().map(|column| row.cell(*column));
        found.ticked_goals = answers.clone().map(sheet::ticked_goals).sum();
        for cell in answers.clone() {
            let is_sheet =
                sheet::ticked_goals(cell) > 0 || sheet::has_digest(cell) && cell.contains("lesson=");
            let text = if is_sheet { sheets_in_text::as_markdown(cell) } else { cell.to_owned() };
            found.predictions.extend(sheet::predictions(&text));
            found.versions.extend(sheet::versions(&text));
            found.answers.extend(written::read(&text));
            found.doubts.extend(sheet::damage(&text).filter(|_| is_sheet));
            found.has_pasted_sheet |= is_sheet;
        }
        if found.links.is_empty() {
            found.words = answers.map(plain).collect::<Vec<_>>().join(" ").trim().to_owned();
        }
        (found != Submission::default()).then(|| Submission {
            identity: self.identity(row),
            known_as: self.ids(row),
            cells: row.cells.clone(),
            ..found
        })
    }

    fn role(&self, column: usize) -> Role {
        if self.layout.answers.contains(&column) || self.layout.ignored.contains(&column) {
            Attempt
        } else {
            self.roles.get(column).copied().unwrap_or(Other)
        }
    }

    fn ids(&self, row: &Row) -> Ids {
        let first = |role| self.all(row, role).next().unwrap_or_default();
        let is_canvas = self.layout.headers.iter().any(|header| {
            header.to_lowercase().replace(['_', ' '], "").trim_end_matches("userid").trim_end_matches("id")
                == "sis"
        });
        Ids {
            id: [Number, Account, Id, Mail]
                .into_iter()
                .map(first)
                .find(|it| !it.is_empty())
                .unwrap_or_default(),
            mail: [Mail, Account].into_iter().map(first).find(|it| it.contains('@')).unwrap_or_default(),
            canvas: if is_canvas { first(Id) } else { String::new() },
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

    /// Joins the first and last name. Beside only one of them, “Name” or “Nombre” is the other, or else the whole name.
    fn name(&self, row: &Row) -> Option<String> {
        match [FirstName, Name, LastName].map(|role| self.all(row, role).next()) {
            [Some(first), _, Some(last)] => Some(format!("{first} {last}")),
            [Some(part), Some(whole), None] | [None, Some(whole), Some(part)]
                if is_part_of(&part, &whole) =>
            {
                Some(whole)
            }
            parts => parts.into_iter().flatten().reduce(|first, last| format!("{first} {last}")),
        }
    }
}

/// Only whole words count, since Martin Martinez has two names.
fn is_part_of(part: &str, name: &str) -> bool {
    part.split_whitespace().all(|word| name.split([' ', ',']).any(|it| it == word))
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
