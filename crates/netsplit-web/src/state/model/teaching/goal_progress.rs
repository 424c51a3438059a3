//! Tracks which goals are met. A separate walk follows the run a few events at a time, so that no goal is
//! missed at any playback speed and the user's cursor does not move.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::content::{Goal, Lesson};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::lesson::watch::Watch;
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::staging::is_same_run;
use crate::state::wall_lines::with_wall_lines;

/// The state of a lesson's goals, in order of appearance.
pub struct Goals {
    states: Vec<State>,
    walk: Option<Walk>,
}

/// The state of one goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// When it was met, and the fragment that proves it. Once met it stays met.
    pub met: Option<(SimTime, String)>,
    /// Why the current run does not qualify for it.
    pub differences: Vec<String>,
}

/// A walk over the run that is shown.
struct Walk {
    /// The lesson step that defines the run.
    run_of: usize,
    record: RunRecord,
    watch: Watch,
    /// Indices of the goals being watched.
    numbers: Vec<usize>,
    /// Whether the run is still unmodified.
    untouched: bool,
    /// Whether it has reached the cursor.
    has_caught_up: bool,
}

impl Goals {
    /// The initial state for a newly opened lesson.
    pub fn new(lesson: &Lesson) -> Self {
        Self { states: vec![State::default(); lesson.goals().count()], walk: None }
    }

    /// The state of each goal.
    pub fn states(&self) -> &[State] {
        &self.states
    }

    /// Number of goals that are met.
    pub fn count_met(&self) -> usize {
        self.states.iter().filter(|state| state.met.is_some()).count()
    }

    /// Short descriptions of what the current run lacks for a goal. Empty until the user has changed the run, and
    /// while the walk is at an earlier moment than the stage.
    pub fn missing(&self, number: usize) -> Vec<String> {
        let Some(walk) = self.walk.as_ref().filter(|walk| !walk.untouched && walk.has_caught_up) else {
            return Vec::new();
        };
        let place = walk.numbers.iter().position(|known| *known == number);
        place.map_or_else(Vec::new, |place| walk.watch.missing(place))
    }

    /// Whether the goals have been checked up to the cursor.
    pub(super) fn has_caught_up(&self) -> bool {
        self.walk.as_ref().is_none_or(|walk| walk.has_caught_up)
    }

    /// Called when another run is shown.
    pub(crate) fn forget_run(&mut self) {
        self.walk = None;
    }

    /// Advances the walk toward the cursor of the current run, which the lesson uses from step `run_of`
    /// onward. Returns the goals that were met, each with its moment, and whether the walk has caught up.
    pub fn follow(
        &mut self,
        lesson: &Lesson,
        student: Option<&Student>,
        run_of: usize,
        shown: (&RunRecord, &dyn Run),
        goes_on: &dyn Fn() -> bool,
    ) -> (Vec<(usize, Moment)>, bool) {
        let (record, run) = shown;
        let same = self.walk.as_ref().is_some_and(|walk| walk.run_of == run_of && walk.record == *record);
        if !same && !self.begin(lesson, student, run_of, record, run) {
            return (Vec::new(), true);
        }
        let Some(walk) = &mut self.walk else { return (Vec::new(), true) };
        // A run that cannot continue is reported elsewhere; the results so far still count.
        let there = walk.watch.walk((run.now(), run.step()), goes_on).unwrap_or(true);
        walk.has_caught_up = there;
        let found = walk.numbers.iter().copied().zip(walk.watch.met());
        let new = |(number, met): (usize, Option<Moment>)| {
            let state = &self.states[number];
            met.filter(|_| state.met.is_none() && state.differences.is_empty()).map(|met| (number, met))
        };
        (found.filter_map(new).collect(), there)
    }

    /// Takes the proof of each goal that has one.
    pub(super) fn set_met(&mut self, proofs: Vec<Option<(SimTime, String)>>) {
        self.states.iter_mut().zip(proofs).for_each(|(state, met)| state.met = met);
    }

    /// Starts a walk over another run, or continues from the prefix that it shares with the previous one.
    /// Returns whether there are goals to watch.
    fn begin(
        &mut self,
        lesson: &Lesson,
        student: Option<&Student>,
        run_of: usize,
        record: &RunRecord,
        run: &dyn Run,
    ) -> bool {
        let here = |(_, (step, _)): &(usize, (usize, &Goal))| lesson.run_of(*step) == run_of;
        let goals: Vec<(usize, (usize, &Goal))> = lesson.goals().enumerate().filter(here).collect();
        let Ok(ours) = lesson.record(run_of, student) else { return false };
        for (number, (_, goal)) in &goals {
            self.states[*number].differences = differences(&ours, record, lesson.may(goal));
        }
        let untouched = is_same_run(&with_wall_lines(ours), record);
        if let Some(walk) = self.walk.as_mut().filter(|walk| walk.run_of == run_of) {
            let nothing_met = walk.watch.met().all(|met| met.is_none());
            if nothing_met && walk.record.scenario == record.scenario && walk.watch.follow(run).is_ok() {
                (walk.record, walk.untouched) = (record.clone(), untouched);
                return true;
            }
        }
        let open: Vec<_> = goals.iter().filter(|(number, _)| self.states[*number].met.is_none()).collect();
        let wanted = open.iter().map(|(_, (_, goal))| (&goal.expect, goal.at));
        let watch = Watch::new(run.fork(), record.scenario.clone(), wanted);
        let numbers = open.iter().map(|(number, _)| *number).collect();
        let has_caught_up = open.is_empty();
        self.walk = watch.ok().map(|watch| Walk {
            run_of,
            record: record.clone(),
            watch,
            numbers,
            untouched,
            has_caught_up,
        });
        !open.is_empty()
    }
}
