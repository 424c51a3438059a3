//! Identifies the student in each row of a table, using the header or, if there is none, the column contents.

use std::collections::BTreeSet;

use netsplit_scenarios::links_in_text::{TextSegment, parts};

use super::Submission;

/// The information that a column gives about a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Mail,
    Account,
    Number,
    /// A number that may identify the submission rather than the student.
    Id,
    FirstName,
    LastName,
    Name,
    /// No identifying information: a date, an answer or a grade.
    Other,
}

use Role::{Account, FirstName, Id, LastName, Mail, Name, Number, Other};

/// Substrings of headers, in the languages that forms and platforms export. The first match wins.
const WITHIN: &[(Role, &[&str])] = &[
    (Other, &["link", "url", "answer", "antwort", "response", "réponse", "respuesta", "solution", "lösung"]),
    (Other, &["points", "punkte", "grade", "bewertung", "feedback", "comment", "kommentar", "file", "datei"]),
    (Other, &["course", "kurs", "group", "gruppe", "team"]),
    (Mail, &["mail", "courriel", "correo"]),
    (Account, &["username", "user name", "login", "benutzername", "anmeldename", "nutzername", "kennung"]),
    (
        Number,
        &[
            "id number",
            "id-nummer",
            "student id",
            "student number",
            "matrikel",
            "identifier",
            "sis id",
            "sis login",
        ],
    ),
    (FirstName, &["first name", "firstname", "given name", "forename", "vorname", "prénom"]),
    (
        LastName,
        &[
            "last name",
            "lastname",
            "surname",
            "family name",
            "nachname",
            "familienname",
            "apellido",
            "cognome",
        ],
    ),
    (Name, &["name", "heißt du", "heißen sie", "who are you"]),
];

/// Words that match only if they are the entire header.
const WHOLE: &[(Role, &[&str])] = &[
    (Name, &["student", "students", "studierende", "teilnehmer", "participant", "nom", "nombre", "nome"]),
    (Id, &["id", "nr", "no", "number", "nummer", "#"]),
    (
        Other,
        &["timestamp", "zeitstempel", "horodateur", "marca temporal", "start time", "startzeit", "status"],
    ),
];

/// Synthetic rows that learning platforms add.
const NOBODY: &[&str] = &["overall average", "gesamtdurchschnitt", "points possible"];

/// The role that a header indicates, and whether the cell is certainly a header.
fn role(header: &str) -> (Role, bool) {
    let header = header.trim_end_matches([':', '?', '*', ' ']).to_lowercase();
    if let Some((role, _)) = WHOLE.iter().find(|(_, names)| names.contains(&&*header)) {
        return (*role, true);
    }
    let role = WITHIN.iter().find(|(_, words)| words.iter().any(|word| header.contains(word)));
    // A long answer may also contain these words.
    let is_short = header.split(' ').count() <= 3 || header.contains("your ");
    role.map_or((Other, false), |(role, _)| (*role, is_short))
}

/// Reads a submission from each row; `None` if the input is a list with commas rather than a table.
pub(super) fn read(table: Vec<Vec<String>>) -> Option<Vec<Submission>> {
    let rows: Vec<Row> = table.into_iter().map(Row::new).collect();
    let is_header = |row: &Row| row.cells.iter().filter(|cell| role(cell).1).count() > row.cells.len() / 3;
    let header = rows.iter().take_while(|row| row.links.is_empty()).position(is_header);
    let students = &rows[header.map_or(0, |at| at + 1)..];
    let named = header.map(|at| rows[at].cells.iter().map(|cell| role(cell).0).collect::<Vec<Role>>());
    let roles = match named {
        Some(roles) if roles.iter().any(|role| *role != Other) => roles,
        Some(roles) => guessed(students).unwrap_or(roles),
        None => guessed(students)?,
    };
    let of_answers = (0..roles.len()).filter(|column| rows.iter().any(|row| row.has_link_in(*column)));
    let columns = Columns { of_answers: of_answers.collect(), roles };
    let students = students.iter().filter(|row| header.is_none_or(|at| row.cells != rows[at].cells));
    Some(students.filter_map(|row| columns.handed_in(row)).collect())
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
        if NOBODY.iter().any(|nobody| name.to_lowercase().starts_with(nobody)) {
            return None;
        }
        let key = [Mail, Account, Number].iter().find_map(|role| self.all(row, *role).next());
        let mut found = Submission { name, key: key.unwrap_or_default(), ids, ..Submission::default() };
        row.links.iter().for_each(|(_, link)| found.add_link(link.clone()));
        if found.links.is_empty() {
            let answers = self.of_answers.iter().filter_map(|column| row.cells.get(*column));
            found.words = answers.map(|answer| plain(answer)).collect::<Vec<_>>().join(" ").trim().to_owned();
        }
        (found != Submission::default()).then_some(found)
    }

    /// The cells with this role, except empty and anonymous ones.
    fn all<'a>(&'a self, row: &'a Row, role: Role) -> impl Iterator<Item = String> + 'a {
        let cells = self.roles.iter().zip(&row.cells).enumerate();
        let cells = cells.filter(move |(column, (its, _))| **its == role && !row.has_link_in(*column));
        let said = cells.map(|(_, (_, cell))| cell.clone());
        said.filter(|cell| !cell.is_empty() && !cell.to_lowercase().starts_with("anonym"))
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
    let is_after_words = |row: &&&Row| {
        let cell = &row.cells[row.links[0].0];
        !cell.contains('<')
            && matches!(parts(cell).first(), Some(TextSegment::Words(words)) if words.len() > 2)
    };
    if linked.iter().filter(is_after_words).count() * 2 > linked.len() {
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
