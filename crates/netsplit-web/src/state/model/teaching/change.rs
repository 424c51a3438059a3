//! Commands for a lesson, and the results that it reports.

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_sim::time::SimTime;

/// A command for the lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonChange {
    /// Opens another lesson, or another step of one.
    Open(LessonPlace),
    /// Goes to the first beat of a step of this lesson.
    Step(usize),
    /// Goes to the next beat or step, if there is one.
    Next,
    /// Goes to the previous beat or step, if there is one.
    Back,
    /// Goes to another beat of this step.
    Beat(usize),
    /// Restarts this step's run as the lesson defines it.
    Again,
    /// Forgets the work on the lesson, except for first attempts at predictions.
    StartAgain,
    /// The name or id for the answer sheet.
    Sign(String),
    /// Opens the lesson for the student with this id or name. The work so far stays with the student who did it.
    Student(String),
    /// Asks who is working, because the work that is shown is another student's.
    SomeoneElse,
    /// An answer to a prediction.
    Choose(Spot, usize),
    /// Plays the run to reveal the outcome of a prediction.
    Reveal(Spot),
    /// An answer to a question.
    Answer(Spot, String),
    /// Activates an inline control in the prose.
    Do(Control),
    /// Activates the control with this index in the hint of the goal with this name.
    Hint(String, usize),
    /// Closes the lesson.
    Close,
    /// A command of the lesson editor.
    Edit(LessonEdit),
}

/// A command of the lesson editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonEdit {
    /// Opens the editor with the text of the open lesson.
    Copy,
    /// Opens the editor with this text.
    Open(String),
    /// The text has changed.
    Type(String),
    /// Shows the text as a lesson, or finds its errors.
    Preview,
    /// The caret has moved to this line, and the preview follows it.
    Follow(usize),
    /// Adds the run on the stage as a step.
    AddRun,
    /// Closes the editor, and leaves the lesson open.
    Close,
}

/// A place in a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Bookmark {
    /// Zero-based step index.
    pub step: usize,
    /// Zero-based index of a beat of that step.
    pub beat: usize,
}

impl Bookmark {
    /// What saved work calls it.
    pub(super) fn key(self) -> String {
        format!("{}.{}", self.step, self.beat)
    }
}

impl From<(usize, usize)> for Bookmark {
    fn from((step, beat): (usize, usize)) -> Self {
        Self { step, beat }
    }
}

/// The location of a prediction, goal or question: the step, and the index in the step's body.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Spot {
    /// Zero-based step index.
    pub step: usize,
    /// Zero-based block index.
    pub block: usize,
}

/// A goal that was met by a qualifying run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalMet {
    /// Counts from one, in the order in which goals were met since the page was loaded.
    pub serial: u32,
    /// The lesson's name.
    pub lesson: String,
    /// The goal's name.
    pub goal: String,
    /// The goal's description.
    pub text: String,
    /// When it was met, in simulated time.
    pub at: SimTime,
    /// Number of the lesson's goals that are met.
    pub met: u32,
    /// Total number of the lesson's goals.
    pub of: u32,
    /// The fragment that proves it.
    pub link: String,
}
