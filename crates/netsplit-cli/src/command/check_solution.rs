//! `netsplit check-solution`: checks whether links meet the goals of lessons.

use std::io::{self, Write};
use std::path::Path;

use anyhow::Result;
use netsplit_scenarios::input::links_in_text::first_link;
use netsplit_scenarios::lesson::Lesson;
use netsplit_scenarios::lesson::solution::{Checked, Report, right_choice, right_choice_in};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_words::say;

use super::check_lesson::teachers_copy;
use super::grade::grade_class;
use crate::arguments::SolutionArguments;
use crate::exit::Exit;
use crate::handed_in::{self, Predicted, Submission};
use crate::marks::{self, Mark};
use crate::row;

pub(super) fn check_solution(
    arguments: &SolutionArguments,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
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
        let links = vec![first_link(link).unwrap_or_else(|| link.clone())];
        let typed = Submission { links, ..Submission::default() };
        let marks = marks::of(arguments, own, &typed);
        // An invalid link on the command line is a usage error; in a file it is only one row of many.
        if !arguments.csv
            && let Some(Err(error)) = marks.first().map(|mark| &mark.result)
        {
            return Err(error.clone().into());
        }
        remark(&typed, err)?;
        exit = exit.with(tell(arguments, &typed, &marks, out)?);
    }
    for file in &arguments.file {
        exit = exit.with(file_of_answers(arguments, own, file, out, err)?);
    }
    Ok(exit)
}

fn file_of_answers(
    arguments: &SolutionArguments,
    own: Option<&Lesson>,
    file: &Path,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Exit> {
    let paper = handed_in::read(file, arguments.student_column.as_deref(), err)?;
    let mut exit = Exit::Fine;
    for student in &paper.students {
        remark(student, err)?;
        let marks = marks::of(arguments, own, student);
        exit = exit.with(tell(arguments, student, &marks, out)?);
        if let Some(lesson) = own.filter(|_| arguments.goal.is_none()) {
            tell_omitted(lesson, &student.name, &marks, err)?;
        }
    }
    for predicted in &paper.predictions {
        match (prediction(arguments, own, &paper.lesson, predicted), arguments.csv) {
            (line, false) => writeln!(out, "{}", line?)?,
            // The table has a row for each goal, and programs read it.
            (Ok(line), true) => writeln!(err, "netsplit: {}: {line}", file.display())?,
            (Err(error), true) => writeln!(err, "netsplit: {}: {error:#}", file.display())?,
        }
    }
    if let Some(lesson) = own.filter(|_| !paper.lesson.is_empty() || !paper.predictions.is_empty()) {
        if paper.students.is_empty() {
            tell_omitted(lesson, "", &[], err)?;
        }
        let (made, all) = (paper.predictions.len(), lesson.predictions().count());
        if made < all {
            writeln!(err, "netsplit: {} has only {made} of {all} predictions", file.display())?;
        }
    }
    Ok(exit)
}

/// Names the goals of the teacher's lesson that a student has no mark for.
fn tell_omitted(lesson: &Lesson, name: &str, marks: &[Mark], err: &mut dyn Write) -> io::Result<()> {
    let is_marked = |goal: &str| marks.iter().filter_map(Mark::goal).any(|(_, marked)| marked == goal);
    let omitted = Vec::from_iter(lesson.goals().map(|(_, goal)| &*goal.name).filter(|goal| !is_marked(goal)));
    if omitted.is_empty() {
        return Ok(());
    }
    writeln!(err, "netsplit: {}goals that were not handed in: {}", before(name), omitted.join(", "))
}

/// Writes warnings about meaningless parts of links to `err`, separate from the marks that scripts parse.
fn remark(student: &Submission, err: &mut dyn Write) -> io::Result<()> {
    let fragments = student.links.iter().filter_map(|link| parse_fragment(link.split_once('#')?.1).ok());
    let whose = if student.name.is_empty() { String::new() } else { format!("{}: ", student.name) };
    for remark in fragments.flat_map(|fragment| fragment.remarks()) {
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
        tell_missing(arguments, name, &student.words, out)?;
        return Ok(Exit::NotAsExpected);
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

/// Lists a student in the marks even if there is no link.
fn tell_missing(
    arguments: &SolutionArguments,
    name: &str,
    words: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let problem = why_missing(words);
    match arguments.csv {
        true => row::write(&[name, "", "", "no", "", "", "", &problem, ""], out),
        false => writeln!(out, "✗ {}{problem}", before(name)),
    }
}

/// Says what a student has submitted instead of a link.
pub(super) fn why_missing(words: &str) -> String {
    const MOST: usize = 80;
    match words.chars().count() {
        0 => "nothing was submitted".to_owned(),
        1..=MOST => format!("there is no link to a run in “{words}”"),
        _ => format!("there is no link to a run in “{}…”", words.chars().take(MOST).collect::<String>()),
    }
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
    lesson: &str,
    predicted: &Predicted,
) -> Result<String> {
    let lesson = own.map(|own| own.name.as_str()).or(arguments.lesson.as_deref()).unwrap_or(lesson);
    let student = arguments.student.as_deref().or(predicted.student.as_deref()).and_then(Student::new);
    let place = format!("{lesson}, prediction {} of step {}", predicted.block, predicted.step);
    let (spot, student) = ((predicted.step, predicted.block), student.as_ref());
    let right =
        own.map_or_else(|| right_choice(lesson, spot, student), |own| right_choice_in(own, spot, student))?;
    Ok(match right {
        Some(right) if right == predicted.choice => format!("✓ {place}: choice {right} is correct"),
        Some(right) => format!("✗ {place}: chose {}, but choice {right} is correct", predicted.choice),
        None => format!("? {place}: the lesson has no such prediction"),
    })
}
