//! What the page shows, and how a message changes it. Knows no browser: what has to be done outside
//! is returned.

mod announcements;
mod asking;
mod both_runs;
pub mod causal_filter;
mod changing;
pub mod diagram;
pub mod history_view;
pub mod import;
mod judging;
mod locking;
mod moving;
mod notice;
mod opening;
mod predicting;
mod ran_lines;
mod setting_up;
pub mod teaching;
mod timeline_window;
mod update;
mod versus;
mod waiting;

pub use both_runs::reach;
pub use notice::{Notice, NoticeTone, Offer};
pub use opening::{cold_start, needs_to_open};
pub use predicting::Prediction;
pub use versus::{Versus, With};

use netsplit_parts::Missing;
use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::timeline::Window;
use netsplit_view::why::Told;

use self::diagram::Diagram;
use self::history_view::Looking;
use self::import::Import;
use self::ran_lines::RanLines;
use self::teaching::change::GoalMet;
use self::teaching::learning::Learning;
use self::timeline_window::timeline_window;
use crate::judging::Live;
use crate::msg::{Choices, Dialog, Msg, Panel, Popover, Selection, Tool};
use crate::options::{Options, Theme};
use crate::playback::{Drive, Playback};
use crate::session::{Act, Place, Session};

/// Everything the page shows.
pub struct Model {
    /// The run in hand; see [`versus`].
    session: Session,
    versus: Option<Versus>,
    live: Live,
    import: Option<Import>,
    lesson: Option<Learning>,
    met: Vec<GoalMet>,
    playback: Playback,
    ui: Ui,
    options: Options,
    telling: announcements::Telling,
    ran_lines: RanLines,
    revision: u64,
    runs: u64,
    /// What a person does now.
    act: Act,
}

/// A text that cannot run yet; the last one that could keeps running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The text.
    pub text: String,
    /// What is wrong with it, and where.
    pub mistake: String,
}

/// What is shown of the run, and how.
#[derive(Clone, Debug, PartialEq)]
pub struct Ui {
    /// What is selected.
    pub selection: Option<Selection>,
    /// The moment at which the run was opened.
    pub opened_at: SimTime,
    /// The tool in hand.
    pub tool: Tool,
    /// The dialog that is open.
    pub dialog: Option<Dialog>,
    /// What the drawer shows; closed if nothing.
    pub drawer: Option<Panel>,
    /// What the side panel shows; closed if nothing.
    pub side: Option<Panel>,
    /// What the sheet shows; closed if nothing.
    pub sheet: Option<Panel>,
    /// Whether drawer and side panel are one sheet.
    pub compact: bool,
    /// The small surface that is open.
    pub popover: Option<Popover>,
    /// The stretch of time that the timeline shows; without one it follows the run.
    pub zoom: Option<Window>,
    /// The line of the fault script that is open to be changed.
    pub line: Option<usize>,
    /// What is being written, while something is wrong with it.
    pub draft: Option<Draft>,
    /// The last answer to a question.
    pub why: Option<Told>,
    /// What the space-time diagram shows.
    pub diagram: Diagram,
    /// What the history shows.
    pub looking: Looking,
    /// What drawer and sheet show of their content.
    pub choices: Choices,
    /// Light or dark.
    pub theme: Theme,
    /// What whoever looks expects of this run, once they said so.
    pub predicted: Option<Prediction>,
    /// What went wrong or was discarded, the oldest first.
    pub notices: Vec<Notice>,
    /// What the live region tells, and how often it has told something.
    pub told: (u32, String),
    /// What interrupts: a property was broken.
    pub urgent: (u32, String),
    next_notice: u32,
    /// See [`waiting`].
    waiting: Vec<(Missing, Msg)>,
}

impl Default for Ui {
    fn default() -> Self {
        Self {
            selection: None,
            opened_at: SimTime::ZERO,
            tool: Tool::default(),
            dialog: None,
            drawer: Some(Panel::Log),
            side: Some(Panel::Inspector),
            sheet: None,
            compact: false,
            popover: None,
            zoom: None,
            line: None,
            draft: None,
            why: None,
            diagram: Diagram::default(),
            looking: Looking::default(),
            choices: Choices::default(),
            theme: Theme::default(),
            predicted: None,
            notices: Vec::new(),
            told: (0, String::new()),
            urgent: (0, String::new()),
            next_notice: 0,
            waiting: Vec::new(),
        }
    }
}

impl Ui {
    /// What is shown where the inspector would be.
    pub fn shown_beside(&self) -> Option<Panel> {
        if self.compact { self.sheet } else { self.side }
    }

    /// Forgets what was found at steps of the run that was in hand; who was selected is in the other, too.
    fn forget_steps(&mut self) {
        let by_step = matches!(self.selection, Some(Selection::Event(_) | Selection::Operation(_)));
        self.selection = self.selection.filter(|_| !by_step);
        self.line = None;
        self.why = None;
        self.diagram.forget_run();
        self.looking = Looking::default();
    }

    /// Forgets what belonged to the run that was shown.
    fn forget_run(&mut self) {
        self.selection = None;
        self.dialog = None;
        self.zoom = None;
        self.line = None;
        self.draft = None;
        self.why = None;
        self.predicted = None;
        self.waiting.clear();
        self.diagram.forget_run();
        self.looking = Looking::default();
        self.choices = Choices { height: self.choices.height, ..Choices::default() };
    }
}

/// What a message asks of the world outside.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The cursor goes somewhere: frames are wanted.
    pub frames: bool,
    /// The script is another: keep the link where a panic cannot reach it.
    pub link: bool,
    /// What the address bar should show.
    pub address: Address,
    /// The theme is another.
    pub theme: bool,
}

/// What the address bar should show.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Address {
    /// What it shows.
    #[default]
    Keep,
    /// The run and the cursor as they are, when there is time.
    Replace,
    /// The run as it is, as a new entry, so that Back returns to the old one.
    Push,
}

impl Model {
    /// The run in hand: the only one, unless two are compared.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// How the cursor moves.
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// What is shown of the run, and how.
    pub fn ui(&self) -> &Ui {
        &self.ui
    }

    /// What the query of the address asked for.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// Grows whenever the run at the cursor shows something else.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Grows whenever another run is shown, or the same one begins again.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Where the cursor stands, or will stand once it has arrived.
    pub fn bound_for(&self) -> SimTime {
        match self.playback.drive {
            Drive::Go(Place::At(time) | Place::Within(time, _)) => time.min(self.session.run().until()),
            Drive::Go(Place::After(_)) | Drive::Rest | Drive::Play | Drive::NextMark(_) => {
                self.session.run().now()
            }
        }
    }

    /// The stretch of time that the timeline shows.
    pub fn scale(&self) -> Window {
        timeline_window(&self.session, self.ui.zoom)
    }

    /// What tells one cursor from another, to see whether the revision has to grow.
    fn spot(&self) -> (u64, Step, SimTime) {
        (self.runs, self.session.run().step(), self.session.run().now())
    }
}
