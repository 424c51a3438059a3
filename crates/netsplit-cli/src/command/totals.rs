//! `netsplit check-solution --totals`: one row for each student, for a gradebook.

use std::io::Write;

use anyhow::{Context, Result};
use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::handed_in::Submission;
use netsplit_grading::predictions::AnswerKey;
use netsplit_grading::total::Assignment;
use netsplit_grading::user_key::UserKey;
use netsplit_grading::{answers, class, identical};
use netsplit_scenarios::lesson::find;
use netsplit_scenarios::pausing::finish;

use super::{check_lesson, grade};
use crate::arguments::{SolutionArguments, TotalsFormat};
use crate::driver::drive;
use crate::exit::Exit;
use crate::{diagnostics, roll};

pub(super) fn totals(
    arguments: &SolutionArguments,
    format: TotalsFormat,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let (students, is_anybody_missing) = roll::students(arguments, err)?;
    let (assignment, key) = (assignment(arguments, &students)?, UserKey::of(&students));
    diagnostics::remarks(&identical::warnings(&students), err)?;
    let gradebook = match format {
        TotalsFormat::Plain => Gradebook::Plain,
        TotalsFormat::Canvas => Gradebook::Canvas,
        TotalsFormat::Moodle => Gradebook::Moodle(key),
        TotalsFormat::Answers => {
            answers::write_csv(&answers::by_question(&assignment, &students), out)?;
            return Ok(Exit::Fine);
        }
    };
    diagnostics::remarks(&key.warnings(&students), err)?;
    diagnostics::remarks(assignment.warning(&students).as_slice(), err)?;
    match &assignment {
        Assignment::Lesson(key) => writeln!(err, "netsplit: grading the lesson {}", key.lesson.name)?,
        Assignment::Exercise(exercise, seed) => {
            diagnostics::remarks(&exercise.warnings(), err)?;
            writeln!(err, "netsplit: {}", grade::announcement(*seed))?;
        }
    }
    gradebook.write_header(&assignment, out)?;
    let graded = |index| finish(assignment.total(&students[index as usize]));
    drive(0..students.len() as u64, graded, |totals| {
        let mut exit = if is_anybody_missing { Exit::NotAsExpected } else { Exit::Fine };
        for total in totals {
            gradebook.write_row(&assignment, &total, out)?;
            if total.points != Some(assignment.most_points()) {
                exit = Exit::NotAsExpected;
            }
        }
        Ok(exit)
    })
}

fn assignment(arguments: &SolutionArguments, students: &[Submission]) -> Result<Assignment> {
    if let Some(what) = &arguments.exercise {
        let (exercise, _) = grade::teachers_copy(what).context("--exercise")?;
        return Ok(Assignment::Exercise(Box::new(exercise), arguments.seed));
    }
    let lesson = match arguments.lesson.as_deref().map(check_lesson::teachers_copy).transpose()?.flatten() {
        Some(own) => own,
        None => {
            let name = arguments.lesson.clone().or_else(|| class::usual_lesson(students));
            find(&name.context("no link names a lesson; say what to grade with --lesson or --exercise")?)?
                .lesson()?
        }
    };
    Ok(Assignment::Lesson(Box::new(AnswerKey::new(lesson))))
}
