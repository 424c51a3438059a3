//! How a lesson drives the page.
//!
//! | concept | module |
//! |---|---|
//! | opening a lesson, and inline controls in its prose | here |
//! | what the stage shows at a beat | `staging` |
//! | going to a beat, also when saved work arrives | `steps`, `returning` |
//! | its predictions | `predictions` |
//! | its goals: which are met, and the links that prove it | `goals`, [`goal_progress`] |
//! | what the stage offers for a goal, and its hint | `allowed`, `hints` |
//! | the user's position and answers | [`learning`], [`answers`] |
//! | keeping the answers for the next visit | `work`, `stored_work`, `keeping`, `versions`, [`not_kept`] |
//! | whose they are | [`students`] |
//! | taking them along as a file | [`work_file`] |
//! | showing them to the teacher in a platform | `interactions` |
//! | opening and editing a teacher's own lesson | `own_lesson`, [`editing`] |
//! | its commands and reported results | [`change`] |

mod allowed;
pub mod answers;
pub mod change;
pub mod editing;
pub mod goal_progress;
mod goals;
mod hints;
mod interactions;
pub(super) mod keeping;
pub mod learning;
pub mod not_kept;
pub(crate) mod own_lesson;
mod predictions;
mod returning;
mod staging;
mod steps;
mod stored_work;
pub mod students;
mod versions;
mod work;
pub mod work_file;

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson::action::LessonAction;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::lesson::own::{self, OwnLesson};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::lesson::{Control, LessonItem, find};
use netsplit_scenarios::link::Position;
use netsplit_scenarios::link::fragment::{Fragment, Source};
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use self::change::{Bookmark, GoalMet, LessonChange};
use self::learning::Learning;
use self::returning::Awaited;
use self::staging::{RunAt, is_same_run};
use super::{Effects, Model, Ui};
use crate::parts::{LESSON_EDITOR, WORK};
use crate::state::msg::{Msg, Origin, Panel, Selection};
use crate::state::options::Panels;
use crate::state::stage_contract::Side;
use crate::state::wall_lines::{sketch, with_wall_lines};

impl Model {
    /// The lesson that is open.
    pub fn lesson(&self) -> Option<&Learning> {
        self.lesson.as_ref()
    }

    /// The goals met since the page was loaded, oldest first.
    pub fn met(&self) -> &[GoalMet] {
        &self.met
    }

    /// Whether a prediction of the lesson's step is still open.
    pub fn predicts(&self) -> bool {
        self.lesson.as_ref().is_some_and(Learning::predicts)
    }

    /// Whether a figure at this position of the step would give away a prediction above it. Its author sees it at once.
    pub fn hides_figure(&self, block: usize) -> bool {
        self.lesson_draft.is_none() && self.lesson().is_some_and(|learning| learning.predicts_before(block))
    }

    /// The available panels. They include the lesson panel while a lesson is open and the code panel for a
    /// scripted protocol, unless the URL excludes them. In a system that is a graph, traces replace the log.
    pub fn shown_panels(&self) -> Panels {
        if self.sequence().is_some() {
            return Panels::NONE;
        }
        let wanted = |panel| self.options.panels.as_ref().is_none_or(|panels| panels.has(panel));
        // A lesson's steps and goals rely on the other panels, even in a figure.
        let needs_all = self.lesson.is_some() && self.options.panels.is_none();
        let panels = if needs_all { Panels::All } else { self.options.shown_panels() };
        let panels = panels.with(Panel::Lesson, self.lesson.is_some() && wanted(Panel::Lesson));
        let panels = if self.sides.active.run().map().is_some() {
            let has_traces = panels.has(Panel::Traces) || panels.has(Panel::Log);
            panels.with(Panel::Traces, has_traces).with(Panel::Log, false)
        } else {
            panels.with(Panel::Traces, false)
        };
        let panels = if self.ui.explaining.is_some() { panels.with(Panel::Why, true) } else { panels };
        let is_text = code::param(self.sides.active.scenario()).is_some();
        panels.with(Panel::Code, is_text && wanted(Panel::Code)).with(Panel::Find, self.has_find_tab())
    }

    /// Opens a lesson, or a run that belongs to one.
    pub(crate) fn open_lesson(
        &mut self,
        place: &LessonPlace,
        mut fragment: Fragment,
        origin: Origin,
    ) -> Effects {
        match self.own_lesson_in(place, &mut fragment) {
            Err(sentence) => self.ui.refuse(&sentence),
            // The proof of a goal leaves the lesson's text out, so that it fits into a form.
            Ok(None) if own::is_named_so(&place.name) && fragment.source != Source::Bare => {
                self.open_run(fragment, origin)
            }
            Ok(own) => self.show_lesson(place, own, fragment, origin),
        }
    }

    fn show_lesson(
        &mut self,
        place: &LessonPlace,
        own: Option<Rc<OwnLesson>>,
        fragment: Fragment,
        origin: Origin,
    ) -> Effects {
        let student = fragment.student.as_deref().and_then(Student::new);
        let is_new = match self.begin_lesson(place, own, student) {
            Ok(is_new) => is_new,
            Err(sentence) => return self.ui.refuse(&sentence),
        };
        let step = place.step.map_or(0, |step| usize::from(step) - 1);
        let beat = fragment.beat.map(|beat| usize::try_from(beat.saturating_sub(1)).unwrap_or(usize::MAX));
        if fragment.source != Source::Bare {
            return self.show_linked_run(step, beat, fragment, origin);
        }
        // The browser's Back button must be able to reach the first step.
        if place.step.is_none() && (is_new || origin == Origin::Inside) {
            return self.resume_lesson(origin);
        }
        self.show_place(Bookmark { step, beat: beat.unwrap_or(0) }, origin)
    }

    /// Shows the run of a link beside the text of its step.
    fn show_linked_run(
        &mut self,
        step: usize,
        beat: Option<usize>,
        fragment: Fragment,
        origin: Origin,
    ) -> Effects {
        let goal = fragment.goal.clone();
        let effects = self.open_run(fragment, origin);
        if let Some(learning) = &mut self.lesson {
            let of_goal = goal.and_then(|goal| learning.place_of_goal(&goal)).filter(|it| it.step == step);
            let named = beat.map(|beat| Bookmark { step, beat }).or(of_goal);
            let current = Some(learning.bookmark()).filter(|it| it.step == step);
            learning.turn_to(named.or(current).unwrap_or(Bookmark { step, beat: 0 }));
            learning.awaited = named.is_none().then_some(Awaited::Beat);
            if beat.is_some() {
                learning.note_place();
            }
            let (run_of, record) = (learning.lesson().run_of(step), self.sides.active.shared_record());
            let is_steps_run = (beat.is_some() && effects.link) || learning.is_about(run_of, record);
            learning.shows = is_steps_run.then_some(run_of);
            learning.noted_run = Some(Rc::clone(record));
        }
        self.ui.open(Panel::Lesson);
        effects
    }

    /// Starts a lesson unless it is already open. Returns whether it did, or an error for an invalid name or step.
    fn begin_lesson(
        &mut self,
        place: &LessonPlace,
        own: Option<Rc<OwnLesson>>,
        student: Option<Student>,
    ) -> Result<bool, String> {
        let lesson = match &own {
            Some(own) => own.lesson.clone(),
            None => find(&place.name).and_then(LessonItem::lesson).map_err(|error| error.to_string())?,
        };
        let steps = lesson.steps.len();
        if place.step.is_some_and(|step| usize::from(step) > steps) {
            return Err(say!("the lesson “{name}” has {steps} steps", name = &lesson.name, steps));
        }
        let same = |open: &Learning| {
            open.lesson().name == lesson.name
                && open.own.as_ref().map(|it| it.text()) == own.as_ref().map(|it| it.text())
                && open.student() == student.as_ref()
        };
        let is_new = !self.lesson.as_ref().is_some_and(same);
        if is_new {
            self.replace_lesson(Some(Learning::new(lesson, own, student)));
            self.lesson_draft = None;
        }
        self.lesson.iter_mut().for_each(|learning| learning.awaited = None);
        // The lesson says what to look at from now on.
        self.ui.notices.retain(|notice| notice.offers.is_empty());
        Ok(is_new)
    }

    /// Handles a command from the lesson panel.
    pub(crate) fn change_lesson(&mut self, change: LessonChange) -> Result<Effects, Missing> {
        if let LessonChange::Open(place) = &change {
            needs::of_lesson(&place.name)?;
        }
        if !self.admit(&change) {
            return Ok(Effects::default());
        }
        // A lesson is about the first of two runs.
        self.take_up(Side::First);
        if let Some(learning) = &mut self.lesson {
            let is_turn = matches!(change, LessonChange::Next | LessonChange::Back);
            if is_turn && learning.is_loading() {
                return Ok(Effects::default());
            }
            // A student who does more than turn pages stays here when the saved place arrives.
            learning.awaited.take_if(|awaited| !is_turn || *awaited == Awaited::Beat);
            learning.has_acted |= matches!(
                change,
                LessonChange::Do(_) | LessonChange::Hint(..) | LessonChange::Reveal(_) | LessonChange::Again
            );
        }
        Ok(match change {
            LessonChange::Open(place) => {
                let student =
                    self.lesson.as_ref().and_then(|open| open.student().map(|who| who.id().to_owned()));
                self.open_lesson(&place, Fragment { student, ..Fragment::default() }, Origin::Inside)
            }
            LessonChange::Step(step) => self.show_place(Bookmark { step, beat: 0 }, Origin::Inside),
            LessonChange::Beat(beat) => self.turn(&|it| Some(Bookmark { beat, ..it.bookmark() })),
            LessonChange::Next => self.turn(&Learning::next),
            LessonChange::Back => self.turn(&Learning::back),
            LessonChange::Again => self.begin_step_again(),
            LessonChange::Choose(spot, choice) => self.choose(spot, choice),
            LessonChange::Reveal(spot) => self.reveal(spot),
            LessonChange::Answer(spot, text) => {
                if let Some(learning) = &mut self.lesson {
                    learning.work.edit().answers.insert(learning.keys.at(spot).to_owned(), text);
                }
                self.revision += 1;
                Effects::default()
            }
            LessonChange::Sign(name) => {
                if let Some(learning) = &mut self.lesson {
                    learning.work.edit().signature = name;
                }
                Effects::default()
            }
            LessonChange::Student(id) => self.go_on_as(&id),
            LessonChange::SomeoneElse => self.ask_for_student(),
            LessonChange::StartAgain => {
                self.lesson.iter_mut().for_each(Learning::start_again);
                self.ui.dialog = None;
                self.show_place(Bookmark::default(), Origin::Inside)
            }
            LessonChange::Do(control) => self.control(control),
            LessonChange::Hint(goal, index) => {
                self.follow_hint(&goal, index).unwrap_or_else(|error| self.ui.refuse(&error.to_string()))
            }
            LessonChange::Edit(edit) => (LESSON_EDITOR.get()?.edit)(self, edit)?,
            LessonChange::Close => {
                WORK.get().iter().for_each(|part| (part.offer_file)(self));
                self.replace_lesson(None);
                self.lesson_draft = None;
                self.revision += 1;
                self.ui.show(Ui::put_lesson_away)
            }
        })
    }

    fn turn(&mut self, way: &dyn Fn(&Learning) -> Option<Bookmark>) -> Effects {
        self.lesson().and_then(way).map(|place| self.show_place(place, Origin::Inside)).unwrap_or_default()
    }

    /// Runs an inline control from the prose, as if the user had performed the action.
    fn control(&mut self, control: Control) -> Effects {
        let about = self.sides.active.run().about();
        match control {
            Control::Set(name, value) => {
                match about.params.iter().find(|param| param.name.eq_ignore_ascii_case(&name)) {
                    Some(param) => self.apply(Msg::Param(param.name, value)),
                    None => self.ui.refuse(&say!("this run has no parameter {name}", name)),
                }
            }
            Control::Flaw(name, on) => match about.flaws.iter().find(|flaw| flaw.name == name) {
                Some(flaw) => self.apply(Msg::Flaw(flaw.name, on)),
                None => self.ui.refuse(&say!("this run has no flaw {name}", name)),
            },
            Control::Seed(seed) => self.apply(Msg::Seed(seed)),
            Control::Go(at) => self.apply(Msg::Seek(at)),
            Control::Step(step) => self.apply(Msg::SeekStep(Step(step))),
            Control::Play(_) if self.sequence().is_some() => self.apply(Msg::TogglePlay),
            Control::Play(None) => self.play(),
            Control::Play(Some(to)) => self.hurry_to(to),
            Control::Rest => self.rest(),
            Control::Reset => self.begin_step_again(),
            Control::Select(id) => self.apply(Msg::Select(Some(Selection::Node(id)))),
            Control::Show(name) => {
                let panel = Panel::named(&name);
                self.ui.show(|ui| panel.into_iter().for_each(|panel| ui.open(panel)))
            }
            Control::Do(action) => self.perform(&action),
        }
    }

    fn perform(&mut self, action: &LessonAction) -> Effects {
        let wanted = action.interventions(self.sides.active.record(), self.sides.active.run());
        if wanted.is_empty() {
            return self.ui.show(|ui| ui.tell(say!("There is nothing here to apply this to.").to_owned()));
        }
        let mut effects = Effects::default();
        for what in wanted {
            let sketch = match &what {
                Intervention::SetWall(_, cuts) => sketch(cuts, self.sides.active.layout()),
                _ => None,
            };
            effects = self.apply(Msg::Intervene { what, sketch });
        }
        effects
    }

    /// The beat's run and moment, if a link must name these instead of the cursor: while the run plays there, and in
    /// a new entry of the browser's history, which has no position. A link with a fingerprint is about the cursor.
    fn destination_for(&self, fragment: &Fragment) -> Option<&RunAt> {
        let staged = &self.lesson()?.staged.as_ref()?.run;
        let is_rewound =
            self.sides.active.position() == Position::default() && staged.at > Some(SimTime::ZERO);
        let is_new_entry = (fragment.t, fragment.step) == (None, None) && !is_rewound;
        let is_arriving = is_new_entry || (self.playback.is_moving() && fragment.h.is_none());
        let is_unchanged =
            fragment.versus.is_none() && is_same_run(&staged.record, self.sides.active.record());
        (is_arriving && is_unchanged).then_some(staged)
    }

    /// Adds the lesson and the beat to a fragment for the current run.
    pub(super) fn with_lesson(&self, mut fragment: Fragment) -> Fragment {
        let Some(learning) = &self.lesson else { return fragment };
        if let Some(RunAt { record, at }) = self.destination_for(&fragment) {
            (fragment.t, fragment.step, fragment.h) = (at.map(|at| at.0 / 1_000), None, None);
            // The place alone identifies the lesson's own run.
            if learning.original(learning.step()).is_some_and(|own| with_wall_lines(own) == *record) {
                fragment = Fragment { unknown: fragment.unknown, ..Fragment::default() };
            }
        }
        let beat = learning.bookmark().beat;
        let names_beat = if fragment.source == Source::Bare { beat > 0 } else { learning.shows_its_run() };
        fragment.beat = names_beat.then_some(beat as u64 + 1);
        fragment.lesson = Some(learning.place());
        learning.own.iter().for_each(|own| own.attach_to(&mut fragment));
        fragment.student = learning.student().map(|student| student.id().to_owned());
        fragment
    }
}

impl Ui {
    fn put_lesson_away(&mut self) {
        if self.side == Some(Panel::Lesson) {
            self.side = Some(Panel::Inspector);
        }
        if self.sheet == Some(Panel::Lesson) {
            self.sheet = None;
        }
    }
}
