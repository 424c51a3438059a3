//! Which parts of the run are shown, and how.

pub mod causal_filter;
pub mod diagram;
pub mod history_view;
pub(crate) mod notice;
pub(crate) mod timeline_window;

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::answers::Question;
use netsplit_view::panels::why::WhyAnswer;
use netsplit_view::text::source_link;
use netsplit_view::timeline::Window;

use self::diagram::Diagram;
use self::history_view::HistoryViewState;
use super::map_editing::MapEditing;
use super::{Explaining, Notice, Prediction};
use crate::browser::language;
use crate::state::lab::Series;
use crate::state::layout::Viewport;
use crate::state::msg::{Choices, Dialog, Frame, Msg, Panel, Popover, Selection, Tool};
use crate::state::options::Theme;
use crate::state::session::Session;

/// A script that cannot run yet; the last valid one keeps running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The source code.
    pub text: String,
    /// The error and its location.
    pub mistake: String,
}

/// A file that a link names with `src`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkedFile {
    /// It is not yet decided whether the reader is asked.
    Named {
        /// The file's URL.
        address: String,
        /// The link's whole fragment.
        fragment: String,
    },
    /// It is being fetched.
    Requested,
}

/// The UI state: which parts of the run are shown, and how.
#[derive(Clone, Debug, PartialEq)]
pub struct Ui {
    /// The current selection.
    pub selection: Option<Selection>,
    /// What to look at in the scenario that was opened.
    pub summary: Option<String>,
    /// Whether the user has come without a link, and has not opened anything since.
    pub greets: bool,
    /// Whether the visitor has paused a lab, or has used a tool or a panel in it.
    pub wants_controls: bool,
    /// The moment at which the run was opened.
    pub opened_at: SimTime,
    /// The selected tool.
    pub tool: Tool,
    /// The dialog that is open.
    pub dialog: Option<Dialog>,
    /// The layout whose table was shown last, as a link has it.
    pub last_sites: Rc<str>,
    /// The panel in the drawer; `None` if closed.
    pub drawer: Option<Panel>,
    /// The content of the side panel; `None` if closed.
    pub side: Option<Panel>,
    /// The panel in the sheet; `None` if closed.
    pub sheet: Option<Panel>,
    /// The window.
    pub viewport: Viewport,
    /// Whether the page is a presentation.
    pub is_presenting: bool,
    /// Where the panels stand. It follows the layout after each message.
    pub frame: Frame,
    /// The open popover.
    pub popover: Option<Popover>,
    /// The time range that the timeline shows; if `None`, it follows the run.
    pub zoom: Option<Window>,
    /// The fault schedule entry that is being edited.
    pub line: Option<usize>,
    /// The script being edited, while it has an error.
    pub draft: Option<Draft>,
    /// The state of editing a service map, while that mode is on.
    pub map_editing: Option<MapEditing>,
    /// The explanation that is open.
    pub explaining: Option<Explaining>,
    /// The last answer to a question.
    pub why: Option<WhyAnswer>,
    /// View state of the space-time diagram.
    pub diagram: Diagram,
    /// View state of the history.
    pub looking: HistoryViewState,
    /// View options for the contents of the drawer and the sheet.
    pub choices: Choices,
    /// Light or dark.
    pub theme: Theme,
    /// The user's prediction for this run, once made.
    pub predicted: Option<Prediction>,
    /// Notices about errors and discarded work, oldest first.
    pub notices: Vec<Notice>,
    /// The number of announcements so far, and the current text of the live region.
    pub told: (u32, String),
    /// The interrupting announcement, for a property violation.
    pub urgent: (u32, String),
    /// Whether an embedded page has not opened what its host asked for. The model's run is then a placeholder, which
    /// neither the reader nor the host gets to see.
    pub is_blank: bool,
    /// The file that an embedded page is to open.
    pub linked_file: Option<LinkedFile>,
    pub(super) next_notice: u32,
    /// Whether *Find a run* has been opened, which gives it a tab.
    pub(super) has_opened_find: bool,
    /// The latest changes by a lab's control.
    pub(super) lab_series: Option<Series>,
    /// See [`waiting`](super::waiting).
    pub(super) waiting: Vec<(Missing, Msg)>,
}

impl Default for Ui {
    fn default() -> Self {
        Self {
            selection: None,
            summary: None,
            greets: false,
            wants_controls: false,
            opened_at: SimTime::ZERO,
            tool: Tool::default(),
            dialog: None,
            last_sites: Rc::default(),
            drawer: Some(Panel::Log),
            side: Some(Panel::Inspector),
            sheet: None,
            viewport: Viewport::new(1_440.0, 900.0),
            is_presenting: false,
            frame: Frame::default(),
            popover: None,
            zoom: None,
            line: None,
            draft: None,
            map_editing: None,
            explaining: None,
            why: None,
            diagram: Diagram::default(),
            looking: HistoryViewState::default(),
            choices: Choices::default(),
            theme: Theme::default(),
            predicted: None,
            notices: Vec::new(),
            told: (0, String::new()),
            urgent: (0, String::new()),
            is_blank: false,
            linked_file: None,
            next_notice: 0,
            has_opened_find: false,
            lab_series: None,
            waiting: Vec::new(),
        }
    }
}

impl Ui {
    /// Whether drawer and side panel are one sheet.
    pub fn has_sheet(&self) -> bool {
        self.frame != Frame::Roomy
    }

    /// The panel shown in the inspector's position.
    pub fn shown_beside(&self) -> Option<Panel> {
        if self.has_sheet() { self.sheet } else { self.side }
    }

    /// Whether the drawer or the sheet is open and takes the place of the stage.
    pub fn fills_page(&self) -> bool {
        self.choices.fills && if self.has_sheet() { self.sheet.is_some() } else { self.drawer.is_some() }
    }

    /// Begins with the scenario's summary, if it has one.
    pub(super) fn introduce(&mut self, session: &Session) {
        let (text, _) = source_link::split(language::of_document(&session.scenario().summary));
        self.summary = (!text.is_empty()).then(|| text.to_owned());
    }

    /// Discards state tied to steps of the previously active run. A selected node exists in the other run
    /// too, so it stays selected.
    pub(super) fn forget_steps(&mut self) {
        let by_step = matches!(self.selection, Some(Selection::Event(_) | Selection::Operation(_)));
        self.selection = self.selection.filter(|_| !by_step);
        self.line = None;
        self.why = None;
        self.diagram.forget_run();
        self.looking = HistoryViewState::default();
    }

    /// Discards the state that belongs to the previous run, which `record` replaces.
    pub(super) fn forget_run(&mut self, record: &RunRecord) {
        self.selection = None;
        self.dialog = None;
        self.is_blank = false;
        (self.summary, self.greets) = (None, false);
        self.zoom = None;
        self.line = None;
        self.draft = None;
        self.map_editing = None;
        self.why = None;
        self.predicted = None;
        self.waiting.clear();
        self.diagram.forget_run();
        self.looking = HistoryViewState::default();
        let question = Question::opening(record);
        self.choices = Choices { height: self.choices.height, question, ..Choices::default() };
    }
}
