//! What became of an operator's orders. A run keeps this with its state, so it outlasts the events, but it is only
//! observed and is part of no digest.

use crate::describe::{About, Facts, Weight};
use crate::event::{EventKind, StepReport};
use crate::history::Moment;
use crate::id::{NodeId, OrderName};
use crate::intervention::NoEffect;
use crate::note::Note;

/// One order of the fault schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GivenOrder {
    /// Its position in [`Run::fault_schedule`](crate::run::Run::fault_schedule).
    pub entry: usize,
    /// What was ordered.
    pub name: OrderName,
    /// The server that it is about.
    pub subject: NodeId,
    /// The server that received it.
    pub server: NodeId,
    /// How it stands.
    pub state: OrderState,
    /// When it ended; while it is open, when it was given.
    pub since: Moment,
}

/// How an order stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderState {
    /// It is open, and only its server knows of it.
    Accepted,
    /// It is open, and has left a trace by which the protocol finds it again, such as a log entry.
    Underway {
        /// Where that is: the index of an entry, a server or a key.
        index: u64,
        /// What tells it from a later one in that place: a term, or a number of changes.
        version: u64,
    },
    /// It has been carried out.
    Done,
    /// It reached no server, or there was nothing to do.
    NoEffect(NoEffect),
    /// The server refused it, for this reason.
    Refused(Note),
    /// It will not be completed. The note is the server's reason; without one, something interrupted it.
    GivenUp(Option<Note>),
    /// A later change took its place.
    Overwritten,
}

impl OrderState {
    /// Whether it may still be carried out.
    pub fn is_open(self) -> bool {
        matches!(self, Self::Accepted | Self::Underway { .. })
    }

    /// Why it was not carried out, without a full stop, if anybody has said so.
    pub fn reason(self, about: &About) -> Option<String> {
        match self {
            Self::NoEffect(why) => Some(why.to_string()),
            Self::Refused(note) | Self::GivenUp(Some(note)) => {
                Some(about.sentence(&note).trim_end_matches('.').to_owned())
            }
            _ => None,
        }
    }

    /// The state after the step in which the order was given.
    pub(crate) fn first(about: &About, facts: &Facts, report: &StepReport) -> Self {
        let rule = |note: &Note| &about.rules[usize::from(note.rule)];
        if let Some(EventKind::Intervene { refused: Some(why), .. }) = report.event.map(|event| event.kind) {
            Self::NoEffect(why)
        } else if let Some(note) = report.notes.iter().find(|note| facts.is_refusal(note.rule)) {
            Self::Refused(*note)
        } else if report.sent.is_empty() && report.notes.iter().all(|it| rule(it).weight == Weight::Routine) {
            Self::NoEffect(NoEffect::NothingToChange)
        } else {
            Self::Accepted
        }
    }
}
