//! The page's state, and how messages change it. Independent of the browser: side effects are returned to the caller.

mod announcements;
mod arranging;
mod asking;
mod changing;
mod crash_while_sending;
mod exercise;
mod explaining;
mod finding;
mod host_action;
pub mod import;
mod judging;
mod locking;
pub mod map_editing;
mod menu;
mod moving;
mod moving_nodes;
mod opening;
pub mod param_form;
mod predicting;
mod ran_lines;
pub mod sequence;
mod setting_up;
mod sides;
mod sites;
mod storing;
mod storytelling;
pub mod teaching;
pub mod ui;
mod update;
mod waiting;

pub use self::sides::both_runs::reach;
pub use self::sides::versus::{CompareWith, Versus};
pub use self::ui::notice::{Notice, NoticeTone, Offer};
pub use exercise::{Solution, exercise_key};
pub use explaining::Explaining;
pub use menu::{MenuAction, usual_items};
pub(crate) use opening::needs_to_start;
pub use opening::{cold_start, needs_to_open};
pub use predicting::Prediction;
pub use sides::Sides;
pub use storing::lifetime::FrameStorage;
pub(crate) use storing::lifetime::eviction_note;
pub use ui::{Draft, Ui};

use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::timeline::Window;

use self::import::Import;
use self::ran_lines::RanLines;
use self::teaching::change::GoalMet;
use self::teaching::editing::LessonDraft;
use self::teaching::learning::Learning;
use self::ui::timeline_window::timeline_window;
use super::judging::LiveResults;
use super::options::Options;
use super::playback::{Drive, Playback};
use super::session::{Place, Session, end_of_micro};
use crate::browser::language;

/// Everything the page shows. A new method that needs only one field belongs to the type of that field.
pub struct Model {
    sides: Sides,
    live: LiveResults,
    /// Whether a search for a verdict is unfinished.
    is_judging: bool,
    import: Option<Import>,
    lesson: Option<Learning>,
    lesson_draft: Option<LessonDraft>,
    /// The last sequence, also once another run has taken its place.
    sequence: Option<Box<sequence::OpenSequence>>,
    /// The labs that were left with changes.
    left_labs: Vec<(Lab, Session)>,
    met: Vec<GoalMet>,
    keeping: teaching::keeping::Keeping,
    storing: storing::Storing,
    /// Oldest first.
    solutions: Vec<Solution>,
    playback: Playback,
    ui: Ui,
    options: Options,
    telling: announcements::Announcer,
    ran_lines: RanLines,
    revision: u64,
    runs: u64,
}

/// The side effects that a message requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The cursor is moving, so animation frames are needed.
    pub frames: bool,
    /// The fault schedule changed: store the link where it survives a panic.
    pub link: bool,
    /// How to update the address bar.
    pub address: Address,
    /// The theme changed.
    pub theme: bool,
}

impl Effects {
    /// Both these effects and the others.
    fn and(self, other: Self) -> Self {
        Self {
            frames: self.frames || other.frames,
            link: self.link || other.link,
            address: self.address.max(other.address),
            theme: self.theme || other.theme,
        }
    }
}

/// How to update the address bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Address {
    /// Leaves it unchanged.
    #[default]
    Keep,
    /// Replaces the URL with a link to the current run and cursor, once the page is idle.
    Replace,
    /// Pushes the current run as a new history entry, so that Back returns to the old one.
    Push,
}

impl Model {
    /// The active run: the only one, unless two are compared.
    pub fn session(&self) -> &Session {
        &self.sides.active
    }

    /// The active run, and the one that it is compared with.
    pub fn sides(&self) -> &Sides {
        &self.sides
    }

    /// How the cursor moves.
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// The UI state.
    pub fn ui(&self) -> &Ui {
        &self.ui
    }

    /// The options from the URL's query string.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Increases whenever the view of the run at the cursor changes.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Increases whenever another run is shown or the same one restarts.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The cursor's time, or its destination if it is seeking.
    pub fn bound_for(&self) -> SimTime {
        match self.playback.drive {
            Drive::Go(Place::At(time) | Place::Within(time, _)) => time.min(self.sides.active.run().until()),
            Drive::Go(Place::After(_))
            | Drive::Rest
            | Drive::Play
            | Drive::NextMark(_)
            | Drive::NextTurn(_) => self.sides.active.run().now(),
        }
    }

    /// Whether the cursor is where the run was opened, or at its start.
    pub(crate) fn is_at_opening(&self) -> bool {
        let run = self.sides.active.run();
        run.step() == Step(0) || end_of_micro(run.now()) == end_of_micro(self.ui.opened_at)
    }

    /// The title of what is open. For a lesson it is not the scenario's, which often gives away a prediction's answer.
    pub fn title(&self) -> &str {
        let lesson = self.lesson().filter(|learning| learning.shows_its_run());
        language::of_document(lesson.map_or(&self.session().scenario().title, |it| &it.lesson().title))
    }

    /// How far the cursor has come, in percent, while it is seeking to the end of the run.
    pub fn progress_to_end(&self) -> Option<u64> {
        let run = self.sides.active.run();
        let is_bound = matches!(self.playback.drive, Drive::Go(Place::At(time)) if time >= run.until());
        is_bound.then(|| run.now().0 * 100 / run.until().0.max(1))
    }

    /// The time range that the timeline shows.
    pub fn scale(&self) -> Window {
        timeline_window(&self.sides.active, self.ui.zoom)
    }

    /// Identifies the cursor position, to detect whether the revision must increase.
    fn spot(&self) -> (u64, Step, SimTime) {
        (self.runs, self.sides.active.run().step(), self.sides.active.run().now())
    }
}
