//! Runs the predictions and goals of a lesson.

use std::error::Error;

use netsplit_sim::run::Run;

use crate::document::expectation::Expectation;
use crate::expect::{Scope, Tally, bad_reference, missing_now};
use crate::lesson::content::{Block, Goal, Lesson, Predict};
use crate::lesson::markdown::MarkdownError;
use crate::lesson::solution::judge;
use crate::lesson::student::Student;
use crate::lesson::{all, transcript_goal};
use crate::open::open;

/// The number of students that a lesson with personal seeds is tried for.
const STUDENTS: usize = 20;

type Checked<T = ()> = Result<T, Box<dyn Error>>;

/// What is wrong with the block at this position in [`Lesson::blocks`].
pub(super) fn problem(lesson: &Lesson, position: usize) -> Option<MarkdownError> {
    let (step, block) = lesson.blocks().nth(position)?;
    let students =
        (0..STUDENTS).filter(|_| lesson.personal).map(|number| Student::new(&format!("student-{number}")));
    let mut common_choice = None;
    [None].into_iter().chain(students).find_map(|student| {
        let (line, checked) = match block {
            Block::Predict(predict) => {
                let right = check_prediction(lesson, step, predict, student.as_ref());
                (predict.line, right.and_then(|right| check_same(*common_choice.get_or_insert(right), right)))
            }
            Block::Goal(goal) => (goal.line, check_goal(lesson, step, goal, student.as_ref())),
            _ => return None,
        };
        let whose =
            student.map(|student| format!(" (with the seed of {})", student.id())).unwrap_or_default();
        Some(MarkdownError { line: line as usize, problem: format!("{}{whose}", checked.err()?) })
    })
}

/// The question and its explanation are the same for every student, so its answer must be too.
fn check_same(common: usize, right: usize) -> Checked {
    if common == right {
        return Ok(());
    }
    Err(format!(
        "the right choice depends on the student’s seed: it is choice {common} without an id, but choice {right} here"
    )
    .into())
}

/// Returns the number of the right choice.
fn check_prediction(
    lesson: &Lesson,
    step: usize,
    predict: &Predict,
    student: Option<&Student>,
) -> Checked<usize> {
    let record = lesson.revealing(step, predict, student)?;
    if record.scenario.extension.sequence.is_some() {
        return Err(
            "a sequence shows its results, so there is nothing to predict; use a goal or a question".into()
        );
    }
    let mut run = open(&record)?;
    run.seek(predict.at)?;
    if let Some(late) = predict.doing.iter().find(|action| action.at > predict.at) {
        return Err(format!(
            "the action at {} comes after the prediction is judged, at {}",
            late.at, predict.at
        )
        .into());
    }
    let tally = Tally::so_far(&*run);
    let (mut right, mut reasons) = (Vec::new(), Vec::new());
    for (number, choice) in (1..).zip(&predict.choices) {
        check_names(&*run, &choice.expect)?;
        match missing_now(&*run, &record.scenario, &choice.expect, &tally) {
            Some(reason) => reasons.push(format!("choice {number}: {reason}")),
            None => right.push(number),
        }
    }
    match right[..] {
        [right] => Ok(right),
        [] => Err(format!("no choice comes true at {} ({})", predict.at, reasons.join("; ")).into()),
        _ => {
            let numbers = Vec::from_iter(right.iter().map(usize::to_string));
            Err(format!("choices {} come true, but only one may", numbers.join(" and ")).into())
        }
    }
}

fn check_names(run: &dyn Run, expect: &Expectation) -> Checked {
    let problem = match transcript_goal::text_of(run) {
        Some(_) => transcript_goal::problem(expect),
        None => bad_reference(run, expect, Scope::Variants)?,
    };
    problem.map_or(Ok(()), |problem| Err(problem.into()))
}

fn check_goal(lesson: &Lesson, step: usize, goal: &Goal, student: Option<&Student>) -> Checked {
    let check =
        |record| judge(lesson, &[(step, goal)], &record, student.cloned()).map(|mut it| it.goals.remove(0));
    let untouched = lesson.record(step, student)?;
    check_names(&*open(&untouched)?, &goal.expect)?;
    if check(untouched)?.met.is_some() {
        return Err("the untouched run meets this goal".into());
    }
    let with_solution = goal.solution.as_ref().map(|_| goal.clone()).or_else(|| original(goal));
    let with_solution =
        with_solution.ok_or("this goal has no solution; add one, as in solution = [\"1s crash:n1\"]")?;
    // The page does not know the solutions of our goals.
    let Some(solved) = lesson.solved(step, &with_solution, student) else { return Ok(()) };
    let checked = check(solved.map_err(|error| format!("the solution does not open: {error}"))?)?;
    if !checked.differences.is_empty() {
        return Err(format!("the solution does not count: {}", checked.differences.join("; ")).into());
    }
    checked.met.map(drop).ok_or_else(|| "the solution does not meet this goal".into())
}

/// The goal of ours that this one is a copy of. A copy that was made on the page has no solution.
fn original(copy: &Goal) -> Option<Goal> {
    let candidates =
        all().iter().filter(|item| item.document().contains(&format!("\"name\":\"{}\"", copy.name)));
    let lessons = candidates.filter_map(|item| item.english().ok());
    lessons
        .filter_map(|lesson| Some(lesson.goal(&copy.name).ok()?.1.clone()))
        .find(|goal| goal.expect == copy.expect)
}
