//! Finds actions with a number that their run does not have. Such an action does nothing, or not what it says, but
//! the lesson still opens.

use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

use super::references::{line_in_step, spans_of};
use crate::lesson::action::LessonAction;
use crate::lesson::content::{Block, Goal, Solution, Span};
use crate::lesson::control::Control;
use crate::lesson::markdown::MarkdownError;
use crate::lesson::own::{OwnLesson, line_of_setting};
use crate::open::open;

/// The problems of one step.
pub(super) fn problems(own: &OwnLesson, step: usize) -> Vec<MarkdownError> {
    let actions = actions(own, step);
    // A step that does not open is among the errors.
    let record = own.lesson.record(step, None).ok().filter(|_| !actions.is_empty());
    let Some(run) = record.and_then(|record| open(&record).ok()) else { return Vec::new() };
    let problems = actions.into_iter().filter_map(|(place, action)| {
        let problem = problem(action, &*run)?;
        let line = match place {
            Place::Control(label) => line_in_step(own, step, &format!("[{label}]")),
            Place::Setting(block, key) => line_of_setting(own.text(), block, key),
        };
        Some(MarkdownError { line, problem })
    });
    problems.collect()
}

/// Where an action is written.
#[derive(Clone, Copy)]
enum Place<'a> {
    /// In the control with this label.
    Control(&'a str),
    /// In the block that starts at this line, under this key.
    Setting(usize, &'static str),
}

fn actions(own: &OwnLesson, number: usize) -> Vec<(Place<'_>, &LessonAction)> {
    let (lesson, step) = (&own.lesson, &own.lesson.steps[number]);
    let of_lesson = lesson.setting.doing.as_ref().filter(|_| number == 0);
    let of_step = step.stage.as_ref().and_then(|stage| stage.setting.as_ref()?.doing.as_ref());
    let of_blocks = step.body.iter().filter_map(|block| match block {
        Block::Predict(predict) => Some((Place::Setting(predict.line as usize, "do"), &predict.doing)),
        Block::Goal(Goal { line, solution: Some(Solution::Doing(doing)), .. }) => {
            Some((Place::Setting(*line as usize, "solution"), doing))
        }
        _ => None,
    });
    let settings = [(1, of_lesson), (own.heading(number), of_step)].into_iter();
    let lists =
        settings.filter_map(|(line, doing)| Some((Place::Setting(line, "do"), doing?))).chain(of_blocks);
    let timed = lists.flat_map(|(place, doing)| doing.iter().map(move |done| (place, &done.what)));
    let controls = spans_of(lesson, number).into_iter().filter_map(|span| match span {
        Span::Control(label, Control::Do(action)) => Some((Place::Control(label), action)),
        _ => None,
    });
    timed.chain(controls).collect()
}

fn problem(action: &LessonAction, run: &dyn Run) -> Option<String> {
    let (about, topology) = (run.about(), run.topology());
    let numbered = |number: u8, count: usize, what: &str| {
        (usize::from(number) >= count).then(|| format!("{} has {count} {what}, numbered from 0", about.title))
    };
    match action {
        LessonAction::One(Intervention::FireTimer(_, timer)) => {
            numbered(timer.0, about.timers.len(), "timers")
        }
        LessonAction::Tamper(link, how) => {
            match [link.from, link.to].into_iter().find(|id| !topology.contains(*id)) {
                Some(id) => Some(format!("this run has no {id}")),
                None => numbered(how.0, about.tampers.len(), "ways to tamper with a message"),
            }
        }
        LessonAction::One(Intervention::Request { operation, .. }) => {
            let servers = topology.servers;
            let wrong =
                operation.replicas.filter(|replicas| !(1..=servers).contains(&u16::from(*replicas)))?;
            Some(format!("a request can wait for 1 to {servers} replicas in this run, and not for {wrong}"))
        }
        _ => None,
    }
}
