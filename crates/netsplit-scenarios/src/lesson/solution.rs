//! Checks a link submitted as a solution: whether its run is the lesson's apart from allowed changes, and
//! which goals it meets.

use netsplit_sim::encode::Digest;
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Run, Stopped};
use netsplit_words::say;
use thiserror::Error;

use super::admit::differences;
use super::content::{Block, Goal, Lesson, Predict};
use super::naming::numbered;
use super::replay::{BUDGET, SMALL_BUDGET, replay, walk};
use super::student::Student;
use super::watch::Watch;
use super::{LessonError, find};
use crate::document::error::{LinkError, OpenError};
use crate::document::run_record::RunRecord;
use crate::expect::{Tally, missing_now};
use crate::link;
use crate::link::fingerprint::Fingerprint;
use crate::link::fragment::{Fragment, Source};
use crate::open::open;
use crate::pausing::finish;

/// The result for one goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checked {
    /// The goal.
    pub goal: String,
    /// Disallowed differences from the lesson's run. If there are any, the run is not eligible.
    pub differences: Vec<String>,
    /// When the goal was first met, if ever.
    pub met: Option<Moment>,
}

impl Checked {
    /// Whether an eligible run meets the goal.
    pub fn counts(&self) -> bool {
        self.differences.is_empty() && self.met.is_some()
    }
}

/// The result of checking a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The lesson.
    pub lesson: String,
    /// The student whose solution this is.
    pub student: Option<Student>,
    /// The digest at the end of the run.
    pub digest: Digest,
    /// The number of interventions used, excluding requests.
    pub interventions: usize,
    /// The result for each requested goal.
    pub goals: Vec<Checked>,
}

/// Why a link cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SolutionError {
    /// The link does not open.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The lesson or goal does not exist.
    #[error(transparent)]
    Lesson(#[from] LessonError),
    /// The link names no lesson, and none was given.
    #[error("the link names no lesson, and none was given")]
    NoLesson,
    /// The run cannot continue.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

impl From<OpenError> for SolutionError {
    fn from(error: OpenError) -> Self {
        Self::Link(error.into())
    }
}

/// What to check. Unset fields are taken from the link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CheckRequest {
    /// The lesson.
    pub lesson: Option<String>,
    /// A single goal; all of the lesson's goals if `None`.
    pub goal: Option<String>,
    /// The student whose seed the run must use. Overrides the student named in the link.
    pub student: Option<Student>,
}

/// Checks a link. If no goal is given, all of the lesson's goals are checked, and only those for which the
/// run is eligible count.
pub fn check(fragment: &Fragment, asked: &CheckRequest) -> Result<Report, SolutionError> {
    let place = fragment.lesson.as_ref().map(|place| place.name.clone());
    let name = asked.lesson.clone().or(place).ok_or(SolutionError::NoLesson)?;
    finish(check_against(&find(&name)?.lesson()?, fragment, asked))
}

/// Like [`check`], whichever lesson the link or the request names.
pub async fn check_against(
    lesson: &Lesson,
    fragment: &Fragment,
    asked: &CheckRequest,
) -> Result<Report, SolutionError> {
    let said = fragment.student.as_deref().and_then(Student::new);
    let student = asked.student.clone().or(said);
    let given = match &fragment.lesson {
        // The page shortens the link to an untouched run to its step.
        Some(place) if fragment.source == Source::Bare => {
            lesson.record(usize::from(place.step.unwrap_or(1).saturating_sub(1)), student.as_ref())?
        }
        _ => link::load(fragment)?.record,
    };
    let goals: Vec<(usize, &Goal)> = match asked.goal.as_ref().or(fragment.goal.as_ref()) {
        Some(goal) => vec![lesson.goal(goal)?],
        None => lesson.goals().collect(),
    };
    report(lesson, &goals, &given, student, fragment.step.map(Step).zip(fragment.h)).await
}

/// The correct choice of a prediction. The result and `place` are both 1-based. `None` if the lesson has no
/// such prediction.
pub fn right_choice(
    lesson: &str,
    place: (usize, usize),
    student: Option<&Student>,
) -> Result<Option<usize>, SolutionError> {
    let lesson = find(lesson)?.lesson()?;
    let Some(spot) = numbered(&lesson, place) else { return Ok(None) };
    Ok(finish(right_choice_at(&lesson, spot, student))?.map(|choice| choice + 1))
}

/// The correct choice of the prediction in this step and at this position. All count from zero.
pub async fn right_choice_at(
    lesson: &Lesson,
    (step, block): (usize, usize),
    student: Option<&Student>,
) -> Result<Option<usize>, SolutionError> {
    let Some(Block::Predict(predict)) = lesson.steps.get(step).and_then(|step| step.body.get(block)) else {
        return Ok(None);
    };
    let record = lesson.revealing(step, predict, student)?;
    let mut run = open(&record)?;
    // This is the teacher's run.
    let mut unlimited = u64::MAX;
    replay(&mut *run, predict.at.min(record.scenario.until), &mut unlimited).await?;
    Ok(comes_true(&*run, &record, predict))
}

/// The choice of a prediction that holds at the cursor of this run.
pub(crate) fn comes_true(run: &dyn Run, record: &RunRecord, predict: &Predict) -> Option<usize> {
    let tally = Tally::so_far(run);
    let holds = |expect| missing_now(run, &record.scenario, expect, &tally).is_none();
    predict.choices.iter().position(|choice| holds(&choice.expect))
}

/// Checks a run against these goals of a lesson.
pub fn judge(
    lesson: &Lesson,
    goals: &[(usize, &Goal)],
    given: &RunRecord,
    student: Option<Student>,
) -> Result<Report, SolutionError> {
    finish(report(lesson, goals, given, student, None))
}

/// `seen` is what the author of the link saw at one of the run's steps.
async fn report(
    lesson: &Lesson,
    goals: &[(usize, &Goal)],
    given: &RunRecord,
    student: Option<Student>,
    seen: Option<(Step, Fingerprint)>,
) -> Result<Report, SolutionError> {
    let expected = goals.iter().map(|(_, goal)| (&goal.expect, goal.at));
    let mut watch = Watch::new(open(given)?, given.scenario.clone(), expected)?;
    let mut checked = Vec::new();
    for (step, goal) in goals {
        let differences = differences(&lesson.record(*step, student.as_ref())?, given, lesson.may(goal));
        checked.push(Checked { goal: goal.name.clone(), differences, met: None });
    }
    let may_count = checked.iter().any(|goal| goal.differences.is_empty());
    let (until, mut budget) = (given.scenario.until, if may_count { BUDGET } else { SMALL_BUDGET });
    walk(&mut watch, until, &mut budget).await?;
    checked.iter_mut().zip(watch.met()).for_each(|(goal, met)| goal.met = met);
    let mut run = watch.into_run();
    let has_ended = replay(&mut *run, until, &mut budget).await?;
    let (interventions, digest) = (crate::expect::count_faults(&*run) as usize, run.digest());
    let objection =
        if has_ended { departure(&mut *run, seen)? } else { Some(say!("it takes too long to replay")) };
    checked.iter_mut().for_each(|goal| goal.differences.extend(objection.map(str::to_owned)));
    Ok(Report { lesson: lesson.name.clone(), student, digest, interventions, goals: checked })
}

fn departure(run: &mut dyn Run, seen: Option<(Step, Fingerprint)>) -> Result<Option<&'static str>, Stopped> {
    let Some((step, seen)) = seen else { return Ok(None) };
    let departure = seen.departure(&Fingerprint::take(run, step)?, step);
    Ok(departure.map(|_| say!("when replayed here, the run differs from the one that its author saw")))
}
