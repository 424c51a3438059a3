//! All requests that the user, the clock or the address bar can make of the page.

use std::fmt;
use std::rc::Rc;

use netsplit_scenarios::document::Speed;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::{ParamValue, Target};
use netsplit_sim::id::{NodeId, Step, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_view::geometry::Point;
use netsplit_view::metrics::answers::Question;
pub use netsplit_view::panels::inspector::Selection;
use netsplit_view::panels::why::Offer;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::text::sentence::Filter;
use netsplit_view::timeline::Window;

use super::layout::Viewport;
use super::model::sequence::SequenceChange;
use super::model::teaching::change::LessonChange;
use super::model::ui::diagram::DiagramChange;
use super::model::ui::history_view::HistoryViewChange;
use super::model::{CompareWith, Effects, Model, Prediction, Solution};
use super::options::Theme;
pub use super::panel::Panel;
use super::session::{BranchId, FoundRun, ScriptEdit, Sketch};
use super::stage_contract::Side;

/// A request to the model.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Opens what a fragment names.
    Open(String, Origin),
    /// Opens a document that was pasted, chosen or fetched.
    OpenDocument {
        /// The document.
        text: String,
        /// The fragment that named it, which may give a position; empty if there was none.
        fragment: String,
    },
    /// Opens and plays a document that was made from a flowchart or a map.
    OpenImported {
        /// The document.
        document: String,
        /// What was guessed, repaired or skipped, a line each.
        remarks: String,
        /// The flowchart, if it has readings to check.
        flowchart: Option<Rc<str>>,
    },
    /// Run or pause.
    TogglePlay,
    /// Pause.
    Pause,
    /// Steps forward by one event.
    StepForward,
    /// Steps back to before the last event.
    StepBack,
    /// Seeks to the next mark.
    NextMark,
    /// Seeks to the previous mark.
    PreviousMark,
    /// Seeks to this time.
    Seek(SimTime),
    /// Seeks forward or back by this many nanoseconds from the cursor's destination.
    SeekBy(i64),
    /// Seeks to just after this step.
    SeekStep(Step),
    /// Virtual time per real time.
    Speed(Speed),
    /// Sets whether idle periods are fast-forwarded.
    SkipQuiet(bool),
    /// Applies an intervention now, in a new branch if the run is already known beyond the cursor. `sketch`
    /// is how a wall was drawn.
    Intervene {
        /// The intervention.
        what: Intervention,
        /// The geometry, for a wall.
        sketch: Option<Sketch>,
    },
    /// Crashes a server during the broadcast that it has in flight, or else during its next one.
    CrashWhileSending(NodeId),
    /// Undoes the last change made here.
    Undo,
    /// Redoes the most recently undone change.
    Redo,
    /// Edits the fault schedule of the current branch.
    Edit(ScriptEdit),
    /// Opens a fault schedule entry for editing, or closes the open one.
    Line(Option<usize>),
    /// Shows another branch, at the same time.
    ShowBranch(BranchId),
    /// Shows a run that a search has found, as a branch.
    ShowFound(Rc<FoundRun>),
    /// Renames a branch.
    RenameBranch(BranchId, String),
    /// Deletes a branch, unless it is the only one.
    DeleteBranch(BranchId),
    /// Shows a second run beside the first, on the same clock.
    Compare(CompareWith),
    /// Shows the first run alone again.
    EndComparison,
    /// Activates one of two compared runs: the panels and the timeline show it, and changes apply to it first.
    TakeUp(Side),
    /// Sets whether actions apply only to the active run instead of both.
    OnlyHere(bool),
    /// Restores the run as it was opened, from the start.
    Reset,
    /// Restarts the run with this seed.
    Seed(u64),
    /// Restarts the run with another value for a parameter.
    Param(&'static str, ParamValue),
    /// Restarts the run with other values for several parameters, which need only be valid together.
    Params(Vec<(&'static str, ParamValue)>),
    /// Reruns with another script, if it has no errors.
    Code(String),
    /// Shows the draft that a link carries in the editor, without running it.
    RestoreDraft(String),
    /// A solution has passed the checks of its exercise.
    Solved(Solution),
    /// Goes on with the work in this file.
    OpenWork(String),
    /// The browser has refused to make its storage persistent.
    MayEvict,
    /// The student works in a frame although it does not keep the work.
    StayInFrame,
    /// Restarts the run with this many servers.
    Servers(u16),
    /// Reruns up to the same moment with other regions, clients or similar settings.
    SetUp(RecordEdit),
    /// Opens a new service map in edit mode.
    NewMap,
    /// Edits the service map; made from a [`MapAction`](super::model::map_editing::MapAction).
    Map(MapCommand),
    /// Isolates the region at this index for a while, and shows the outcome.
    Outage(usize),
    /// Crashes the servers of the leader's region for a while, and shows the outcome.
    LeaderOutage,
    /// Shows when this line of the script ran.
    ChooseLine(usize),
    /// Restarts the run with a flaw switched on or off.
    Flaw(&'static str, bool),
    /// Moves a node to a point on a stage of this size.
    MoveNode(NodeId, Point, StageSize),
    /// Selects, or deselects.
    Select(Option<Selection>),
    /// Shows the trace of the request that was invoked in this step.
    ShowTrace(Step),
    /// Selects another tool.
    Tool(Tool),
    /// Opens a dialog.
    OpenDialog(Dialog),
    /// Closes the dialog.
    CloseDialog,
    /// Opens a popover, or closes the open one.
    Popover(Option<Popover>),
    /// Sets the time range that the timeline shows; with `None` it follows the run.
    Zoom(Option<Window>),
    /// Changes what the space-time diagram shows.
    Diagram(DiagramChange),
    /// Changes what the history shows.
    History(HistoryViewChange),
    /// Sets the view options for the contents of the drawer and the sheet.
    Choose(Choices),
    /// Shows a panel, or closes it if it is already shown.
    Panel(Panel),
    /// Opens the first panel that the URL names, if there is room for it.
    ShowChosen,
    /// The window's size or its pointer has changed.
    Viewport(Viewport),
    /// Starts or ends a presentation.
    Present(bool),
    /// Cancels one thing, as Esc does.
    Cancel {
        /// Whether the focus is in a field.
        is_typing: bool,
    },
    /// A presenter's remote: goes to a lesson's next beat, or to a run's next moment, election or fault.
    PageForward,
    /// The same, backwards.
    PageBack,
    /// Leaves the user's own run, and plays the scenario as it was opened.
    BackToStory,
    /// Changes the sequence that is shown.
    Sequence(SequenceChange),
    /// Opens the sequence that the run was made from.
    BackToSequence,
    /// Opens the sequence that was shown last, or else an example.
    LastSequence,
    /// Opens a lab as it was left, or starts the one that is shown again.
    OpenLab(netsplit_scenarios::gallery::labs::Lab),
    /// Changes the decisive setting of a lab.
    Lab(super::lab::Setting),
    /// Whether motion is reduced.
    Still(bool),
    /// Light, dark, or same as the system.
    Theme(Theme),
    /// Explains what has happened up to this step.
    Explain(Subject, Step),
    /// Explains the result that stands beside this client.
    ExplainResult(NodeId),
    /// Closes the explanation, and returns to where the visitor was.
    CloseExplanation,
    /// Answers a question, in its panel.
    Ask(Offer),
    /// A command for the lesson.
    Lesson(LessonChange),
    /// Seeks to or selects the target of a link in an answer.
    Follow(Target),
    /// Makes a prediction for this run.
    Predict(Prediction),
    /// Announces what just happened in the live region, in one sentence.
    Announce(String),
    /// Shows a one-sentence error notice until it is dismissed.
    Warn(String),
    /// Says that a wall was not added, since it would cut nothing.
    WallCutsNothing,
    /// Announces that a new version of the page is available.
    NewVersion,
    /// Dismisses a notice.
    Dismiss(u32),
}

/// A change to a record. It is a function so that it can be applied to both compared runs.
#[derive(Clone)]
pub struct RecordEdit(pub Rc<dyn Fn(&mut RunRecord)>);

impl Msg {
    /// The message that requests this change to the record.
    pub fn set_up(edit: impl Fn(&mut RunRecord) + 'static) -> Self {
        Self::SetUp(RecordEdit(Rc::new(edit)))
    }
}

impl PartialEq for RecordEdit {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for RecordEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RecordEdit")
    }
}

/// An action on a service map. It is a function so that the main module links none of the map's types.
#[derive(Clone)]
pub struct MapCommand(pub(crate) Rc<dyn Fn(&mut Model) -> Effects>);

impl PartialEq for MapCommand {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for MapCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("MapCommand")
    }
}

/// The parts of a system that can be set up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SystemPart {
    /// The placement of nodes in regions.
    Regions,
    /// The clients' workloads; initially those of this client, or else of the first.
    Clients(Option<NodeId>),
    /// How much work servers can do.
    Servers,
    /// Many links at once; initially the links that this wall cuts.
    Links(Option<WallId>),
}

/// Where a fragment came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The URL that the page was opened with.
    Start,
    /// The URL, changed while the page is open.
    Address,
    /// A choice or a paste inside the page.
    Inside,
    /// The host page, or the document that this page was built with.
    Host,
}

/// What a click or a stroke on the stage does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// Selects and opens menus.
    #[default]
    Hand,
    /// Draws a wall by a stroke.
    Wall,
    /// Draws a one-way wall by a stroke.
    OneWay,
    /// Crashes or restarts the clicked server.
    Crash,
    /// Pauses or resumes the clicked server.
    Pause,
    /// Slows down the clicked link.
    Slow,
    /// Makes the clicked link lose messages.
    Lose,
    /// Sends a request from the clicked client.
    Request,
}

/// A file that the user has chosen or dropped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadFile {
    /// Its name.
    pub name: String,
    /// Its text, or why it has none.
    pub text: Result<String, String>,
}

/// The dialogs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Choosing a scenario.
    Gallery,
    /// Choosing the system of an empty sequence.
    NewSequence,
    /// Choosing an example of a sequence, or a draft.
    Sequences,
    /// Choosing what to compare with.
    Compare,
    /// The link and the file.
    Share,
    /// Pasting a link or a document.
    Paste,
    /// Asking before a file is fetched.
    Fetch {
        /// The URL to fetch.
        address: String,
        /// The fragment that named it.
        fragment: String,
    },
    /// Another way to get a file whose download may have been blocked.
    Unsaved {
        /// The file's name.
        name: String,
        /// Its content, unless that is binary.
        text: Option<String>,
    },
    /// Signing and saving the answer sheet.
    AnswerSheet,
    /// Asking before the work on a lesson is forgotten.
    StartAgain,
    /// Grading a class, with the files that were just dropped.
    Grading(Rc<[ReadFile]>),
    /// How this flowchart was read.
    Import(Rc<str>),
    /// The review of a service map.
    Review,
    /// Whether this layout of sites, as a link has it, survives the loss of one.
    Sites(Rc<str>),
    /// How soon reads see writes.
    Staleness,
    /// Things to try, a glossary, and all keyboard shortcuts.
    Help,
    /// Defining a partition by ticking nodes, for this wall or a new one.
    Partition(Option<WallId>),
    /// Like `Partition`, for the wall that a fault schedule entry creates.
    WallOfLine(usize),
    /// Setting the system up.
    System(SystemPart),
}

/// The popovers under buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Popover {
    /// The menu of the header.
    More,
    /// Under the speed.
    Pace,
    /// The parts that the layout has no room for.
    Tray,
}

/// View options for the contents of the drawer and the sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choices {
    /// The first index in the log table; if `None`, the table follows the end of the log.
    pub log_from: Option<u64>,
    /// Which events are listed.
    pub filter: Filter,
    /// Maximum number of events listed.
    pub events: usize,
    /// The height of the drawer in pixels, once the user has set it.
    pub height: Option<i32>,
    /// Whether the drawer or the sheet takes the place of the stage.
    pub fills: bool,
    /// The question that the Answers panel answers.
    pub question: Question,
}

impl Default for Choices {
    fn default() -> Self {
        Self {
            log_from: None,
            filter: Filter::Notable,
            events: 80,
            height: None,
            fills: false,
            question: Question::default(),
        }
    }
}

/// Where the panels stand. The stage gets its space first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Frame {
    /// There is room to spare for a side panel and a drawer.
    #[default]
    Roomy,
    /// One sheet opens beside the stage, as on a laptop.
    Beside,
    /// One sheet opens below the stage, as on a phone.
    Stacked,
}
