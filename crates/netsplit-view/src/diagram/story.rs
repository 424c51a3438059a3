//! What a diagram shows, in the order of the run and without any lengths.

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_sim::event::{Arrival, Loss};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, MessageId, NodeId, WallId};
use netsplit_sim::journey;
use netsplit_sim::run::Status;
use netsplit_words::say;

/// The content of a diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Story {
    /// The lanes, from left to right.
    pub lanes: Vec<Lane>,
    /// The messages that are drawn, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// One section for each line that was played.
    pub sections: Vec<Section>,
    /// The partitions.
    pub cuts: Vec<Cut>,
    /// How to read the boxes and the marks, if that is not evident.
    pub legend: Option<String>,
}

/// A server or a client.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node.
    pub node: NodeId,
    /// What the author calls it.
    pub name: String,
}

/// A message of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// Its id, which has its sender and its receiver.
    pub id: MessageId,
    /// What it is, and what it carries.
    pub label: String,
    /// The first of the messages that share one label with it, which may be itself.
    pub group: usize,
    /// What became of it.
    pub fate: Fate,
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It arrives in the line that sends it.
    Arrives,
    /// It arrives in a later line.
    Late,
    /// A line has withheld it, and another could still deliver it.
    Withheld,
    /// The same on a channel that loses nothing, where later messages wait behind it.
    InFlight,
    /// Its receiver was down.
    Missed,
    /// It was sent into a partition.
    Cut,
}

impl Fate {
    /// That of a message which has come this far, unless its arrival is drawn.
    pub(crate) fn short_of_arrival(ending: journey::Ending) -> Self {
        match ending {
            journey::Ending::Held(_) | journey::Ending::Lost(Loss::Cut, _) => Self::Cut,
            journey::Ending::Lost(..) => Self::Withheld,
            journey::Ending::Arrived(_, Arrival::NobodyThere | Arrival::QueueFull) => Self::Missed,
            journey::Ending::UnderWay | journey::Ending::Arrived(..) => Self::InFlight,
        }
    }

    /// Whether it does not reach its receiver, so that its arrow ends early.
    pub const fn is_lost(self) -> bool {
        !matches!(self, Self::Arrives | Self::Late)
    }
}

/// What one line has caused, or what one sentence of an explanation is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Section {
    /// The line as its author wrote it, after a tick if it is an expectation that is met.
    pub text: String,
    /// Whether its events say as much as the line.
    pub is_evident: bool,
    /// What happens on the lanes.
    pub events: Vec<Event>,
    /// Its caption, and what must be said about it.
    pub remarks: Vec<Remark>,
    /// Set if its text is a sentence of an explanation.
    pub numbered: Option<Numbered>,
}

/// The place of a sentence in an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Numbered {
    /// Its number, from one.
    pub number: usize,
    /// Whether it states what has gone wrong.
    pub is_alarm: bool,
}

/// Something that happens on one lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// When.
    pub at: Moment,
    /// Where.
    pub node: NodeId,
    /// What.
    pub change: Change,
}

/// What happens on a lane.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// These messages leave as one fan.
    Sends(Vec<usize>),
    /// This message arrives.
    Receives(usize),
    /// A part of the server's state has changed to this.
    Shows(Aspect, Vec<Cell>),
    /// The server stops or goes on, in these words.
    Becomes(Status, &'static str),
    /// The client's request begins.
    Begins,
    /// The client's request ends.
    Ends(Ending),
    /// A few words on the lane.
    Mark(Remark),
    /// The server records its state, so the cut of a snapshot passes its lane.
    Records,
    /// Something with this name begins to last, such as a lease.
    BarBegins(String),
    /// What has this name ends.
    BarEnds(String),
}

/// The part of a server's state that a box shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aspect {
    /// Its role, if that is no candidate's.
    Role,
    /// Its role as a candidate.
    Candidacy,
    /// The end of its log.
    Log,
    /// The last entry that it knows to be committed.
    Commit,
    /// Its values of the keys that have changed, or that a client reads there.
    Values,
    /// Further parts that are new, such as a hint.
    Details,
    /// The writes that it has just discarded.
    Discarded,
}

/// One frame of a box.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// Its words.
    pub label: String,
    /// The term or the ballot of a log entry, or the rank of a value's version.
    pub subscript: Option<u64>,
    /// The class of its colour in `epochs.css`.
    pub colour: Option<&'static str>,
    /// Whether it may still be undone.
    pub is_open: bool,
    /// Whether it is a log entry that writes.
    pub is_write: bool,
}

/// How a request ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It gets an answer.
    Answered,
    /// It gets an answer that is stale or inconsistent.
    Wrong,
    /// It gets none, or is refused.
    Unserved,
}

/// Words about a line, or on a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Remark {
    /// The words.
    pub text: String,
    /// How they are set.
    pub style: TextStyle,
}

/// What a text is, which decides how it is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextStyle {
    /// The label of an arrow.
    Label,
    /// A name, or the words in a box.
    Strong,
    /// A line of the sequence, or a note by the diagram.
    Note,
    /// A note on how the diagram was made, which a file has only in its text alternative.
    Aside,
    /// The author's caption.
    Caption,
    /// The logical time of an event.
    Clock,
    /// A fault, or something that has gone wrong.
    Alarm,
}

impl TextStyle {
    /// Its class in `diagram.css`.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Label => "diagram-label",
            Self::Strong => "diagram-strong",
            Self::Note | Self::Aside => "diagram-note",
            Self::Caption => "diagram-caption",
            Self::Clock => "diagram-clock",
            Self::Alarm => "diagram-alarm",
        }
    }

    pub(crate) fn of(self, text: impl Into<String>) -> Remark {
        Remark { text: text.into(), style: self }
    }
}

/// A partition.
#[derive(Clone, Debug, PartialEq)]
pub struct Cut {
    /// Its wall in the run.
    pub id: WallId,
    /// The links that it cuts.
    pub links: BTreeSet<Link>,
    /// The sections during which it stands.
    pub sections: Range<usize>,
}

impl Story {
    /// The position of a node's lane. Every node that the story mentions has one.
    pub(crate) fn lane_of(&self, node: NodeId) -> usize {
        self.lanes.iter().position(|lane| lane.node == node).unwrap_or_default()
    }

    pub(crate) fn events(&self) -> impl Iterator<Item = &Event> {
        self.sections.iter().flat_map(|section| &section.events)
    }

    /// The text alternative: each line, followed by all that is drawn for it.
    pub fn description(&self) -> String {
        let mut lines = Vec::new();
        for section in &self.sections {
            lines.extend(match section.numbered {
                Some(Numbered { number, .. }) => Some(format!("{number}. {}", section.text)),
                None => (!section.text.is_empty()).then(|| format!("{}:", section.text)),
            });
            lines.extend(section.events.iter().filter_map(|event| self.sentence(event)));
            lines.extend(section.remarks.iter().map(|remark| remark.text.clone()));
        }
        lines.join("\n")
    }

    fn sentence(&self, event: &Event) -> Option<String> {
        let name = |node| self.lanes[self.lane_of(node)].name.as_str();
        let labels = |cells: &[Cell]| Vec::from_iter(cells.iter().map(|cell| &*cell.label)).join(", ");
        let what = match &event.change {
            Change::Sends(fan) => {
                let receiver = |index: &usize| {
                    let Message { id, fate, .. } = &self.messages[*index];
                    match fate {
                        Fate::Arrives => name(id.link.to).to_owned(),
                        Fate::Late => say!("{name} (late)", name = name(id.link.to)),
                        Fate::InFlight => say!("{name} (in flight)", name = name(id.link.to)),
                        _ => say!("{name} (lost)", name = name(id.link.to)),
                    }
                };
                let receivers = Vec::from_iter(fan.iter().map(receiver)).join(", ");
                match &*self.messages[*fan.first()?].label {
                    "" => say!("sends a message to {receivers}", receivers),
                    label => say!("sends “{label}” to {receivers}", label, receivers),
                }
            }
            Change::Receives(index) => {
                let late = Some(&self.messages[*index]).filter(|message| message.fate == Fate::Late)?;
                say!("receives “{label}” from {name}", label = late.label, name = name(late.id.link.from))
            }
            Change::Shows(Aspect::Discarded, cells) => say!("discards {values}", values = labels(cells)),
            Change::Shows(_, cells) => labels(cells),
            Change::Records => say!("the cut passes here").to_owned(),
            Change::BarBegins(name) => say!("the {name} begins", name),
            Change::BarEnds(name) => say!("the {name} ends", name),
            Change::Becomes(_, words) => (*words).to_owned(),
            Change::Mark(remark) => remark.text.clone(),
            Change::Begins | Change::Ends(_) => return None,
        };
        Some(format!("{}: {what}.", name(event.node)))
    }
}
