//! The user's position in a lesson, and what the stage shows of it.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::state::layout::{Guidance, Task};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::beats::{Beat, beats};
use netsplit_scenarios::lesson::content::{Block, Goal, Lesson, LessonPlace, Predict, Step};
use netsplit_scenarios::lesson::own::OwnLesson;
use netsplit_scenarios::lesson::student::Student;
use netsplit_sim::history::Moment;
use netsplit_sim::run::Run;

use super::answers::Keys;
use super::change::{Bookmark, Spot};
use super::goal_progress::Goals;
use super::returning::Awaited;
use super::staging::Staging;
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
    /// The beat that is shown.
    bookmark: Bookmark,
    /// The step whose run is shown; `None` while the page shows another run.
    pub(crate) shows: Option<usize>,
    /// What the beat has put on the stage; `None` once a link, a prediction or a hint has put a run there.
    pub(super) staged: Option<Staging>,
    /// The run that was shown when it was last looked at, to notice the student's changes.
    pub(super) noted_run: Option<Rc<RunRecord>>,
    /// What is still to be taken from the saved work.
    pub(super) awaited: Option<Awaited>,
    /// Whether the browser has work on the lesson that has not been read yet.
    pub(super) has_unread_work: bool,
    /// Set when work has come from elsewhere, until the stage has followed: the place that it has.
    pub(super) arrived: Option<Bookmark>,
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
    /// The sessions of other runs, by their first step, for their branches and their Undo.
    left: BTreeMap<usize, Session>,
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
            bookmark: Bookmark::default(),
            shows: None,
            staged: None,
            noted_run: None,
            awaited: None,
            has_unread_work: false,
            arrived: None,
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
        self.bookmark.step
    }

    /// The current step and beat.
    pub fn bookmark(&self) -> Bookmark {
        self.bookmark
    }

    /// The content of the current step.
    pub fn shown(&self) -> &Step {
        &self.lesson.steps[self.step()]
    }

    /// The beats of the current step, and the index of the one that is shown.
    pub fn beats(&self) -> (Vec<Beat>, usize) {
        (beats(self.shown()), self.bookmark.beat)
    }

    /// The blocks of the current beat.
    pub(super) fn blocks(&self) -> &[Block] {
        let (beats, shown) = self.beats();
        &self.shown().body[beats[shown].blocks.clone()]
    }

    /// The goals of the current beat that are not met.
    pub(super) fn open_goals(&self) -> Vec<&Goal> {
        let is_here = |goal: &Goal| {
            self.blocks().iter().any(|it| matches!(it, Block::Goal(it) if it.name == goal.name))
        };
        let goals = self.lesson.goals().zip(self.goals.states());
        goals
            .filter(|(_, state)| state.met.is_none())
            .map(|((_, goal), _)| goal)
            .filter(|goal| is_here(goal))
            .collect()
    }

    /// Whether the current beat waits for an answer, or is only read.
    pub(crate) fn task(&self) -> Task {
        let asks = |block: &Block| matches!(block, Block::Predict(_) | Block::Goal(_) | Block::Question(_));
        if self.blocks().iter().any(asks) { Task::Answer } else { Task::Read }
    }

    /// What the current beat uses.
    pub(crate) fn guidance(&self) -> Guidance {
        match (self.needs_stage(), self.uses_tools()) {
            (false, _) => Guidance::Text,
            (true, false) => Guidance::Stage,
            (true, true) => Guidance::Tools,
        }
    }

    /// Whether the current beat is about the run, or the reader has acted on that or opened another one.
    pub(crate) fn needs_stage(&self) -> bool {
        let (beats, shown) = self.beats();
        let intro = if (self.step(), shown) == (0, 0) { &self.lesson.intro[..] } else { &[] };
        self.has_acted || !self.shows_its_run() || beats[shown].needs_stage(self.shown(), intro)
    }

    /// Whether the step has come to a goal that is met with faults.
    fn uses_tools(&self) -> bool {
        let (beats, shown) = self.beats();
        let has_faults =
            |block: &Block| matches!(block, Block::Goal(goal) if self.lesson.may(goal).has_faults());
        self.shown().body[..beats[shown].blocks.end].iter().any(has_faults)
    }

    /// The next beat; `None` at the end of the lesson.
    pub fn next(&self) -> Option<Bookmark> {
        let Bookmark { step, beat } = self.bookmark;
        let candidates = [Bookmark { step, beat: beat + 1 }, Bookmark { step: step + 1, beat: 0 }];
        candidates.into_iter().find(|place| self.nearest(*place) == *place)
    }

    /// The previous beat; `None` at the start of the lesson.
    pub fn back(&self) -> Option<Bookmark> {
        match self.bookmark {
            Bookmark { step, beat: 0 } => {
                Some(self.nearest(Bookmark { step: step.checked_sub(1)?, beat: usize::MAX }))
            }
            Bookmark { step, beat } => Some(Bookmark { step, beat: beat - 1 }),
        }
    }

    /// The place itself if the lesson has it, or else the last step or the last beat.
    pub(super) fn nearest(&self, place: Bookmark) -> Bookmark {
        let step = place.step.min(self.lesson.steps.len() - 1);
        Bookmark { step, beat: place.beat.min(beats(&self.lesson.steps[step]).len() - 1) }
    }

    /// The beat that has this goal.
    pub(super) fn place_of_goal(&self, name: &str) -> Option<Bookmark> {
        let (step, _) = self.lesson.goal(name).ok()?;
        let content = &self.lesson.steps[step];
        let is_it = |block: &Block| matches!(block, Block::Goal(goal) if goal.name == name);
        let beat = beats(content).into_iter().position(|beat| content.body[beat.blocks].iter().any(is_it))?;
        Some(Bookmark { step, beat })
    }

    /// Shows the text of another beat.
    pub(super) fn turn_to(&mut self, place: Bookmark) {
        (self.bookmark, self.has_acted) = (self.nearest(place), false);
    }

    /// Records the step and the beat, for the next visit.
    pub(super) fn note_place(&mut self) {
        self.work.edit().place = (self.bookmark.step, self.bookmark.beat);
    }

    /// Forgets the work and the runs.
    pub(super) fn start_again(&mut self) {
        self.work.edit().start_again();
        self.show_proofs();
        (self.shows, self.left) = Default::default();
    }

    /// Forgets the runs that the student has changed in the current step.
    pub(super) fn forget_runs_of_step(&mut self) {
        for beat in 0..self.beats().0.len() {
            self.work.edit().runs.remove(&Bookmark { beat, ..self.bookmark }.key());
        }
    }

    /// The current position, in the form used in links.
    pub fn place(&self) -> LessonPlace {
        LessonPlace { name: self.lesson.name.clone(), step: Some(self.step() as u16 + 1) }
    }

    /// Whether the page shows the run of this step.
    pub fn shows_its_run(&self) -> bool {
        self.shows == Some(self.lesson.run_of(self.step()))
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
    pub(super) fn predicts_before(&self, block: usize) -> bool {
        (0..block).map(|block| Spot { step: self.step(), block }).any(|spot| {
            self.predict(spot).is_some() && self.predicted(spot).is_none_or(|said| said.right.is_none())
        })
    }

    /// The step's unmodified run.
    pub fn original(&self, step: usize) -> Option<RunRecord> {
        self.lesson.record(step, self.student()).ok()
    }

    /// For a link that does not say so: whether its run is this step's own, or qualifies for one of its goals.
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

    /// Keeps the session that was shown, in case the user returns to its run.
    pub(crate) fn keep(&mut self, mut session: Session) {
        if let Some(run_of) = self.shows.take() {
            session.put_away();
            self.left.insert(run_of, session);
        }
        (self.reveals, self.staged) = (None, None);
        self.goals.forget_run();
    }

    /// The session that was kept for a run, if there is one.
    pub(crate) fn come_back(&mut self, run_of: usize) -> Option<Session> {
        let mut session = self.left.remove(&run_of)?;
        session.take_up();
        Some(session)
    }
}
