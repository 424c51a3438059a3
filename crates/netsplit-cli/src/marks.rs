//! Grades a student's submission.

use netsplit_scenarios::lesson::Lesson;
use netsplit_scenarios::lesson::solution::{
    CheckRequest, Checked, Report, SolutionError, check, check_against,
};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};

use crate::arguments::SolutionArguments;
use crate::handed_in::Submission;

/// One student's mark for one goal.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    /// The best link.
    pub(crate) link: String,
    /// The result of checking that link.
    pub(crate) result: Result<(Report, Checked), SolutionError>,
    /// Whether the link names this goal explicitly.
    is_named: bool,
    /// The number of links submitted for this goal.
    pub(crate) attempts: usize,
}

impl Mark {
    /// Whether the goal is met by a run that counts.
    pub(crate) fn counts(&self) -> bool {
        self.result.as_ref().is_ok_and(|(_, goal)| goal.counts())
    }

    /// Keeps the better of two attempts.
    fn add_attempt(&mut self, other: Self) {
        let attempts = self.attempts + other.attempts;
        if other.counts() && !self.counts() {
            *self = other;
        }
        self.attempts = attempts;
    }

    /// The lesson and the goal, if the link could be checked.
    pub(crate) fn goal(&self) -> Option<(&str, &str)> {
        self.result.as_ref().ok().map(|(report, goal)| (&*report.lesson, &*goal.goal))
    }
}

/// Checks all links of a student, against the teacher's `own` lesson if there is one. For each goal the best one counts.
pub(crate) fn of(arguments: &SolutionArguments, own: Option<&Lesson>, student: &Submission) -> Vec<Mark> {
    let all = student.links.iter().flat_map(|link| tried(arguments, own, student, link));
    let (checked, broken): (Vec<Mark>, Vec<Mark>) = all.partition(|mark| mark.result.is_ok());
    // A link without a goal is checked against all goals. If other links name goals, only the goals that it
    // meets are reported.
    let any_is_named = checked.iter().any(|mark| mark.is_named);
    let mut best: Vec<Mark> = Vec::new();
    for mark in checked.into_iter().filter(|mark| mark.is_named || mark.counts() || !any_is_named) {
        match best.iter_mut().find(|known| known.goal() == mark.goal()) {
            Some(known) => known.add_attempt(mark),
            None => best.push(mark),
        }
    }
    // If a link cannot be checked, its intended goal is unknown.
    for mark in broken {
        match best.first_mut() {
            Some(known) => known.add_attempt(mark),
            None => best.push(mark),
        }
    }
    best
}

/// Checks one link against each goal that it applies to.
fn tried(arguments: &SolutionArguments, own: Option<&Lesson>, student: &Submission, link: &str) -> Vec<Mark> {
    let fragment = link.split_once('#').map_or(link, |(_, fragment)| fragment);
    let fragment = parse_fragment(fragment);
    let is_named =
        fragment.as_ref().is_ok_and(|fragment| fragment.goal.is_some()) || arguments.goal.is_some();
    let mark = |result| Mark { link: link.to_owned(), result, is_named, attempts: 1 };
    match fragment
        .map_err(SolutionError::from)
        .and_then(|fragment| checked(arguments, own, student, &fragment))
    {
        Ok(report) => report.goals.iter().map(|goal| mark(Ok((report.clone(), goal.clone())))).collect(),
        Err(error) => vec![mark(Err(error))],
    }
}

fn checked(
    arguments: &SolutionArguments,
    own: Option<&Lesson>,
    student: &Submission,
    fragment: &Fragment,
) -> Result<Report, SolutionError> {
    let asked = CheckRequest {
        lesson: arguments.lesson.clone(),
        goal: arguments.goal.clone(),
        student: arguments.student.as_deref().or_else(|| whose(student, fragment)).and_then(Student::new),
    };
    own.map_or_else(|| check(fragment, &asked), |lesson| check_against(lesson, fragment, &asked))
}

/// The student whose seed the run must use: the ID in the link if the file lists it for this student, and
/// otherwise the student's name. This prevents submitting another student's run.
fn whose<'a>(student: &'a Submission, fragment: &'a Fragment) -> Option<&'a str> {
    let said = fragment.student.as_deref().unwrap_or_default();
    let is_theirs = |id: &String| {
        let user = id.split('@').next().unwrap_or_default();
        [id, user].iter().any(|id| id.eq_ignore_ascii_case(said))
    };
    let name = Some(&*student.name).filter(|name| !name.is_empty());
    if student.ids.iter().any(is_theirs) { Some(said) } else { name }
}
