//! The content of a lesson as the page displays it: plain values, with no Markdown or HTML.

use netsplit_sim::bounded::{or_default, whole};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;
use serde::Deserialize;

use super::action::Done;
use super::allowed_changes::AllowedChanges;
use super::control::Control;
use super::read::{goal_name, panel, spoken_expectation};
use super::stage::Setting;
use crate::document::expectation::Expectation;
use crate::document::limits;
pub use crate::link::lesson_place::LessonPlace;

/// A lesson.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Lesson {
    /// Its name in links.
    pub name: String,
    /// A short title.
    pub title: String,
    /// One sentence on what the reader will learn.
    pub summary: String,
    /// The topic that the lesson teaches.
    pub topic: String,
    /// Difficulty, from 1 (introductory) to 3.
    #[serde(deserialize_with = "whole::<1, 3, _, _>")]
    pub level: u8,
    /// The expected duration.
    #[serde(deserialize_with = "whole::<1, 600, _, _>")]
    pub minutes: u16,
    /// Whether each student can get their own seed.
    pub personal: bool,
    /// The initial run.
    pub setting: Setting,
    /// The changes that a solution may make.
    pub may: AllowedChanges,
    /// Shown before the first step.
    pub intro: Vec<Block>,
    /// The steps; at least one.
    pub steps: Vec<Step>,
    /// Names this version on answer sheets. It changes only with what decides a mark.
    #[serde(skip)]
    pub digest: String,
    /// The digest of the students' copy of a teacher's lesson.
    #[serde(skip)]
    pub digest_for_students: Option<String>,
}

/// One step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Step {
    /// Its heading.
    pub title: String,
    /// The changes to the page on entering the step.
    pub stage: Option<Stage>,
    /// The step's content.
    pub body: Vec<Block>,
}

/// The changes to the page on entering a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Stage {
    /// If set, the step has its own run: the previous steps' run with these changes.
    pub setting: Option<Setting>,
    /// The time that the cursor moves to.
    pub at: Option<SimTime>,
    /// The time up to which the run then plays.
    pub play: Option<SimTime>,
    /// The node to select.
    pub select: Option<NodeId>,
    /// The panel to show, by its name in `panels=`.
    #[serde(default, deserialize_with = "panel")]
    pub show: Option<String>,
}

/// A block of a step's content.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Block {
    /// A paragraph.
    #[serde(rename = "p")]
    Paragraph(Vec<Span>),
    /// A heading within a step.
    #[serde(rename = "h")]
    Heading(Vec<Span>),
    /// A list.
    List {
        /// Whether it is numbered.
        ordered: bool,
        /// Its items.
        items: Vec<Vec<Block>>,
    },
    /// A block quote.
    Quote(Vec<Block>),
    /// A verbatim code block.
    Code(String),
    /// A `netsplit` fence.
    Figure(Figure),
    /// A table.
    Table {
        /// The header cells.
        head: Vec<Vec<Span>>,
        /// The cells of its rows.
        rows: Vec<Vec<Vec<Span>>>,
    },
    /// A prediction.
    Predict(Predict),
    /// A goal.
    Goal(Goal),
    /// An ungraded question.
    Question(Question),
}

/// A span of inline text.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Span {
    /// Plain text.
    Text(String),
    /// Verbatim inline code.
    Code(String),
    /// *Emphasised.*
    #[serde(rename = "em")]
    Emphasis(Vec<Span>),
    /// **Strong.**
    Strong(Vec<Span>),
    /// A control that acts on the run.
    Control(String, Control),
    /// A link to another lesson, with a 1-based step.
    Lesson(Vec<Span>, LessonPlace),
    /// A link to a run, as a fragment.
    Run(Vec<Span>, String),
    /// A link to an external page.
    Elsewhere(Vec<Span>, String),
}

/// A sequence that is shown as an article shows it. It has a run of its own, which no goal looks at.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Figure {
    /// The number of its first line in the lesson's file.
    #[serde(deserialize_with = "whole::<1, { limits::COUNT }, _, _>")]
    pub line: u64,
    /// Its lines.
    pub text: String,
}

/// A prediction: the reader picks the choice that will come true.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Predict {
    /// Its line in the lesson's file.
    #[serde(deserialize_with = "whole::<1, { limits::COUNT }, _, _>")]
    pub line: u64,
    /// The question.
    pub ask: Vec<Span>,
    /// The actions applied to the step's run when the answer is revealed.
    #[serde(rename = "do")]
    pub doing: Vec<Done>,
    /// The time at which the reveal starts.
    pub from: Option<SimTime>,
    /// The time at which the choices are checked.
    pub at: SimTime,
    /// The explanation shown with the answer.
    #[serde(default, deserialize_with = "or_default")]
    pub why: Vec<Span>,
    /// At least two; exactly one comes true.
    pub choices: Vec<Choice>,
}

/// A possible answer.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Choice {
    /// The text of the choice.
    pub say: Vec<Span>,
    /// The expectation that holds if the choice is correct.
    #[serde(deserialize_with = "spoken_expectation")]
    pub expect: Expectation,
}

/// A goal: an outcome that the reader has to bring about.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Goal {
    /// Its line in the lesson's file.
    #[serde(deserialize_with = "whole::<1, { limits::COUNT }, _, _>")]
    pub line: u64,
    /// Its name in links.
    #[serde(deserialize_with = "goal_name")]
    pub name: String,
    /// The text of the goal.
    pub say: Vec<Span>,
    /// The expectation that must hold.
    #[serde(deserialize_with = "spoken_expectation")]
    pub expect: Expectation,
    /// If set, the goal is checked once, at this time. Otherwise it is met as soon as it holds after any event.
    pub at: Option<SimTime>,
    /// Overrides the lesson's allowed changes.
    pub may: Option<AllowedChanges>,
    /// A hint, shown on request.
    #[serde(default, deserialize_with = "or_default")]
    pub hint: Vec<Span>,
    /// Shown once the goal is met.
    #[serde(default, deserialize_with = "or_default")]
    pub done: Vec<Span>,
    /// The reference solution, which is not shipped with the page.
    pub solution: Option<Solution>,
}

/// A way to meet a goal.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Solution {
    /// The run of this link. Text without a `#` lists settings of the step's service map, separated by `; `.
    Link(String),
    /// The step's run with these actions applied.
    #[serde(rename = "do")]
    Doing(Vec<Done>),
}

/// An ungraded question.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Question {
    /// The question.
    pub ask: Vec<Span>,
}

impl Lesson {
    /// All predictions, each with the index of its step.
    pub fn predictions(&self) -> impl Iterator<Item = (usize, &Predict)> {
        self.blocks().filter_map(|(step, block)| match block {
            Block::Predict(predict) => Some((step, predict)),
            _ => None,
        })
    }

    /// All goals, each with the index of its step.
    pub fn goals(&self) -> impl Iterator<Item = (usize, &Goal)> {
        self.blocks().filter_map(|(step, block)| match block {
            Block::Goal(goal) => Some((step, goal)),
            _ => None,
        })
    }

    /// All questions, each with the index of its step.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &Question)> {
        self.blocks().filter_map(|(step, block)| match block {
            Block::Question(question) => Some((step, question)),
            _ => None,
        })
    }

    /// All figures, also those of the introduction, of lists and of quotations.
    pub fn figures(&self) -> Vec<&Figure> {
        self.intro.iter().chain(self.blocks().map(|(_, block)| block)).flat_map(Block::figures).collect()
    }

    /// A goal is one point. A lesson without goals has one point, for making all its predictions, right or wrong.
    pub fn points(&self, goals_met: usize, predictions_made: usize) -> usize {
        match self.goals().count() {
            0 => usize::from(predictions_made == self.predictions().count()),
            _ => goals_met,
        }
    }

    /// What full marks are.
    pub fn most_points(&self) -> usize {
        self.goals().count().max(1)
    }

    /// The top-level blocks of all steps. Predictions, goals and questions are never nested in other blocks.
    pub fn blocks(&self) -> impl Iterator<Item = (usize, &Block)> {
        let steps = self.steps.iter().enumerate();
        steps.flat_map(|(number, step)| step.body.iter().map(move |block| (number, block)))
    }
}

impl Goal {
    /// The controls of its hint, in order.
    pub fn hint_controls(&self) -> Vec<&Control> {
        controls(&self.hint)
    }
}

fn controls(spans: &[Span]) -> Vec<&Control> {
    spans.iter().flat_map(Span::controls).collect()
}

impl Block {
    /// The controls in its prose, without those of predictions and goals.
    pub fn controls(&self) -> Vec<&Control> {
        match self {
            Self::Paragraph(spans) | Self::Heading(spans) => controls(spans),
            Self::List { items, .. } => items.iter().flatten().flat_map(Self::controls).collect(),
            Self::Quote(blocks) => blocks.iter().flat_map(Self::controls).collect(),
            Self::Table { rows, .. } => rows.iter().flatten().flat_map(|cell| controls(cell)).collect(),
            Self::Code(_) | Self::Figure(_) | Self::Predict(_) | Self::Goal(_) | Self::Question(_) => {
                Vec::new()
            }
        }
    }

    fn figures(&self) -> Vec<&Figure> {
        match self {
            Self::Figure(figure) => vec![figure],
            Self::List { items, .. } => items.iter().flatten().flat_map(Self::figures).collect(),
            Self::Quote(blocks) => blocks.iter().flat_map(Self::figures).collect(),
            _ => Vec::new(),
        }
    }
}

/// The text of these spans, without emphasis.
pub fn plain(spans: &[Span]) -> String {
    spans.iter().map(Span::plain).collect()
}

impl Span {
    fn controls(&self) -> Vec<&Control> {
        match self {
            Self::Control(_, control) => vec![control],
            Self::Emphasis(inner) | Self::Strong(inner) => controls(inner),
            _ => Vec::new(),
        }
    }

    fn plain(&self) -> String {
        match self {
            Self::Text(text) | Self::Code(text) | Self::Control(text, _) => text.clone(),
            Self::Emphasis(inner)
            | Self::Strong(inner)
            | Self::Lesson(inner, _)
            | Self::Run(inner, _)
            | Self::Elsewhere(inner, _) => plain(inner),
        }
    }
}
