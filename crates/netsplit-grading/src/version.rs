//! Which version of a lesson some work was made from. A sheet names it by the lesson's digest, and is graded against
//! no other. Older sheets and bare links name none, and are graded against any.

use netsplit_scenarios::lesson::Lesson;
use netsplit_scenarios::lesson::own::MARKDOWN;
use netsplit_words::say;

use crate::class::most_common;
use crate::handed_in::{Submission, VersionedWork};

/// Why a student's work cannot be graded against this lesson; `None` if it can.
pub fn refusal(student: &Submission, lesson: &Lesson) -> Option<String> {
    let has_this_one = student.versions.iter().any(|it| lesson.has_digest(&it.digest));
    let named = &student.versions.first().filter(|_| !has_this_one)?.digest;
    Some(match student.lesson().filter(|name| *name != lesson.name) {
        Some(name) => say!("not graded: this sheet was made from another lesson, {name}", name),
        None => say!(
            "not graded: this sheet was made from version {named} of the lesson, and this copy is version {digest}",
            named,
            digest = lesson.digest
        ),
    })
}

/// For a student with sheets of this version and of another: the work on this one alone, and a note that says so.
pub fn without_others(student: &Submission, lesson: &Lesson) -> Option<(Submission, String)> {
    let is_of_this = |work: &&VersionedWork| lesson.has_digest(&work.digest);
    student.versions.iter().find(is_of_this)?;
    let other = &student.versions.iter().find(|work| !is_of_this(work))?.digest;
    let mut kept = student.clone();
    (kept.links, kept.predictions, kept.ticked_goals) = Default::default();
    for work in student.versions.iter().filter(is_of_this) {
        work.links.iter().for_each(|link| kept.add_link(link.clone()));
        kept.predictions.extend_from_slice(&work.predictions);
        kept.ticked_goals = kept.ticked_goals.max(work.ticked_goals);
    }
    if let Some(sheet) = &mut kept.sheet {
        sheet.lesson.clone_from(&lesson.name);
    }
    let note = say!(
        "only the work on version {digest} of the lesson counts, and not the sheet of version {other}",
        digest = lesson.digest,
        other
    );
    Some((kept, note))
}

/// Names the students whose work cannot be graded against this lesson, if there are any.
pub fn warning(students: &[Submission], lesson: &Lesson) -> Option<String> {
    let names = Submission::quoted_names(students.iter().filter(|it| refusal(it, lesson).is_some()))?;
    Some(say!(
        "these sheets were made from another lesson or version, and get no marks: {names}. Grade them against the \
         copy that you handed out to them",
        names
    ))
}

/// The digest of the version that most students have worked on. It says only which of the teacher's copies is meant.
pub fn usual(students: &[Submission]) -> Option<String> {
    most_common(
        students
            .iter()
            .filter_map(|it| it.versions.first().map(|work| work.digest.clone()).or_else(|| in_links(it))),
    )
}

/// An older sheet names no digest, but has the text of a teacher's lesson in its last link.
fn in_links(student: &Submission) -> Option<String> {
    let text = student.sheet.as_ref()?.lesson_text.as_ref()?;
    Some(MARKDOWN.get().ok()?.lesson(text).ok()?.lesson.digest)
}
