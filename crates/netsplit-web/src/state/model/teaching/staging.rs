//! What the stage shows at a beat. It follows from the lesson, the place and the saved work, and from nothing else.
//!
//! The beats of the step's run are read in order, up to the place:
//!
//! | what a beat has | what it does to the stage |
//! |---|---|
//! | a cue | moves the run, or changes it |
//! | a prediction that has been run | shows its run, at the moment of its answer |
//! | controls that the student has used | shows the run that they gave |
//! | a goal that is met | shows the run that met it, until a cue jumps to another moment |
//! | a goal that is open | shows the student's attempt, or else a run that counts for the goal |

use netsplit_scenarios::document::error::LinkError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::action::{self, Done};
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::beats::{Beat, beats};
use netsplit_scenarios::lesson::content::{Block, Goal, Stage};
use netsplit_scenarios::link;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::open::open;
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;

use super::change::{Bookmark, Spot};
use super::learning::Learning;
use super::work::{Proof, Work};
use crate::state::session::end_of_micro;
use crate::state::wall_lines::with_wall_lines;

/// What the stage shows at a beat.
#[derive(Clone, PartialEq)]
pub(super) struct Staging {
    pub(super) run: RunAt,
    /// Where the run starts to play, for a reader who comes from the beat before.
    pub(super) plays_from: Option<SimTime>,
    pub(super) selected: Option<NodeId>,
    /// The beat's cue, if it gives no run and no moment, and is left to the page.
    pub(super) cue: Option<Control>,
}

/// A run, and a moment of it.
#[derive(Clone, PartialEq)]
pub(super) struct RunAt {
    pub(super) record: RunRecord,
    /// `None` is before the first event.
    pub(super) at: Option<SimTime>,
}

impl Staging {
    /// The stage at this place, for a student with this work.
    pub(super) fn of(learning: &Learning, place: Bookmark, work: &Work) -> Result<Self, LinkError> {
        let lesson = learning.lesson();
        let own = lesson.record(place.step, learning.student())?;
        let run = RunAt { record: own.clone(), at: None };
        let staging = Self { run, plays_from: None, selected: None, cue: None };
        let mut reading = Reading { learning, work, own, staging, of_goal: None };
        let steps = lesson.steps.iter().enumerate().take(place.step + 1);
        for (step, content) in steps.skip(lesson.run_of(place.step)) {
            reading.begin_step(&content.stage.clone().unwrap_or_default());
            for (number, beat) in beats(content).iter().enumerate() {
                let here = Bookmark { step, beat: number };
                if here <= place {
                    reading.read_beat(here, beat, here == place)?;
                }
            }
        }
        let RunAt { record, at } = reading.of_goal.unwrap_or(reading.staging.run);
        Ok(Self { run: RunAt { record: with_wall_lines(record), at }, ..reading.staging })
    }
}

impl RunAt {
    /// Does what a control does on the page. Returns `false` for one whose result is no run or no known moment.
    pub(super) fn apply(&mut self, control: &Control) -> Result<bool, LinkError> {
        match control {
            Control::Go(at) | Control::Play(Some(at)) => self.at = Some(*at),
            // In a sequence, a control writes a line.
            _ if self.record.scenario.extension.sequence.is_some() => return Ok(false),
            Control::Do(what) => {
                let at = self.at.map_or(SimTime::ZERO, end_of_micro);
                action::perform(&mut self.record, &[Done { at, what: what.clone() }])?;
                self.at.get_or_insert_default();
            }
            Control::Set(name, value) => {
                let params = open(&self.record)?.about().params;
                let Some(param) = params.iter().find(|it| it.name.eq_ignore_ascii_case(name)) else {
                    return Ok(false);
                };
                self.record.scenario.set_param(param.name, value.clone());
                self.at = None;
            }
            Control::Flaw(name, is_on) => {
                let flaws = &mut self.record.scenario.flaws;
                flaws.remove(name);
                flaws.extend(is_on.then(|| name.clone()));
                self.at = None;
            }
            Control::Seed(seed) => (self.record.scenario.seed, self.at) = (*seed, None),
            Control::Play(None)
            | Control::Step(_)
            | Control::Rest
            | Control::Reset
            | Control::Select(_)
            | Control::Show(_) => return Ok(false),
        }
        Ok(true)
    }
}

/// The stage after the beats that have been read so far.
struct Reading<'a> {
    learning: &'a Learning,
    work: &'a Work,
    /// The run as the lesson defines it.
    own: RunRecord,
    /// It has the run that the text is about.
    staging: Staging,
    /// The student's run for a goal, which takes the place of that.
    of_goal: Option<RunAt>,
}

impl Reading<'_> {
    fn begin_step(&mut self, stage: &Stage) {
        self.staging.selected = stage.select.or(self.staging.selected);
        (self.staging.plays_from, self.staging.cue) = (None, None);
        if let Some(at) = stage.at {
            self.move_to(at);
        }
        if let Some(to) = stage.play {
            self.play_to(to);
        }
    }

    fn read_beat(&mut self, here: Bookmark, beat: &Beat, is_shown: bool) -> Result<(), LinkError> {
        if let Some(cue) = &beat.cue {
            self.follow_cue(cue)?;
        }
        let lesson = self.learning.lesson();
        let (mut has_goal, mut has_open_goal) = (false, false);
        for block in beat.blocks.clone() {
            match &lesson.steps[here.step].body[block] {
                Block::Predict(predict) if self.is_revealed(Spot { step: here.step, block }) => {
                    let record = lesson.revealing(here.step, predict, self.learning.student())?;
                    self.show_for_text(RunAt { record, at: Some(predict.at) });
                }
                Block::Goal(goal) => {
                    let proof = self.current(self.work.proofs.get(&goal.name));
                    (has_goal, has_open_goal) = (true, has_open_goal || proof.is_none());
                    match proof.and_then(saved_run) {
                        Some(run) => self.show_for_goal(run),
                        None => self.begin_goal(goal),
                    }
                }
                _ => {}
            }
        }
        match self.current(self.work.runs.get(&here.key())).and_then(saved_run) {
            Some(run) if !has_goal => self.show_for_text(run),
            Some(run) if has_open_goal && is_shown => self.show_for_goal(run),
            _ => {}
        }
        Ok(())
    }

    fn follow_cue(&mut self, cue: &Control) -> Result<(), LinkError> {
        (self.staging.plays_from, self.staging.cue) = (None, None);
        match cue {
            Control::Rest => {}
            Control::Play(Some(to)) => self.play_to(*to),
            Control::Go(at) => (self.of_goal, self.staging.run.at) = (None, Some(*at)),
            Control::Select(id) => self.staging.selected = Some(*id),
            Control::Reset => self.show_for_text(RunAt { record: self.own.clone(), ..self.staging.run }),
            _ => {
                let is_applied = self.of_goal.as_mut().unwrap_or(&mut self.staging.run).apply(cue)?;
                self.staging.cue = (!is_applied).then(|| cue.clone());
            }
        }
        Ok(())
    }

    fn move_to(&mut self, at: SimTime) {
        self.staging.run.at = Some(at);
        self.of_goal.iter_mut().for_each(|run| run.at = Some(at));
    }

    fn play_to(&mut self, to: SimTime) {
        self.staging.plays_from =
            Some(self.of_goal.as_ref().unwrap_or(&self.staging.run).at.unwrap_or_default());
        self.move_to(to);
    }

    fn show_for_text(&mut self, run: RunAt) {
        (self.staging.run, self.of_goal) = (run, None);
        (self.staging.plays_from, self.staging.cue) = (None, None);
    }

    fn show_for_goal(&mut self, run: RunAt) {
        self.of_goal = Some(run);
        (self.staging.plays_from, self.staging.cue) = (None, None);
    }

    /// Drops what earlier beats have done to the run, if the goal does not allow it.
    fn begin_goal(&mut self, goal: &Goal) {
        let may = self.learning.lesson().may(goal);
        let counts =
            |run: &RunAt| run.record == self.own || differences(&self.own, &run.record, may).is_empty();
        self.of_goal.take_if(|run| !counts(run));
        if !counts(&self.staging.run) {
            self.staging.run.record = self.own.clone();
        }
    }

    fn is_revealed(&self, spot: Spot) -> bool {
        let attempts = self.work.predictions.get(self.learning.keys.at(spot));
        attempts.is_some_and(|it| it.is_revealed && it.choice.is_some())
    }

    /// A run from another edition of the lesson may not fit today's text.
    fn current<'a>(&self, saved: Option<&'a Proof>) -> Option<&'a Proof> {
        saved.filter(|it| it.edition == self.learning.keys.edition)
    }
}

/// `None` if a learning platform had no room for the link, or has cut it off. The point stays, without its run.
fn saved_run(saved: &Proof) -> Option<RunAt> {
    let link = Some(&saved.link).filter(|link| !link.is_empty())?;
    let mut record = parse_fragment(link).and_then(|fragment| link::load(&fragment)).ok()?.record;
    if record.scenario.extension.sequence.is_none() {
        record.forget_claims();
    }
    Some(RunAt { record, at: (saved.nanos > 0).then_some(SimTime(saved.nanos)) })
}

/// A sequence is played anew for the stage, so only its text tells whether it has changed.
pub(super) fn is_same_run(one: &RunRecord, other: &RunRecord) -> bool {
    match (&one.scenario.extension.sequence, &other.scenario.extension.sequence) {
        (Some(one), Some(other)) => one.text == other.text,
        _ => one == other,
    }
}
