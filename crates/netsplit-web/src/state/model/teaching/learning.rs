//! The user's position in a lesson, and the saved runs of other steps.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::state::layout::{Guidance, Task};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::beats::{Beat, beats};
use netsplit_scenarios::lesson::content::{Block, Lesson, LessonPlace, Predict, Step};
use netsplit_scenarios::lesson::own::OwnLesson;
use netsplit_scenarios::lesson::student::Student;
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::answers::Keys;
use super::change::{LessonChange, Spot};
use super::goal_progress::Goals;
use super::students::Attendance;
use super::work::WorkingCopy;
use crate::state::session::Session;
use crate::state::wall_lines::with_wall_lines;

/// A lesson that is open.
pub struct Learning {
    lesson: Lesson,
    /// Its text, if it is a teacher's own.
    pub(crate) own: Option<Rc<OwnLesson>>,
    student: Option<Student>,
    pub(super) attendance: Attendance,
    /// The step that is shown.
    pub(crate) step: usize,
    /// The step whose run is shown; `None` while the page shows another run.
    pub(crate) shows: Option<usize>,
    /// The beat that each visited step has reached.
    pub(crate) reached: BTreeMap<usize, usize>,
    /// Whether the beat is still to be taken from the stored work, as after a reload.
    pub(super) resumes_beat: bool,
    /// Set while the step is still to be taken from the stored work too: the number of edits when the lesson opened.
    /// A user who has done anything since stays on the step that is shown.
    pub(super) resumes_after: Option<u64>,
    /// The user's predictions, answers and proofs.
    pub(crate) work: WorkingCopy,
    pub(crate) keys: Keys,
    /// The number of edits with which the work was last offered to the browser's storage.
    pub(super) stored_edits: Option<u64>,
    /// Whether the proofs for other editions of the lesson have been tried on this one.
    pub(super) has_checked_proofs: bool,
    /// Which goals are met.
    pub(crate) goals: Goals,
    /// The prediction that the run is about to reveal.
    pub(crate) reveals: Option<Spot>,
    /// Whether the reader has acted on the run from the text since the beat began.
    pub(super) has_acted: bool,
    /// Runs of other steps as they were left, each with the step that showed it.
    left: BTreeMap<usize, (usize, Session)>,
}

impl Learning {
    /// Starts a lesson at its first step.
    pub(crate) fn new(lesson: Lesson, own: Option<Rc<OwnLesson>>, student: Option<Student>) -> Self {
        Self {
            goals: Goals::new(&lesson),
            keys: Keys::of(&lesson, own.as_deref()),
            lesson,
            own,
            student,
            attendance: Attendance::default(),
            step: 0,
            shows: None,
            reached: BTreeMap::new(),
            resumes_beat: false,
            resumes_after: None,
            work: WorkingCopy::default(),
            stored_edits: None,
            has_checked_proofs: false,
            reveals: None,
            has_acted: false,
            left: BTreeMap::new(),
        }
    }

    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The student, if any.
    pub fn student(&self) -> Option<&Student> {
        self.student.as_ref()
    }

    /// Zero-based index of the current step.
    pub fn step(&self) -> usize {
        self.step
    }

    /// The content of the current step.
    pub fn shown(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// The beats of the current step, and the index of the one that is shown.
    pub fn beats(&self) -> (Vec<Beat>, usize) {
        let beats = beats(self.shown());
        let shown = self.reached.get(&self.step).map_or(0, |beat| (beats.len() - 1).min(*beat));
        (beats, shown)
    }

    /// Whether the current beat waits for an answer, or is only read.
    pub(crate) fn task(&self) -> Task {
        let (beats, shown) = self.beats();
        let asks = |block: &Block| matches!(block, Block::Predict(_) | Block::Goal(_) | Block::Question(_));
        if self.shown().body[beats[shown].blocks.clone()].iter().any(asks) {
            Task::Answer
        } else {
            Task::Read
        }
    }

    /// What the current beat uses.
    pub(crate) fn guidance(&self) -> Guidance {
        match (self.needs_stage(), self.uses_tools()) {
            (false, _) => Guidance::Text,
            (true, false) => Guidance::Stage,
            (true, true) => Guidance::Tools,
        }
    }

    /// Whether the current beat is about the run, or the reader has acted on that from an earlier beat.
    pub(crate) fn needs_stage(&self) -> bool {
        let (beats, shown) = self.beats();
        let intro = if (self.step, shown) == (0, 0) { &self.lesson.intro[..] } else { &[] };
        self.has_acted || beats[shown].needs_stage(self.shown(), intro)
    }

    /// Whether the step has come to a goal that is met with faults.
    fn uses_tools(&self) -> bool {
        let (beats, shown) = self.beats();
        let has_faults =
            |block: &Block| matches!(block, Block::Goal(goal) if self.lesson.may(goal).has_faults());
        self.shown().body[..beats[shown].blocks.end].iter().any(has_faults)
    }

    /// The way to the next beat or step; `None` at the end of the lesson.
    pub fn next(&self) -> Option<LessonChange> {
        let (beats, beat) = self.beats();
        let next_step =
            (self.step + 1 < self.lesson.steps.len()).then_some(LessonChange::Step(self.step + 1));
        (beat + 1 < beats.len()).then_some(LessonChange::Beat(beat + 1)).or(next_step)
    }

    /// The way to the previous beat or step; `None` at the start of the lesson.
    pub fn back(&self) -> Option<LessonChange> {
        let previous_step = self.step.checked_sub(1).map(LessonChange::Step);
        self.beats().1.checked_sub(1).map(LessonChange::Beat).or(previous_step)
    }

    /// Records the step and the beat, for the next visit.
    pub(super) fn note_place(&mut self) {
        self.resumes_beat = false;
        self.work.edit().place = (self.step, self.beats().1);
    }

    /// Where the earlier steps of this run have left it.
    pub(super) fn end_of_earlier_steps(&self) -> Option<SimTime> {
        let earlier = &self.lesson.steps[self.lesson.run_of(self.step)..self.step];
        earlier.iter().rev().find_map(|step| end_of(step, &beats(step)))
    }

    /// Forgets the work and the runs.
    pub(super) fn start_again(&mut self) {
        self.work.edit().start_again();
        self.show_proofs();
        (self.shows, self.reached, self.left) = Default::default();
    }

    /// The moment that the current beat leads to, or else the latest one before it.
    pub(crate) fn end_of_beat(&self) -> Option<SimTime> {
        let (beats, shown) = self.beats();
        end_of(self.shown(), &beats[..=shown])
    }

    /// The last prediction up to the current beat whose answer is shown, and the moment that the text has come to.
    pub(super) fn last_answered(&self) -> Option<(&Predict, SimTime)> {
        let (beats, shown) = self.beats();
        let is_answered = |spot: &Spot| self.predicted(*spot).is_some_and(|said| said.right.is_some());
        let spots = (0..beats[shown].blocks.end).rev().map(|block| Spot { step: self.step, block });
        let (spot, predict) = spots.filter(is_answered).find_map(|spot| Some((spot, self.predict(spot)?)))?;
        let later = beats[..=shown].iter().filter(|beat| beat.blocks.start > spot.block);
        Some((predict, later.rev().find_map(cued_time).unwrap_or(predict.at)))
    }

    /// Turns to the beat of the current step that has this goal, if any has.
    pub(crate) fn turn_to_goal(&mut self, name: &str) {
        let is_it = |block: &Block| matches!(block, Block::Goal(goal) if goal.name == name);
        let beat =
            beats(self.shown()).into_iter().position(|beat| self.shown().body[beat.blocks].iter().any(is_it));
        self.reached.extend(beat.map(|beat| (self.step, beat)));
    }

    /// The current position, in the form used in links.
    pub fn place(&self) -> LessonPlace {
        LessonPlace { name: self.lesson.name.clone(), step: Some(self.step as u16 + 1) }
    }

    /// Whether the page shows the run of this step.
    pub fn shows_its_run(&self) -> bool {
        self.shows == Some(self.lesson.run_of(self.step))
    }

    /// The state of the goals.
    pub fn goals(&self) -> &Goals {
        &self.goals
    }

    /// The prediction at this spot.
    pub fn predict(&self, spot: Spot) -> Option<&Predict> {
        match self.lesson.steps.get(spot.step)?.body.get(spot.block)? {
            Block::Predict(predict) => Some(predict),
            _ => None,
        }
    }

    /// The prediction that is being revealed.
    pub(crate) fn reveals(&self) -> Option<Spot> {
        self.reveals
    }

    /// Whether a prediction of the step that is shown is still open.
    pub fn predicts(&self) -> bool {
        self.predicts_before(self.shown().body.len())
    }

    /// The same for the predictions above this block.
    pub fn predicts_before(&self, block: usize) -> bool {
        (0..block).map(|block| Spot { step: self.step, block }).any(|spot| {
            self.predict(spot).is_some() && self.predicted(spot).is_none_or(|said| said.right.is_none())
        })
    }

    /// The step's unmodified run.
    pub fn original(&self, step: usize) -> Option<RunRecord> {
        self.lesson.record(step, self.student()).ok()
    }

    /// Returns whether a run is this step's own, or qualifies for one of its goals.
    pub(crate) fn is_about(&self, run_of: usize, record: &RunRecord) -> bool {
        let Some(ours) = self.original(run_of).map(with_wall_lines) else { return false };
        let mut here = self.lesson.goals().filter(|(step, _)| self.lesson.run_of(*step) == run_of);
        // A text that does not count yet is still the student's work on this step.
        let are_sequences = [&ours, record].iter().all(|it| it.scenario.extension.sequence.is_some());
        are_sequences
            || ours == *record
            || here.any(|(_, goal)| differences(&ours, record, self.lesson.may(goal)).is_empty())
    }

    /// Advances the walk over the current run. Returns the goals that it meets, and whether the walk has caught up.
    pub(crate) fn follow(
        &mut self,
        shown: (&RunRecord, &dyn Run),
        goes_on: &dyn Fn() -> bool,
    ) -> (Vec<(usize, Moment)>, bool) {
        let Some(run_of) = self.shows else { return (Vec::new(), true) };
        self.goals.follow(&self.lesson, self.student.as_ref(), run_of, shown, goes_on)
    }

    /// Saves the run that was shown, in case the user returns to it.
    pub(crate) fn keep(&mut self, mut session: Session) {
        if let Some(run_of) = self.shows.take() {
            session.put_away();
            self.left.insert(run_of, (self.step, session));
        }
        self.goals.forget_run();
    }

    /// Restores a saved run, if there is one, with the step that showed it last.
    pub(crate) fn come_back(&mut self, run_of: usize) -> Option<(usize, Session)> {
        let (step, mut session) = self.left.remove(&run_of)?;
        session.take_up();
        Some((step, session))
    }
}

fn end_of(step: &Step, beats: &[Beat]) -> Option<SimTime> {
    let cued = beats.iter().rev().find_map(cued_time);
    cued.or_else(|| step.stage.as_ref().and_then(|stage| stage.play.or(stage.at)))
}

fn cued_time(beat: &Beat) -> Option<SimTime> {
    match beat.cue {
        Some(Control::Go(at) | Control::Play(Some(at))) => Some(at),
        _ => None,
    }
}
