//! `netsplit check-solution --exercise`: grades scripts against the teacher's copy of an exercise.

use std::io::{self, Write};
use std::path::Path;

use anyhow::{Context, Result, bail};
use netsplit_explore::grade::Grade;
use netsplit_grading::attempts::{self, Attempt};
use netsplit_grading::handed_in::fragment_of;
use netsplit_grading::row;
use netsplit_scenarios::document::json;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::pausing::finish;

use super::check_solution::before;
use crate::arguments::SolutionArguments;
use crate::driver::{self, drive};
use crate::exit::Exit;
use crate::{diagnostics, explanation, handed_in, roll, source};

const COLUMNS: [&str; 8] = ["student", "exercise", "passed", "runs", "seed", "reason", "failing_run", "link"];

pub(super) fn grade_class(
    arguments: &SolutionArguments,
    what: &str,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let (exercise, page) = teachers_copy(what).context("--exercise")?;
    diagnostics::remarks(&exercise.warnings(), err)?;
    let papers = handed_in::all(arguments, err)?;
    roll::tell_equal_work(&papers, err)?;
    let students = Vec::from_iter(papers.into_iter().flat_map(|(_, paper)| paper.students));
    if arguments.csv {
        row::write(&COLUMNS, out)?;
    } else {
        writeln!(out, "{}: {}", one_line(exercise.title()), announcement(arguments.seed))?;
    }
    // A class occupies all cores by itself.
    let cores = rayon::current_num_threads().div_ceil(students.len().max(1));
    let graded = |index| {
        let grade = async |text: &str, seed| driver::grade(&exercise, text, seed, cores);
        let attempt = finish(attempts::best_by(grade, &exercise, &students[index as usize], arguments.seed));
        let why = attempt.grade.failure.as_ref().filter(|_| !arguments.csv).map(explanation::of).transpose();
        (attempt, why)
    };
    drive(0..students.len() as u64, graded, |grades| {
        let mut exit = Exit::Fine;
        for (student, (Attempt { grade, origin, seed }, why)) in students.iter().zip(grades) {
            let name = arguments.student.as_deref().unwrap_or(&student.name);
            // A student's link cannot choose the address.
            let failing_run =
                attempts::failing_run(&grade).map(|it| format!("{page}{it}")).unwrap_or_default();
            if arguments.csv {
                let passed = if grade.has_passed { "yes" } else { "no" };
                let runs = grade.runs.to_string();
                let seed = seed.map(|seed| seed.to_string()).unwrap_or_default();
                row::write(
                    &[name, exercise.title(), passed, &runs, &seed, &grade.reason, &failing_run, origin],
                    out,
                )?;
            } else {
                tell(name, &grade, &failing_run, out)?;
            }
            out.flush()?;
            // Scripts read the marks, so the explanation stays out of them.
            why?.iter().try_for_each(|why| explanation::write(why, err))?;
            if !grade.has_passed {
                exit = Exit::NotAsExpected;
            }
        }
        Ok(exit)
    })
}

/// Says where the seeds of the searches come from.
pub(super) fn announcement(seed: Option<u64>) -> String {
    match seed {
        Some(seed) => format!("grading with --seed {seed}"),
        None => "grading each solution with the seed that follows from its code".to_owned(),
    }
}

/// The exercise, and the address of the page if it is given as a link.
pub(super) fn teachers_copy(what: &str) -> Result<(Exercise, String)> {
    let text = match (Path::new(what).is_file(), shipped::document(what)) {
        (true, _) => read(Path::new(what))?,
        (false, document) => document.unwrap_or(what).to_owned(),
    };
    if json::strict(&text).trim_start().starts_with('{') {
        return Ok((Exercise::from_json(&text)?, String::new()));
    }
    let Some(link) = first_link(&text) else {
        let names = Vec::from_iter(shipped::all().iter().map(|listed| listed.name)).join(", ");
        bail!("{what} is not an exercise file, a link or one of {names}");
    };
    let exercise =
        Exercise::in_items(&fragment_of(&link)?.unknown).context("this link has no exercise")??;
    Ok((exercise, link.split('#').next().unwrap_or_default().to_owned()))
}

fn read(file: &Path) -> Result<String> {
    source::read(file, Some(limits::DOCUMENT_BYTES)).with_context(|| file.display().to_string())
}

fn tell(name: &str, grade: &Grade, failing_run: &str, out: &mut dyn Write) -> io::Result<()> {
    let (mark, verdict) = if grade.has_passed { ('✓', "passes") } else { ('✗', "fails") };
    writeln!(out, "{mark} {}{verdict}: {}", one_line(&before(name)), one_line(&grade.reason))?;
    if !failing_run.is_empty() {
        writeln!(out, "  {failing_run}")?;
    }
    Ok(())
}

/// A script words its own errors, and must not be able to add a line to the marks.
fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}
