//! A student's attempts at an exercise.

use netsplit_explore::grade::{Grade, grade_with_pauses};
use netsplit_scenarios::exercise::{Exercise, ExerciseError};
use netsplit_scenarios::link;

use crate::handed_in::{Submission, fragment_of};

/// An attempt with its grade.
pub struct Attempt<'a> {
    /// The verdict.
    pub grade: Grade,
    /// Its link, or the name of its file.
    pub origin: &'a str,
    /// The seed of its search; `None` if there was no code to grade.
    pub seed: Option<u64>,
}

/// The first attempt that passes, or else the last. Unless the teacher gives a seed, each has [its
/// own](Exercise::seed_for).
pub async fn best<'a>(exercise: &Exercise, student: &'a Submission, seed: Option<u64>) -> Attempt<'a> {
    best_by(async |text, seed| grade_with_pauses(exercise, text, seed).await, exercise, student, seed).await
}

/// The same, with a function that grades a text with a seed.
pub async fn best_by<'a>(
    grade: impl AsyncFn(&str, u64) -> Grade,
    exercise: &Exercise,
    student: &'a Submission,
    seed: Option<u64>,
) -> Attempt<'a> {
    let graded = async |text: &str, origin: &'a str| {
        let seed = seed.unwrap_or_else(|| exercise.seed_for(text));
        Attempt { grade: grade(text, seed).await, origin, seed: Some(seed) }
    };
    if let Some(script) = &student.script {
        return graded(exercise.text_in(script), &student.name).await;
    }
    let mut best = Attempt { grade: Grade::refused(&student.why_missing()), origin: "", seed };
    for link in &student.links {
        best = match fragment_of(link).map_err(ExerciseError::from).and_then(|it| exercise.text_in_link(it)) {
            Ok(text) => graded(&text, link).await,
            Err(error) => Attempt { grade: Grade::refused(&error), origin: link, seed },
        };
        if best.grade.has_passed {
            break;
        }
    }
    best
}

/// The fragment of the moment at which a solution fails.
pub fn failing_run(grade: &Grade) -> Option<String> {
    grade.failure.as_ref().map(|failure| link::share(&failure.record, &failure.position(), &[]).to_string())
}
