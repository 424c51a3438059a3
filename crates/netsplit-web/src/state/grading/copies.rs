//! What a class can be graded against. It is always the teacher's copy, and never a text in a student's link.

use std::rc::Rc;

use netsplit_grading::handed_in::Submission;
use netsplit_grading::predictions::AnswerKey;
use netsplit_grading::total::Assignment;
use netsplit_grading::{class, version};
use netsplit_scenarios::exercise::{Exercise, is_exercise, shipped};
use netsplit_scenarios::lesson::own::{OwnLesson, is_lesson};
use netsplit_scenarios::lesson::{self, LessonItem};
use netsplit_words::say;

use crate::state::model::Model;
use crate::state::model::teaching::own_lesson;

/// A lesson or an exercise, with its entry in a list.
#[derive(Clone)]
pub struct TeachersCopy {
    /// Its title, and where it is from.
    pub label: String,
    source: Source,
}

#[derive(Clone)]
enum Source {
    OwnLesson(Rc<OwnLesson>),
    OwnExercise(Rc<Exercise>),
    Lesson(&'static LessonItem),
    Exercise(&'static shipped::Listed),
}

/// What most students of a class have worked on, as far as their files say.
pub(super) struct Subject {
    lesson: Option<String>,
    /// The digest of that lesson.
    digest: Option<String>,
    exercise: Option<Exercise>,
}

impl Subject {
    pub(super) fn of(students: &[Submission]) -> Self {
        Self {
            lesson: class::usual_lesson(students),
            digest: version::usual(students),
            exercise: class::usual_exercise(students),
        }
    }
}

impl TeachersCopy {
    fn new(source: Source, origin: &str) -> Self {
        let title = match &source {
            Source::OwnLesson(own) => &own.lesson.title,
            Source::OwnExercise(exercise) => exercise.title(),
            Source::Lesson(item) => item.card()[0],
            Source::Exercise(listed) => listed.title,
        };
        let label = match &source {
            // Several drafts may have one title.
            Source::OwnLesson(own) => {
                say!("{title} ({origin}, version {digest})", title, origin, digest = own.lesson.digest)
            }
            _ => format!("{title} ({origin})"),
        };
        Self { label, source }
    }

    /// `None` if the text is neither a lesson nor an exercise. All parts must be loaded.
    pub(super) fn read(text: &str, origin: &str) -> Option<Result<Self, String>> {
        let source = if is_lesson(text) {
            own_lesson::read(text).ok()?.map(Source::OwnLesson).map_err(own_lesson::refusal)
        } else {
            let exercise = is_exercise(text).then(|| Exercise::from_json(text))?;
            exercise.map(|it| Source::OwnExercise(Rc::new(it))).map_err(|error| error.to_string())
        };
        Some(source.map(|source| Self::new(source, origin)))
    }

    /// These drafts of lessons, what is open on the page, and the gallery, in that order.
    pub fn all(model: &Model, drafts: &[&str]) -> Vec<Self> {
        let lesson = model.lesson().and_then(|it| it.own.clone()).map(Source::OwnLesson);
        let exercise = model.sides().exercise().map(|it| Source::OwnExercise(Rc::new(it.clone())));
        let open = lesson.into_iter().chain(exercise).map(|it| Self::new(it, say!("open on the page")));
        let drafts = drafts.iter().filter_map(|text| Self::read(text, say!("your draft"))?.ok());
        let lessons = lesson::all().iter().map(|it| Self::new(Source::Lesson(it), say!("Lesson")));
        let exercises = shipped::all().iter().map(|it| Self::new(Source::Exercise(it), say!("Exercise")));
        drafts.chain(open).chain(lessons).chain(exercises).collect()
    }

    /// The copy that most of these students have worked on, or else the first with its name. Fails if only luck would
    /// decide between several versions of a lesson.
    pub(super) fn usual<'a>(copies: &'a [Self], subject: &Subject) -> Result<Option<&'a Self>, String> {
        if let Some(copy) = copies.iter().find(|copy| copy.is_version_of(subject)) {
            return Ok(Some(copy));
        }
        let mut named = copies.iter().filter(|copy| copy.has_name_of(subject));
        let Some(first) = named.next() else { return Ok(None) };
        if subject.digest.is_none() && named.any(|other| other.digest() != first.digest()) {
            return Err(say!(
                "This browser has several versions of the lesson, and these files do not say which one the students \
                 had. Choose it above, or drop its file here, by itself."
            )
            .to_owned());
        }
        Ok(Some(first))
    }

    /// Whether this copy, which came among the students' files, can be taken for the teacher's. A student can hand in
    /// an easier lesson too, so it must be the version that the class had. If the files do not say which that is, it
    /// must be the only copy of its name.
    pub(super) fn belongs_to(&self, subject: &Subject, known: &[Self]) -> bool {
        let is_only_one = || self.has_name_of(subject) && !known.iter().any(|copy| copy.has_name_of(subject));
        self.is_version_of(subject) || subject.digest.is_none() && is_only_one()
    }

    fn digest(&self) -> Option<&String> {
        match &self.source {
            Source::OwnLesson(own) => Some(&own.lesson.digest),
            _ => None,
        }
    }

    fn is_version_of(&self, subject: &Subject) -> bool {
        match (&self.source, &subject.exercise) {
            (Source::OwnExercise(own), Some(usual)) => **own == *usual,
            (Source::OwnLesson(own), None) => {
                subject.digest.as_ref().is_some_and(|it| own.lesson.has_digest(it))
            }
            _ => false,
        }
    }

    fn has_name_of(&self, subject: &Subject) -> bool {
        match (&self.source, &subject.exercise) {
            (Source::OwnExercise(own), Some(usual)) => own.title() == usual.title(),
            // A teacher's own exercise may have the title of one of ours.
            (Source::Exercise(listed), Some(usual)) => {
                listed.title == usual.title() && usual.task().contains(listed.summary)
            }
            (Source::OwnLesson(own), None) => Some(&own.lesson.name) == subject.lesson.as_ref(),
            (Source::Lesson(item), None) => Some(item.name) == subject.lesson.as_deref(),
            _ => false,
        }
    }

    pub(super) fn assignment(&self) -> Result<Assignment, String> {
        let lesson = |lesson| Assignment::Lesson(Box::new(AnswerKey::new(lesson)));
        let exercise = |exercise| Assignment::Exercise(Box::new(exercise), None);
        match &self.source {
            Source::OwnLesson(own) => Ok(lesson(own.lesson.clone())),
            Source::OwnExercise(own) => Ok(exercise((**own).clone())),
            Source::Lesson(item) => item.lesson().map(lesson).map_err(|error| error.to_string()),
            Source::Exercise(listed) => {
                let document = shipped::document(listed.name).unwrap_or_default();
                Exercise::from_json(document).map(exercise).map_err(|error| error.to_string())
            }
        }
    }
}
