//! Why something has happened in a run: two to five sentences, beside a diagram of the few messages that prove them.
//!
//! | step | module |
//! |---|---|
//! | the events and the messages of the run, each with its origin | `tape` |
//! | a sentence, and what is drawn for it | `scene` |
//! | the way to a decision, with all the answers that it has counted | `proof` |
//! | messages that did not arrive, and faults | `obstacles` |
//! | who has held a written value | `copies` |
//! | the scenes of each subject | `requests`, `discards`, `anomalies`, `properties` |
//! | those of a script's property | `scripts` and `deadlines`, with `fields`, `attempts` and `timers` |
//! | the labels and the boxes, from a second replay | `states` |
//! | from scenes to the story of a [diagram](crate::diagram) | `figure`, with `lanes` |
//!
//! It knows no protocol. What the messages alone do not show, a protocol states as
//! [`Evidence`](netsplit_sim::describe::evidence::Evidence).

mod anomalies;
mod attempts;
mod case;
mod copies;
mod deadlines;
mod discards;
mod fields;
mod figure;
mod lanes;
mod obstacles;
mod proof;
mod properties;
mod requests;
mod scene;
mod scripts;
mod states;
mod subjects;
mod tape;
mod timers;

use std::cell::Cell;
use std::fmt;
use std::future::poll_fn;
use std::rc::Rc;

use netsplit_scenarios::edit::code;
use netsplit_scenarios::pausing;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::notation::{self, Names};
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Run, Stopped};
use netsplit_words::say;

use crate::diagram::Story;
use case::Case;
pub use subjects::{subject_of, usual_subject};

/// The answer to "Why?".
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// `Why c1 read A`.
    pub title: String,
    /// The sentences, in order. The last states the result.
    pub sentences: Vec<Sentence>,
    /// The diagram, which has the sentences too. That of a service map has no lanes.
    pub story: Story,
}

/// One numbered step of an explanation.
#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// Its words.
    pub text: String,
    /// When it is true.
    pub moment: Moment,
}

/// Why there is no explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unexplained {
    /// The subject has not happened.
    Nothing,
    /// The run could not be replayed.
    Stopped(Stopped),
}

impl fmt::Display for Unexplained {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => out.write_str(say!("there is nothing to explain up to this moment")),
            Self::Stopped(stopped) => stopped.fmt(out),
        }
    }
}

impl std::error::Error for Unexplained {}

impl From<Stopped> for Unexplained {
    fn from(stopped: Stopped) -> Self {
        Self::Stopped(stopped)
    }
}

/// The share of the work that is done, from zero to one.
pub type Progress = Rc<Cell<f64>>;

impl Explanation {
    /// Explains what has happened up to a step. This replays parts of the run, which can take a second.
    pub fn of(run: &dyn Run, subject: &Subject, end: Step) -> Result<Self, Unexplained> {
        pausing::finish(Self::with_pauses(run.fork(), subject.clone(), end, Progress::default()))
    }

    /// The same in small pieces, for the page.
    pub async fn with_pauses(
        run: Box<dyn Run>,
        subject: Subject,
        end: Step,
        progress: Progress,
    ) -> Result<Self, Unexplained> {
        // A script's fields and messages have numbers, and so must all that is said about them.
        let quotes_script = code::is_script(&*run) && matches!(subject, Subject::Property(_));
        let names = run.names().cloned().or_else(|| quotes_script.then(Names::default));
        let mut work = Box::pin(async move {
            let mut case = Case::open(run, end, progress).await?;
            let outline = case.outline(&subject).await?;
            case.draw(outline).await
        });
        poll_fn(|context| notation::with(names.as_ref(), || work.as_mut().poll(context))).await
    }
}
