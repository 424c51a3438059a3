//! `netsplit check-solution --exercise`: grades scripts against the teacher's copy of an exercise.

use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::Path;

use anyhow::{Context, Result, bail};
use netsplit_explore::grade::{Grade, grade};
use netsplit_scenarios::document::json;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, ExerciseError, shipped};
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};

use super::check_solution::{before, why_missing};
use crate::arguments::SolutionArguments;
use crate::driver::drive;
use crate::exit::Exit;
use crate::{handed_in, row, source};

const COLUMNS: [&str; 8] = ["student", "exercise", "passed", "runs", "seed", "reason", "failing_run", "link"];

/// What one student has handed in.
struct Student {
    name: String,
    attempts: Vec<Attempt>,
    /// What was submitted instead, if there is no attempt.
    words: String,
}

struct Attempt {
    /// The link, or the name of the file.
    origin: String,
    text: Result<String, ExerciseError>,
}

pub(super) fn grade_class(
    arguments: &SolutionArguments,
    what: &str,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let (exercise, page) = teachers_copy(what).context("--exercise")?;
    let students = students(arguments, &exercise, err)?;
    // The standard library seeds each `RandomState` from the operating system.
    let seed = arguments.seed.unwrap_or_else(|| RandomState::new().hash_one(()) % 1_000_000_000_000);
    if arguments.csv {
        row::write(&COLUMNS, out)?;
    } else {
        writeln!(out, "{}: grading with --seed {seed}", one_line(exercise.title()))?;
    }
    let graded = |index| best_attempt(&exercise, &students[index as usize], seed);
    drive(0..students.len() as u64, graded, |grades| {
        let mut exit = Exit::Fine;
        for (student, (grade, origin)) in students.iter().zip(grades) {
            let name = arguments.student.as_deref().unwrap_or(&student.name);
            let failing_run = failing_run(&page, &grade);
            if arguments.csv {
                let passed = if grade.has_passed { "yes" } else { "no" };
                let (runs, seed) = (grade.runs.to_string(), seed.to_string());
                row::write(
                    &[name, exercise.title(), passed, &runs, &seed, &grade.reason, &failing_run, origin],
                    out,
                )?;
            } else {
                tell(name, &grade, &failing_run, out)?;
            }
            out.flush()?;
            if !grade.has_passed {
                exit = Exit::NotAsExpected;
            }
        }
        Ok(exit)
    })
}

/// The exercise, and the address of the page if it is given as a link.
fn teachers_copy(what: &str) -> Result<(Exercise, String)> {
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
    let exercise = Exercise::in_items(&fragment(&link)?.unknown).context("this link has no exercise")??;
    Ok((exercise, link.split('#').next().unwrap_or_default().to_owned()))
}

fn students(arguments: &SolutionArguments, exercise: &Exercise, err: &mut dyn Write) -> Result<Vec<Student>> {
    let mut students = Vec::new();
    for what in &arguments.links {
        students.push(if code::is_named_so(what) {
            of_script(exercise, Path::new(what))?
        } else {
            of_links(exercise, String::new(), vec![first_link(what).unwrap_or_else(|| what.clone())])
        });
    }
    for file in &arguments.file {
        if code::is_named_so(&file.to_string_lossy()) {
            students.push(of_script(exercise, file)?);
            continue;
        }
        let class = handed_in::read(file, arguments.student_column.as_deref(), err)?;
        if class.students.is_empty() {
            bail!("{}: it contains no students and no links", file.display());
        }
        let rows = class.students.into_iter();
        students
            .extend(rows.map(|row| Student { words: row.words, ..of_links(exercise, row.name, row.links) }));
    }
    Ok(students)
}

fn of_script(exercise: &Exercise, file: &Path) -> Result<Student> {
    let (name, text) = (file.display().to_string(), exercise.text_in(&read(file)?).to_owned());
    Ok(Student {
        attempts: vec![Attempt { origin: name.clone(), text: Ok(text) }],
        name,
        words: String::new(),
    })
}

fn of_links(exercise: &Exercise, name: String, links: Vec<String>) -> Student {
    let attempt = |origin: String| {
        let text = fragment(&origin).and_then(|fragment| exercise.text_in_link(fragment));
        Attempt { origin, text }
    };
    Student { name, attempts: links.into_iter().map(attempt).collect(), words: String::new() }
}

fn read(file: &Path) -> Result<String> {
    source::read(file, Some(limits::DOCUMENT_BYTES)).with_context(|| file.display().to_string())
}

fn fragment(link: &str) -> Result<Fragment, ExerciseError> {
    Ok(parse_fragment(link.split_once('#').map_or(link, |(_, fragment)| fragment))?)
}

/// The grade and the origin of the first attempt that passes, or else of the last.
fn best_attempt<'a>(exercise: &Exercise, student: &'a Student, seed: u64) -> (Grade, &'a str) {
    let mut best = (Grade::refused(&why_missing(&student.words)), "");
    for Attempt { origin, text } in &student.attempts {
        let graded = match text {
            Ok(text) => grade(exercise, text, seed),
            Err(error) => Grade::refused(error),
        };
        best = (graded, origin.as_str());
        if best.0.has_passed {
            break;
        }
    }
    best
}

/// The link to the moment of the failure; empty if there is none. A student's link cannot choose its address.
fn failing_run(page: &str, grade: &Grade) -> String {
    let fragment =
        grade.failure.as_ref().map(|failure| link::share(&failure.record, &failure.position(), &[]));
    fragment.map(|fragment| format!("{page}{fragment}")).unwrap_or_default()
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
