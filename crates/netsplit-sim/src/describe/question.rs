//! Questions that a protocol answers about itself: why something has *not* happened.

use std::fmt::Display;

use crate::history::Moment;
use crate::id::{Link, MessageId, NodeId, WallId};

/// The subject of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The system as a whole.
    System,
    /// A server or client.
    Node(NodeId),
    /// An entry of a server's log, by its index.
    Entry(NodeId, u64),
    /// A client's operation, by its row of the history.
    Operation(u32),
}

/// Identifies a question to its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ask {
    /// The question's subject.
    pub subject: Subject,
    /// The protocol's number for the question.
    pub number: u8,
}

/// A question that can be asked at the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// Identifies the question.
    pub ask: Ask,
    /// The question as a complete sentence: `Why is entry 3 of n1 not committed?`
    pub label: String,
}

/// The protocol's answer as a list of sentences, most important first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// Complete sentences.
    pub sentences: Vec<Sentence>,
}

/// A sentence whose phrases can link to the things that they name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// Its phrases, in order.
    pub parts: Vec<Phrase>,
    /// The section of the paper that states the underlying rule; empty if there is none.
    pub section: &'static str,
}

/// A phrase of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// The text of the phrase.
    pub text: String,
    /// The thing that the phrase names, if it can be shown.
    pub target: Option<Target>,
}

/// The target of a phrase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A participant.
    Node(NodeId),
    /// A link.
    Link(Link),
    /// A message in flight.
    Message(MessageId),
    /// A wall.
    Wall(WallId),
    /// A point in the run.
    Moment(Moment),
}

impl Sentence {
    /// Appends the name of a participant.
    #[must_use]
    pub fn node(self, id: NodeId) -> Self {
        self.part(id, Some(Target::Node(id)))
    }

    /// Appends a phrase that links to the event at a moment.
    #[must_use]
    pub fn event(self, words: impl Display, moment: Moment) -> Self {
        self.part(words, Some(Target::Moment(moment)))
    }

    /// Appends the name of a message: `AppendEntries #31`.
    #[must_use]
    pub fn message(self, name: &str, id: MessageId) -> Self {
        self.part(format_args!("{name} #{}", id.index), Some(Target::Message(id)))
    }

    /// Appends a phrase that links to a target.
    #[must_use]
    pub fn pointing(self, words: impl Display, target: Target) -> Self {
        self.part(words, Some(target))
    }

    /// The sentence as plain text.
    pub fn text(&self) -> String {
        self.parts.iter().map(|part| part.text.as_str()).collect()
    }

    fn part(mut self, words: impl Display, target: Option<Target>) -> Self {
        self.parts.push(Phrase { text: format!("{words:#}"), target });
        self
    }
}
