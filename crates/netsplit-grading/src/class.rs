//! The students of several files, each once, and what they have worked on.

use std::collections::BTreeMap;

use netsplit_scenarios::exercise::Exercise;
use netsplit_words::say;

use crate::class_list::{ClassList, Origin, plain_id};
use crate::handed_in::{NoStudents, Paper, Sheet, Submission};
use crate::identical;
use crate::list_columns::{self, AddressColumn};

/// Who has handed in what.
#[derive(Clone, Debug, Default)]
pub struct Roll {
    /// One entry for each row of the marks.
    pub students: Vec<Submission>,
    /// The work that the class list did not match by itself, even if the teacher has assigned it since.
    pub unmatched: Vec<Unmatched>,
    /// The members of the class list who have no work.
    pub missing: Vec<usize>,
    /// Sentences that say which columns of the class list were used.
    pub list_notes: Vec<String>,
}

/// Work that matches nobody in the class list, or several.
#[derive(Clone, Debug)]
pub struct Unmatched {
    /// Its key in [`ClassList::assigned`].
    pub origin: Origin,
    /// What it is signed with.
    pub name: String,
    /// The name of its file.
    pub file: String,
}

/// Lists the students of these named files.
pub fn roll(files: &[(&str, &Paper)], list: Option<&ClassList>) -> Roll {
    let mut roll = match list {
        Some(list) => matched(files, list),
        None => Roll { students: unlisted(files), ..Roll::default() },
    };
    note_shared_ids(&mut roll.students);
    roll.students.iter_mut().for_each(note_foreign_runs);
    identical::note(&mut roll.students);
    roll
}

/// Without a list, the students of different files are one student only if name and id agree.
fn unlisted(files: &[(&str, &Paper)]) -> Vec<Submission> {
    let (mut students, mut known) = (Vec::<Submission>::new(), BTreeMap::new());
    for (number, (file, paper)) in files.iter().copied().enumerate() {
        for student in of_file(file, paper, files.len() > 1) {
            let key =
                [&student.name, &student.known_as.id, &student.known_as.mail].map(|it| it.to_lowercase());
            let (place, first, other) = *known.entry(key).or_insert((students.len(), number, file));
            if first == number || student.known_as.id.is_empty() {
                students.push(student);
            } else {
                merge((&mut students[place], other), (student, file));
            }
        }
    }
    students
}

/// The members in the order of the list, and then the work that is nobody's.
fn matched(files: &[(&str, &Paper)], list: &ClassList) -> Roll {
    let work =
        Vec::from_iter(files.iter().map(|(file, paper)| (*file, of_file(file, paper, files.len() > 1))));
    let addresses = AddressColumn::choose(list, work.iter().flat_map(|(_, students)| students));
    let mut roll = Roll { list_notes: list_columns::notes(&list.layout, addresses), ..Roll::default() };
    let mut owned = BTreeMap::<usize, (Submission, &str)>::new();
    for (number, (file, students)) in work.into_iter().enumerate() {
        let own_file = (students.len() == 1).then_some(file);
        for (position, mut student) in students.into_iter().enumerate() {
            let (origin, found) = ((number, position), list.owner(&student, own_file));
            if found.is_none() {
                roll.unmatched.push(Unmatched { origin, name: student.name.clone(), file: file.to_owned() });
            }
            let owner = found.or(list.assigned.get(&origin).copied());
            let Some((owner, member)) = owner.and_then(|at| Some((at, list.members.get(at)?))) else {
                student.is_unidentified = true;
                student.doubts.push(say!("this matches no single student in the class list").to_owned());
                roll.students.push(student);
                continue;
            };
            // A personal seed may come from any id that the list has for the student.
            let seeds = student.fragments().filter_map(|fragment| fragment.student);
            let own_seeds = Vec::from_iter(seeds.filter(|id| list.called(id).contains(&owner)));
            student.has_unlisted_seed = student.sheet.is_some() && own_seeds.is_empty();
            student.ids.extend(own_seeds);
            student.listed_name = Some(member.name.clone());
            student.known_as = addresses.map_or_else(|| member.known_as.clone(), |it| it.ids_of(member));
            if let Some((known, other)) = owned.get_mut(&owner) {
                merge((known, other), (student, file));
            } else {
                owned.insert(owner, (student, file));
            }
        }
    }
    roll.missing = (0..list.members.len()).filter(|member| !owned.contains_key(member)).collect();
    roll.students.splice(..0, owned.into_values().map(|(student, _)| student));
    roll
}

fn merge((known, other): (&mut Submission, &str), (mut student, file): (Submission, &str)) {
    // An unreadable file must not hide the readable one.
    if !known.has_answers() && known.script.is_none() {
        std::mem::swap(known, &mut student);
    }
    known.add(student);
    known.doubts.push(say!("{other} and {file} were taken as one student’s", other, file));
}

/// Among several files, one without any work is somebody's essay, and the lines around one link are a letter.
fn of_file(file: &str, paper: &Paper, is_one_of_several: bool) -> Vec<Submission> {
    let has_work = |it: &&Submission| it.has_answers() || it.script.is_some();
    let with_work = Vec::from_iter(paper.students.iter().filter(has_work));
    match (&paper.students[..], &with_work[..]) {
        ([Submission { error: Some(error), .. }], _) => vec![Submission::unreadable(file, error.clone())],
        (all, []) if all.is_empty() || is_one_of_several => {
            vec![Submission::unreadable(file, NoStudents.to_string())]
        }
        ([one], _) => vec![signed(one.clone(), file)],
        (_, [one]) if is_one_of_several && paper.layout.is_none() => vec![signed((*one).clone(), file)],
        (all, _) => {
            let named =
                |it: &Submission| if it.sheet.is_some() { signed(it.clone(), file) } else { it.clone() };
            all.iter().map(named).collect()
        }
    }
}

/// A sheet goes by what was typed on it, or else by the student in its links, or else by its file's name.
fn signed(mut student: Submission, file: &str) -> Submission {
    let bare_link = student.name.is_empty().then(Sheet::default);
    student.sheet = student.sheet.or(bare_link);
    let Some(sheet) = &student.sheet else { return student };
    let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
    student.known_as.id = student.name;
    student.name = sheet.signature.as_deref().or(sheet.student.as_deref()).unwrap_or(stem).to_owned();
    let words = [&student.known_as.id, &student.name].map(|it| it.split([' ', ',', ';', '<', '>', '(', ')']));
    let address = words.into_iter().flatten().find(|word| word.contains('@'));
    student.known_as.mail = address.unwrap_or_default().trim_end_matches('.').to_owned();
    student
}

/// A gradebook would keep only one of two rows with the same id.
fn note_shared_ids(students: &mut [Submission]) {
    let counts = counted(students.iter().map(|student| student.known_as.id.to_lowercase()));
    let is_shared = |it: &Submission| counts.get(&it.known_as.id.to_lowercase()) > Some(&1);
    for student in students.iter_mut().filter(|it| it.listed_name.is_none() && is_shared(it)) {
        student.doubts.push(say!("another row has the same id").to_owned());
        student.is_unidentified = true;
    }
}

/// A name and an id may both be right, but two addresses or two numbers are two students.
fn note_foreign_runs(student: &mut Submission) {
    let Some(Sheet { signature: Some(signature), student: Some(id), .. }) = &student.sheet else { return };
    let is_address: fn(&str) -> bool = |text| text.contains('@') && !text.contains(' ');
    let is_number: fn(&str) -> bool = |text| text.bytes().all(|byte| byte.is_ascii_digit());
    let are_alike = [is_address, is_number].iter().any(|is| is(signature) && is(id));
    if are_alike && plain_id(signature) != plain_id(id) {
        student.doubts.push(say!(
            "it is signed “{signature}”, but the runs are those of “{id}”",
            signature,
            id
        ));
        student.is_unidentified |= student.listed_name.is_none();
    }
}

/// The name of the lesson that most students name.
pub fn usual_lesson(students: &[Submission]) -> Option<String> {
    most_common(students.iter().filter_map(Submission::lesson))
}

/// The exercise that most students' links have. It says only which of the teacher's copies is meant.
pub fn usual_exercise(students: &[Submission]) -> Option<Exercise> {
    let with_lesson = students.iter().filter_map(Submission::lesson).count();
    let packed = Vec::from_iter(students.iter().filter_map(Submission::packed_exercise));
    let usual = (packed.len() >= with_lesson).then(|| most_common(packed.into_iter()))?;
    Exercise::in_items(&[("exercise".to_owned(), Some(usual?))])?.ok()
}

pub(crate) fn most_common(names: impl Iterator<Item = String>) -> Option<String> {
    counted(names).into_iter().max_by_key(|(_, count)| *count).map(|(name, _)| name)
}

fn counted(names: impl Iterator<Item = String>) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    names.filter(|name| !name.is_empty()).for_each(|name| *counts.entry(name).or_default() += 1);
    counts
}
