//! `netsplit check-solution`: checks whether links meet the goals of lessons.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;

use anyhow::Result;
use netsplit_grading::handed_in::{Paper, Predicted, Sheet, Submission};
use netsplit_grading::marks::{self, Mark};
use netsplit_grading::predictions::AnswerKey;
use netsplit_grading::{row, version};
use netsplit_scenarios::lesson::solution::{CheckRequest, Checked, Report};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::lesson::{Lesson, find};
use netsplit_scenarios::pausing::finish;
use netsplit_words::say;

use super::check_lesson::teachers_copy;
use super::grade::grade_class;
use super::totals::totals;
use crate::arguments::SolutionArguments;
use crate::exit::Exit;
use crate::{handed_in, roll};

pub(super) fn check_solution(
    arguments: &SolutionArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    if let Some(format) = arguments.totals {
        return totals(arguments, format, out, err);
    }
    if let Some(exercise) = &arguments.exercise {
        return grade_class(arguments, exercise, out, err);
    }
    let own = arguments.lesson.as_deref().map(teachers_copy).transpose()?.flatten();
    let own = own.as_ref();
    if arguments.csv {
        row::write(
            &["student", "lesson", "goal", "met", "at_s", "interventions", "digest", "problem", "link"],
            out,
        )?;
    }
    let mut exit = Exit::Fine;
    for link in &arguments.links {
        let typed = handed_in::typed(link);
        let marks = marks_of(arguments, own, &typed);
        // An invalid link on the command line is a usage error; in a file it is only one row of many.
        if !arguments.csv
            && let Some(Err(error)) = marks.first().map(|mark| &mark.result)
        {
            return Err(error.clone().into());
        }
        remark(&typed, err)?;
        exit = exit.with(tell(arguments, &typed, &marks, out)?);
    }
    let mut papers = Vec::new();
    for file in &arguments.file {
        let paper = handed_in::read(file, arguments, err)?;
        exit = exit.with(file_of_answers(arguments, own, (file, &paper), out, err)?);
        papers.push((handed_in::name_of(file), paper));
    }
    roll::tell_equal_work(&papers, err)?;
    Ok(exit)
}

fn file_of_answers(
    arguments: &SolutionArguments,
    own: Option<&Lesson>,
    (file, paper): (&Path, &Paper),
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let mut exit = Exit::Fine;
    for student in &paper.students {
        let lesson = lesson_of(arguments, own, student);
        if let Some(refusal) = lesson.as_ref().and_then(|lesson| version::refusal(student, lesson)) {
            exit = exit.with(tell_unmarked(arguments, &student.name, "", &refusal, out)?);
            continue;
        }
        let (of_this_version, note) = lesson.and_then(|it| version::without_others(student, &it)).unzip();
        let student = of_this_version.as_ref().unwrap_or(student);
        if let Some(note) = note {
            writeln!(err, "netsplit: {}{note}", before(&student.name))?;
        }
        remark(student, err)?;
        let marks = marks_of(arguments, own, student);
        // A lesson may have only predictions.
        if student.sheet.is_none() || !student.links.is_empty() || student.predictions.is_empty() {
            exit = exit.with(tell(arguments, student, &marks, out)?);
        }
        if arguments.goal.is_none() {
            tell_omitted(own, student, &marks, err)?;
        }
        let Some(sheet) = &student.sheet else { continue };
        for predicted in &student.predictions {
            match (prediction(arguments, own, sheet, predicted), arguments.csv) {
                (line, false) => writeln!(out, "{}", line?)?,
                // The table has a row for each goal, and programs read it.
                (Ok(line), true) => writeln!(err, "netsplit: {}: {line}", file.display())?,
                (Err(error), true) => writeln!(err, "netsplit: {}: {error:#}", file.display())?,
            }
        }
        let (made, all) = (student.predictions.len(), own.map_or(0, |own| own.predictions().count()));
        if made < all {
            writeln!(err, "netsplit: {} has only {made} of {all} predictions", file.display())?;
        }
    }
    Ok(exit)
}

/// The lesson that was given, or else the one of ours that the student's work names.
fn lesson_of(arguments: &SolutionArguments, own: Option<&Lesson>, student: &Submission) -> Option<Lesson> {
    // A lesson that cannot be found is reported with the marks.
    let ours = || find(&arguments.lesson.clone().or_else(|| student.lesson())?).ok()?.lesson().ok();
    own.cloned().or_else(ours)
}

fn marks_of(arguments: &SolutionArguments, own: Option<&Lesson>, student: &Submission) -> Vec<Mark> {
    let asked = CheckRequest {
        lesson: arguments.lesson.clone(),
        goal: arguments.goal.clone(),
        student: arguments.student.as_deref().and_then(Student::new),
    };
    finish(marks::of(&asked, own, student))
}

/// Names the goals that have no mark, in each lesson that the student has worked on.
fn tell_omitted(
    own: Option<&Lesson>,
    student: &Submission,
    marks: &[Mark],
    err: &mut dyn Write,
) -> io::Result<()> {
    let marked = marks.iter().filter_map(Mark::goal).map(|(lesson, _)| lesson);
    let names = BTreeSet::from_iter(marked.chain(student.sheet.as_ref().map(|sheet| &*sheet.lesson)));
    let ours = names.into_iter().filter(|_| own.is_none()).filter_map(|name| find(name).ok()?.lesson().ok());
    for lesson in ours.chain(own.cloned()) {
        if let omitted @ [_, ..] = &marks::omitted(&lesson, marks)[..] {
            writeln!(
                err,
                "netsplit: {}goals that were not handed in: {}",
                before(&student.name),
                omitted.join(", ")
            )?;
        }
    }
    Ok(())
}

/// Writes warnings about meaningless parts of links to `err`, separate from the marks that scripts parse.
fn remark(student: &Submission, err: &mut dyn Write) -> io::Result<()> {
    let whose = if student.name.is_empty() { String::new() } else { format!("{}: ", student.name) };
    for remark in student.fragments().flat_map(|fragment| fragment.remarks()) {
        writeln!(err, "netsplit: {whose}{remark}")?;
    }
    Ok(())
}

/// Prints a student's marks. The exit status indicates whether all requested goals are met.
fn tell(
    arguments: &SolutionArguments,
    student: &Submission,
    marks: &[Mark],
    out: &mut dyn Write,
) -> io::Result<Exit> {
    let name = arguments.student.as_deref().unwrap_or(&student.name);
    if marks.is_empty() {
        return tell_unmarked(arguments, name, "no", &student.why_missing(), out);
    }
    for mark in marks {
        match (&mark.result, arguments.csv) {
            (Ok((report, goal)), true) => mark_row(name, report, goal, mark, out)?,
            (Ok((report, goal)), false) => writeln!(out, "{}", line(name, report, goal, mark))?,
            (Err(error), true) => {
                row::write(&[name, "", "", "no", "", "", "", &error.to_string(), &mark.link], out)?;
            }
            (Err(error), false) => writeln!(out, "✗ {}{error}", before(name))?,
        }
    }
    Ok(if marks.iter().all(Mark::counts) { Exit::Fine } else { Exit::NotAsExpected })
}

/// Lists a student for whom no goal was checked. `met` is the cell of that column.
fn tell_unmarked(
    arguments: &SolutionArguments,
    name: &str,
    met: &str,
    problem: &str,
    out: &mut dyn Write,
) -> io::Result<Exit> {
    match arguments.csv {
        true => row::write(&[name, "", "", met, "", "", "", problem, ""], out)?,
        false => writeln!(out, "✗ {}{problem}", before(name))?,
    }
    Ok(Exit::NotAsExpected)
}

pub(super) fn before(name: &str) -> String {
    if name.is_empty() { String::new() } else { format!("{name}: ") }
}

fn line(name: &str, report: &Report, goal: &Checked, mark: &Mark) -> String {
    let said = report.student.as_ref().map_or("", Student::id);
    let whose = Some(if name.is_empty() { said } else { name }).filter(|name| !name.is_empty());
    let name = format!(
        "{}/{}{}",
        report.lesson,
        goal.goal,
        whose.map_or_else(String::new, |whose| format!(" of {whose}"))
    );
    let best = of_attempts(mark).map_or_else(String::new, |best| format!("; {best}"));
    match (goal.met, &goal.differences[..]) {
        (Some(met), []) => {
            let Report { interventions, digest, .. } = report;
            let used =
                say!("{count, plural, one {# intervention} other {# interventions}}", count = interventions);
            format!("✓ {name}: met at {}, {used}, digest {digest}{best}", met.time)
        }
        (None, []) => format!("✗ {name}: not met{best}"),
        (_, differences) => format!("✗ {name}: does not count: {}{best}", differences.join("; ")),
    }
}

fn mark_row(name: &str, report: &Report, goal: &Checked, mark: &Mark, out: &mut dyn Write) -> io::Result<()> {
    let said = report.student.as_ref().map_or("", Student::id);
    let student = if name.is_empty() { said } else { name };
    let at = goal.met.map_or_else(String::new, |met| seconds(met.time.0));
    let met = if goal.counts() { "yes" } else { "no" };
    let (interventions, digest) = (report.interventions.to_string(), report.digest.to_string());
    let problems: Vec<String> = goal.differences.iter().cloned().chain(of_attempts(mark)).collect();
    let problem = problems.join("; ");
    row::write(
        &[student, &report.lesson, &goal.goal, met, &at, &interventions, &digest, &problem, &mark.link],
        out,
    )
}

/// A note on the number of attempts, if there was more than one.
fn of_attempts(mark: &Mark) -> Option<String> {
    (mark.attempts > 1).then(|| format!("the best of {} attempts", mark.attempts))
}

/// Formats seconds at full precision, so that rows can be sorted by time.
fn seconds(nanos: u64) -> String {
    format!("{}.{:09}", nanos / 1_000_000_000, nanos % 1_000_000_000)
}

/// Checks a prediction on an answer sheet against the lesson.
fn prediction(
    arguments: &SolutionArguments,
    own: Option<&Lesson>,
    sheet: &Sheet,
    predicted: &Predicted,
) -> Result<String> {
    let key = AnswerKey::new(match own {
        Some(own) => own.clone(),
        None => find(arguments.lesson.as_ref().unwrap_or(&sheet.lesson))?.lesson()?,
    });
    let student = arguments.student.as_deref().or(sheet.student.as_deref()).and_then(Student::new);
    let place = format!("{}, prediction {} of step {}", key.lesson.name, predicted.block, predicted.step);
    Ok(match finish(key.right_choice(predicted, student.as_ref()))? {
        Some(right) if right == predicted.choice => format!("✓ {place}: choice {right} is correct"),
        Some(right) => format!("✗ {place}: chose {}, but choice {right} is correct", predicted.choice),
        None => format!("? {place}: the lesson has no such prediction"),
    })
}
