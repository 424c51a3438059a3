//! `netsplit check-lesson`: gives a teacher's lesson the checks that ours get.

use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use netsplit_scenarios::lesson::markdown::MarkdownError;
use netsplit_scenarios::lesson::own::{self, MARKDOWN, OwnLesson};
use netsplit_scenarios::lesson::{self, Lesson, verify};
use netsplit_view::figure::in_lesson;

use crate::arguments::LessonArguments;
use crate::exit::Exit;
use crate::{diagnostics, source};

pub(super) fn check_lesson(
    arguments: &LessonArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let file = &arguments.file;
    let checked = read(file, problems)?;
    for MarkdownError { line, problem } in checked.iter().flat_map(verify::warnings) {
        writeln!(err, "netsplit: {}:{line}: warning: {}", file.display(), diagnostics::visible(&problem))?;
    }
    match checked {
        Ok(own) if arguments.link => writeln!(out, "{}", own.fragment())?,
        Ok(own) if arguments.for_students => write!(out, "{}", own.for_students())?,
        Ok(OwnLesson { lesson, .. }) => {
            let (steps, predictions, goals) =
                (lesson.steps.len(), lesson.predictions().count(), lesson.goals().count());
            writeln!(
                out,
                "✓ {} passes (steps: {steps}, predictions: {predictions}, goals: {goals})",
                lesson.name
            )?;
        }
        // The problems must not end up in the file that students get.
        Err(problems) if arguments.for_students => {
            writeln!(err, "{problems}")?;
            return Ok(Exit::NotAsExpected);
        }
        Err(problems) => {
            writeln!(out, "{problems}")?;
            return Ok(Exit::NotAsExpected);
        }
    }
    Ok(Exit::Fine)
}

fn problems(own: &OwnLesson) -> Vec<MarkdownError> {
    let of_figures = own.lesson.figures().into_iter().filter_map(in_lesson::problem);
    verify::problems(own).into_iter().chain(of_figures).collect()
}

/// The lesson that `--lesson` gives as a file; `None` if that is a name.
pub(super) fn teachers_copy(what: &str) -> Result<Option<Lesson>> {
    let is_file = what.contains('.') || lesson::find(what).is_err() && Path::new(what).is_file();
    if !is_file {
        return Ok(None);
    }
    read(Path::new(what), verify::errors)?.map(|own| Some(own.lesson)).map_err(|problems| anyhow!(problems))
}

/// The lesson in a file, or its problems, one on each line.
fn read(file: &Path, check: fn(&OwnLesson) -> Vec<MarkdownError>) -> Result<Result<OwnLesson, String>> {
    let name = file.display();
    let text = source::read(file, Some(own::BYTES)).with_context(|| name.to_string())?;
    let read = MARKDOWN.get().ok().context("this build cannot read lessons")?.lesson(&text);
    let problems = read.as_ref().map_or_else(|error| vec![error.clone()], check);
    let lines =
        Vec::from_iter(problems.iter().map(|it| format!("{name}:{}", diagnostics::visible(&it.to_string()))));
    Ok(read.ok().filter(|_| problems.is_empty()).ok_or_else(|| lines.join("\n")))
}
