//! Going to a place in a lesson, and putting its [`Staging`] on the page.

use std::rc::Rc;

use netsplit_scenarios::document::error::LinkError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::super::announcements::Announcer;
use super::super::{Address, Effects, Model};
use super::change::Bookmark;
use super::learning::Learning;
use super::staging::{Staging, is_same_run};
use super::work::Work;
use crate::state::msg::{Origin, Panel, Selection, Tool};
use crate::state::playback::{Drive, Playback};
use crate::state::session::{Place, Session, end_of_micro};
use crate::state::stage_contract::Side;
use crate::state::wall_lines::with_wall_lines;

impl Model {
    pub(crate) fn shows_lesson_run(&self) -> bool {
        self.lesson().is_some_and(Learning::shows_its_run)
    }

    /// The faults that the step schedules for the run that is shown. Its text and its goals count on them.
    pub(crate) fn own_faults_of_step(&self) -> Vec<Scheduled> {
        let learning = self.lesson().filter(|learning| learning.shows_its_run());
        learning.and_then(|it| it.original(it.step())).map(|it| it.scheduled()).unwrap_or_default()
    }

    /// Shows a beat and its stage. Every way to a beat ends here, and decides only whether the run is seen to play.
    pub(super) fn show_place(&mut self, place: Bookmark, origin: Origin) -> Effects {
        let Some(learning) = &mut self.lesson else { return Effects::default() };
        let place = learning.nearest(place);
        let staging = match Staging::of(learning, place, learning.work.get()) {
            Ok(staging) => staging,
            Err(error) => return self.ui.refuse(&error.to_string()),
        };
        let is_new_step = place.step != learning.step() || !learning.shows_its_run();
        let plays = learning.next() == Some(place) || (is_new_step && place.beat == 0);
        learning.turn_to(place);
        learning.note_place();
        let effects = self.set_stage(staging, plays, origin);
        if is_new_step {
            self.begin_step();
        }
        let address = match origin {
            Origin::Inside if is_new_step => Address::Push,
            Origin::Inside | Origin::Host => Address::Replace,
            Origin::Start | Origin::Address => Address::Keep,
        };
        Effects { link: true, address, ..effects }
    }

    /// Shows the current beat as it is for a student who has done nothing. Undo brings back the previous run.
    pub(super) fn begin_step_again(&mut self) -> Effects {
        let Some(learning) = &mut self.lesson else { return Effects::default() };
        learning.forget_runs_of_step();
        let place = learning.bookmark();
        match Staging::of(learning, place, &Work::default()) {
            Ok(staging) => self.set_stage(staging, place.beat == 0, Origin::Inside),
            Err(error) => self.ui.refuse(&error.to_string()),
        }
    }

    fn set_stage(&mut self, staging: Staging, plays: bool, origin: Origin) -> Effects {
        if let Err(error) = self.show_run(staging.run.record.clone()) {
            return self.ui.refuse(&error.to_string());
        }
        self.ui.selection = staging.selected.map(Selection::Node);
        self.ui.tool = Tool::Hand;
        let mut effects = match (staging.plays_from.filter(|_| plays), staging.run.at) {
            (Some(from), Some(to)) => self.play_beat(from, to, origin),
            (_, at) => self.go(at.map_or(Place::After(Step(0)), |at| Place::At(end_of_micro(at)))),
        };
        if let Some(cue) = staging.cue.clone() {
            self.follow_sequence_of_lesson();
            effects = effects.and(self.control(cue));
        }
        if let Some(learning) = &mut self.lesson {
            learning.staged = Some(staging);
        }
        Effects { link: true, address: Address::Replace, ..effects }
    }

    fn play_beat(&mut self, from: SimTime, to: SimTime, origin: Origin) -> Effects {
        let rested = self.go_at_once(from);
        // A lesson opened by URL in an embedded page does not autoplay.
        if origin != Origin::Inside && !self.options.play.unwrap_or(self.options.fills_window()) {
            return rested;
        }
        let is_first = self.lesson().is_some_and(|learning| learning.bookmark().beat == 0);
        if is_first { self.play_by(to, |playback, to, _| playback.play_to(to)) } else { self.hurry_to(to) }
    }

    /// Opens the panels of a step, and announces it.
    fn begin_step(&mut self) {
        let Some(learning) = &self.lesson else { return };
        let (number, of) = (learning.step() + 1, learning.lesson().steps.len());
        let told = say!("Step {number} of {of}: {title}.", number, of, title = &learning.shown().title);
        let named = learning.shown().stage.as_ref().and_then(|stage| Panel::named(stage.show.as_deref()?));
        self.ui.open(Panel::Lesson);
        // What the page has said about the previous step is over.
        self.ui.notices.retain(|notice| notice.offers.is_empty());
        // A step shows no panel that it does not ask for.
        if self.is_guided() {
            self.ui.drawer = None;
        }
        // A sheet has room for one panel, and the step's text comes first.
        let has_room = !self.ui.has_sheet() || !self.shown_panels().has(Panel::Lesson);
        if let Some(panel) = named.filter(|_| has_room) {
            self.ui.open(panel);
        }
        self.telling.tell_of_here(&self.sides.active, &mut self.ui, told);
    }

    /// Makes this the run of the current step. Each run of the lesson has a session, so Undo brings back what it replaces.
    pub(super) fn show_run(&mut self, record: RunRecord) -> Result<(), LinkError> {
        self.take_up(Side::First);
        self.sides.versus = None;
        let Some(learning) = &mut self.lesson else { return Ok(()) };
        let record = with_wall_lines(record);
        let run_of = learning.lesson().run_of(learning.step());
        (learning.reveals, learning.staged) = (None, None);
        if !learning.shows_its_run() {
            let session = match learning.come_back(run_of) {
                Some(session) => session,
                None => Session::alone(record.clone())?,
            };
            self.show_session(session);
        }
        if !is_same_run(self.sides.active.record(), &record) {
            self.replace_record(record)?;
        }
        self.leave_sequence_of_lesson();
        if let Some(learning) = &mut self.lesson {
            learning.shows = Some(run_of);
            learning.noted_run = Some(Rc::clone(self.sides.active.shared_record()));
        }
        Ok(())
    }

    /// Shows another session; the previous one is kept if it was the lesson's.
    fn show_session(&mut self, session: Session) {
        self.playback.speed = self.options.speed.unwrap_or(session.scenario().speed);
        let before = std::mem::replace(&mut self.sides.active, session);
        self.leave_lesson_run(before);
        self.runs += 1;
        self.telling = Announcer::default();
        self.ui.forget_run(self.sides.active.record());
        self.ui.swap_log_and_traces(&self.sides.active);
    }

    fn replace_record(&mut self, record: RunRecord) -> Result<(), LinkError> {
        self.sides.active.replace(record)?;
        self.runs += 1;
        self.ui.line = None;
        self.ui.swap_log_and_traces(&self.sides.active);
        let told = say!("The lesson has changed the run. Undo brings the previous one back.");
        self.telling.tell_of_here(&self.sides.active, &mut self.ui, told.to_owned());
        Ok(())
    }

    /// Called before showing a run that is not the current step's.
    pub(crate) fn leave_lesson_run(&mut self, before: Session) {
        if let Some(learning) = &mut self.lesson {
            learning.keep(before);
        }
    }

    pub(super) fn go_at_once(&mut self, at: SimTime) -> Effects {
        if let Err(stopped) = self.sides.active.seek(Place::At(end_of_micro(at))) {
            self.ui.tell_stopped(&stopped);
        }
        self.playback.go(Drive::Rest);
        self.revision += 1;
        Effects::rested()
    }

    /// Plays up to a moment that the user is waiting for, or jumps there under reduced motion.
    pub(super) fn hurry_to(&mut self, to: SimTime) -> Effects {
        self.play_by(to, Playback::hurry_to)
    }

    fn play_by(&mut self, to: SimTime, plays: fn(&mut Playback, SimTime, SimDuration)) -> Effects {
        let (now, to) = (self.sides.active.run().now(), end_of_micro(to));
        if self.playback.still || now >= to {
            return self.go(Place::At(to));
        }
        plays(&mut self.playback, to, to.since(now));
        Effects::moving()
    }
}
