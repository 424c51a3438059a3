//! Notes work that several students have in common. Whether that is copying is for the teacher to say.

use std::collections::BTreeMap;

use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::bare_solution;
use netsplit_scenarios::link::{self, fragment::Fragment};
use netsplit_words::say;

use crate::handed_in::Submission;

/// Shorter answers are often equal by chance.
const WORDS_OF_AN_ANSWER: usize = 6;
/// How many other students a note names.
const NAMED: usize = 3;

pub(crate) fn note(students: &mut [Submission]) {
    for (at, others) in alike(students, runs) {
        let note = say!("the same runs as {others}; following the hints can cause this", others);
        students[at].likenesses.push(note);
    }
    for (at, others) in alike(students, answers) {
        students[at].likenesses.push(say!("the same written answer as {others}", others));
    }
    for (at, others) in alike(students, solutions) {
        students[at]
            .likenesses
            .push(say!("the same code as {others}; a short exercise can cause this", others));
    }
}

/// One sentence for each student of a [roll](crate::class::roll) whose work equals that of another. They go with
/// every output that has no room for notes.
pub fn warnings(students: &[Submission]) -> Vec<String> {
    let alike = students.iter().filter(|student| !student.likenesses.is_empty());
    let warning = |student: &Submission| {
        say!(
            "“{name}” has {likenesses}",
            name = student.shown_name(),
            likenesses = student.likenesses.join(". ")
        )
    };
    alike.map(warning).collect()
}

/// A short form of the [`warnings`], for where the notes are shown too.
pub fn summary(students: &[Submission]) -> Option<String> {
    let names = Submission::quoted_names(students.iter().filter(|student| !student.likenesses.is_empty()))?;
    Some(say!("these have handed in the same work as another student: {names}", names))
}

/// The code of each attempt at an exercise, without comments and spacing.
fn solutions(student: &Submission) -> Vec<String> {
    let in_link = |mut fragment: Fragment| match fragment.take_draft() {
        _ if fragment.lesson.is_some() => None,
        Some(draft) => draft.ok(),
        None => code::text(&link::load(&fragment).ok()?.record.scenario).map(String::from),
    };
    let programs = student.fragments().filter_map(in_link).chain(student.script.clone());
    programs.map(|program| bare_solution(&program)).collect()
}

/// All runs of a lesson together, without the student whom the links name.
fn runs(student: &Submission) -> Vec<String> {
    let proofs = student.fragments().filter(|fragment| fragment.goal.is_some());
    let mut runs = Vec::from_iter(proofs.map(|it| format!("{:?} {:?}", it.source, it.seed)));
    runs.sort();
    Vec::from_iter((!runs.is_empty()).then(|| runs.concat()))
}

fn answers(student: &Submission) -> Vec<String> {
    let words = student.answers.iter().map(|answer| Vec::from_iter(answer.text.split_whitespace()));
    words.filter(|words| words.len() >= WORDS_OF_AN_ANSWER).map(|it| it.join(" ").to_lowercase()).collect()
}

/// The students who share a piece of work, each with the names of the others.
fn alike(students: &[Submission], pieces: fn(&Submission) -> Vec<String>) -> Vec<(usize, String)> {
    let mut owners = BTreeMap::<String, Vec<usize>>::new();
    for (at, student) in students.iter().enumerate().filter(|(_, it)| !it.shown_name().is_empty()) {
        pieces(student).into_iter().for_each(|piece| owners.entry(piece).or_default().push(at));
    }
    let mut notes = Vec::new();
    for mut group in owners.into_values() {
        group.dedup();
        for &at in group.iter().filter(|_| group.len() > 1) {
            let others = group.iter().filter(|other| **other != at).take(NAMED);
            let names = Vec::from_iter(others.map(|other| students[*other].shown_name())).join(", ");
            notes.push(match (group.len() - 1).saturating_sub(NAMED) {
                0 => (at, names),
                more => (at, say!("{names} and {more} more", names, more)),
            });
        }
    }
    notes
}
