//! Decides which rows belong to one student. A wrong merge gives somebody another's grade, so rows stay apart in doubt.

use std::collections::{BTreeMap, BTreeSet};

use super::not_students::is_placeholder;
use super::{Rows, Submission};

/// What a row says about its student, beside the name and the ids of its [`Submission`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Identity {
    pub(super) names: Vec<String>,
    /// Cells of unknown meaning. They count unless the row has an id that only one name uses.
    pub(super) unknown: Vec<String>,
}

struct Student {
    all: Submission,
    /// The numbers of the student's rows among the submissions, from one.
    rows: Vec<usize>,
}

/// The students, and sentences that account for every row. With `is_chosen`, only the identifying columns count.
pub(super) fn students(rows: Rows, is_chosen: bool) -> (Vec<Submission>, Vec<String>) {
    let submissions = Vec::from_iter(rows.submissions.into_iter().map(Submission::named));
    let count = submissions.len();
    let mut students = merged(submissions, rows.identifying.first().copied().filter(|_| is_chosen));
    let columns = Vec::from_iter(
        rows.identifying.iter().filter_map(|it| rows.headers.get(*it)).map(|it| format!("“{it}”")),
    );
    let by = if columns.is_empty() { "name".to_owned() } else { columns.join(", ") };
    let mut notes = vec![format!("submissions: {count}; students: {}, identified by {by}", students.len())];
    notes.extend(rows.skipped.iter().map(|text| format!("skipped, since it is not a student: “{text}”")));
    notes.extend(doubts(&students));
    label_namesakes(&mut students);
    let several = students.iter().filter(|it| it.rows.len() > 1);
    notes.extend(
        several.map(|it| format!("submissions {} are attempts of {}", listed(&it.rows), it.all.name)),
    );
    (students.into_iter().map(|it| it.all).collect(), notes)
}

fn merged(rows: Vec<Submission>, chosen: Option<usize>) -> Vec<Student> {
    let mut users = BTreeMap::<String, BTreeSet<String>>::new();
    for (row, id) in rows.iter().flat_map(|row| row.ids.iter().map(move |id| (row, id))) {
        users.entry(id.to_lowercase()).or_default().insert(row.name.to_lowercase());
    }
    let (mut students, mut places) = (Vec::<Student>::new(), BTreeMap::new());
    for (number, mut row) in (1..).zip(rows) {
        let key = if let Some(column) = chosen {
            row.ids.insert(0, row.cells.get(column).cloned().unwrap_or_default());
            if row.name.is_empty() {
                row.name.clone_from(&row.ids[0]);
            }
            vec![&row.ids[0]]
        } else {
            let has_own_id = row.ids.iter().any(|id| users[&id.to_lowercase()].len() == 1);
            let unknown = row.identity.unknown.iter().filter(|_| !has_own_id);
            [&row.name].into_iter().chain(&row.identity.names).chain(&row.ids).chain(unknown).collect()
        };
        let (key, next) = (Vec::from_iter(key.into_iter().map(|it| it.to_lowercase())), students.len());
        let place = if is_placeholder(&key[0]) { next } else { *places.entry(key).or_insert(next) };
        if let Some(student) = students.get_mut(place) {
            student.all.add(row);
            student.rows.push(number);
        } else {
            students.push(Student { all: row, rows: vec![number] });
        }
    }
    students
}

/// For each name or id, the first rows of the students who have it.
fn holders(students: &[Student]) -> BTreeMap<String, BTreeSet<usize>> {
    let mut holders = BTreeMap::<_, BTreeSet<_>>::new();
    for Student { all, rows } in students {
        for value in all.ids.iter().chain([&all.name]).filter(|it| !is_placeholder(it)) {
            holders.entry(value.to_lowercase()).or_default().insert(rows[0]);
        }
    }
    holders
}

fn doubts(students: &[Student]) -> Vec<String> {
    let shared = holders(students).into_iter().filter(|(_, rows)| rows.len() > 1);
    let advice = "--student-column chooses what identifies a student";
    shared
        .map(|(value, rows)| {
            format!(
                "submissions {} share “{value}” but differ otherwise, so they stay apart; {advice}",
                listed(&rows)
            )
        })
        .collect()
}

fn label_namesakes(students: &mut [Student]) {
    let holders = holders(students);
    let count = |value: &String| holders.get(&value.to_lowercase()).map_or(0, BTreeSet::len);
    for Student { all, rows } in students.iter_mut().filter(|it| count(&it.all.name) > 1) {
        let label = all
            .ids
            .iter()
            .find(|id| count(id) == 1)
            .cloned()
            .unwrap_or_else(|| format!("submission {}", rows[0]));
        // The seed of a personal lesson may come from the bare name.
        all.ids.push(all.name.clone());
        all.name = format!("{} ({label})", all.name);
    }
}

fn listed<'a>(numbers: impl IntoIterator<Item = &'a usize>) -> String {
    Vec::from_iter(numbers.into_iter().map(usize::to_string)).join(", ")
}
