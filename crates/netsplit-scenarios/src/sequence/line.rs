//! What a sequence says, once its names have been looked up.

use std::collections::BTreeSet;

use netsplit_sim::describe::notation::Names;
use netsplit_sim::describe::sequence_facts::{OwnLine, SequenceFacts};
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::time::SimDuration;

use super::code::Code;
use super::forms::{Form, Kind};
use super::offers::Offers;
use crate::document::Scenario;
use crate::registry::log_tables::{Leader, Log, Reach};

pub(super) type Nodes = BTreeSet<NodeId>;

/// A whole sequence.
#[derive(Clone)]
pub(super) struct Plan {
    pub(super) text: String,
    /// The system, without clients.
    pub(super) scenario: Scenario,
    pub(super) facts: SequenceFacts,
    /// The forms that the system has.
    pub(super) forms: Vec<&'static Form>,
    pub(super) names: Names,
    /// The number of the line that names the system. Typed logs need none.
    pub(super) system_start: Option<usize>,
    /// The number of the last line that describes the system.
    pub(super) system_end: usize,
    pub(super) lines: Vec<Line>,
    /// What is doubtful in the text, each with the number of its line, in order.
    pub(super) warnings: Vec<(usize, String)>,
    /// The script, if the system is one.
    pub(super) code: Option<Code>,
    /// The different actions of that script that the lines run.
    pub(super) calls: Vec<String>,
    /// The places in `calls` of an action and of its [remedy](crate::registry::textbooks::Textbook::remedy).
    pub(super) remedy: Option<[u16; 2]>,
    pub(super) offers: Offers,
}

impl Plan {
    /// Whether the line with this number has a `#` that begins no comment.
    pub(super) fn has_uncut_line(&self, number: usize) -> bool {
        self.lines.iter().any(|line| line.is_uncut_line(number))
    }

    pub(super) fn typed_logs(&self) -> Option<&TypedLogs> {
        if let Action::Logs(typed) = &self.lines.first()?.action { Some(typed) } else { None }
    }
}

#[derive(Clone)]
pub(super) struct Line {
    pub(super) number: usize,
    /// The number of its last caption, or else its own.
    pub(super) end: usize,
    pub(super) text: String,
    pub(super) caption: Option<String>,
    /// Whether it begins with `impossible:`.
    pub(super) is_denied: bool,
    pub(super) action: Action,
    /// If it states an answer, what a question asks in its place.
    pub(super) task: Option<Task>,
}

/// What asks for the answer that a line states. It is the same whatever that answer is.
#[derive(Clone)]
pub(super) enum Task {
    /// A question in the reader's language, for a text whose author sets no task.
    Sentence(String),
    /// A `?` line that the picture needs for any task, such as one that draws a cut.
    Line(String),
}

impl Line {
    /// Whether it asks, expects or denies something, and so is no part of the setup.
    pub(super) fn is_inquiry(&self) -> bool {
        self.is_denied || self.kind().is_some_and(Kind::is_inquiry)
    }

    pub(super) fn kind(&self) -> Option<Kind> {
        match self.action {
            Action::Form(form, _) => Some(form.kind),
            Action::Stated(kind) => Some(kind),
            Action::Logs(_) => None,
        }
    }

    /// Its arguments, if it is of this kind.
    pub(super) fn of_kind(&self, kind: Kind) -> Option<&Arguments> {
        match &self.action {
            Action::Form(form, arguments) if form.kind == kind => Some(arguments),
            _ => None,
        }
    }

    /// Whether it has this number, and a `#` that begins no comment.
    pub(super) fn is_uncut_line(&self, number: usize) -> bool {
        self.number == number && self.text.contains('#')
    }

    pub(super) fn changes_members_or_disks(&self) -> bool {
        !self.is_denied && matches!(self.kind(), Some(Kind::Order | Kind::LostDisk))
    }
}

/// Which of the other servers take part in a line. `None` stands for all.
#[derive(Clone, Default)]
pub(super) struct Audience {
    pub(super) reached: Option<Nodes>,
    pub(super) answering: Option<Nodes>,
}

impl Audience {
    pub(super) fn reaches(&self, id: NodeId) -> bool {
        self.reached.as_ref().is_none_or(|reached| reached.contains(&id))
    }

    pub(super) fn is_answered_by(&self, id: NodeId) -> bool {
        self.answering.as_ref().is_none_or(|answering| answering.contains(&id))
    }

    /// The servers that the line names.
    pub(super) fn named(&self) -> Nodes {
        self.reached.iter().chain(&self.answering).flatten().copied().collect()
    }
}

#[derive(Clone)]
pub(super) enum Action {
    Form(&'static Form, Arguments),
    Logs(TypedLogs),
    /// A line of a transcript. It has its result as soon as it is read.
    Stated(Kind),
}

/// What a line says in the [blanks](super::forms::Part) and the clauses of its form. A field that the form has no blank
/// for keeps its default.
#[derive(Clone)]
pub(super) struct Arguments {
    pub(super) server: NodeId,
    pub(super) servers: Nodes,
    pub(super) receiver: NodeId,
    pub(super) client: Option<NodeId>,
    pub(super) operation: Operation,
    pub(super) values: Vec<Written>,
    pub(super) index: u16,
    pub(super) time: SimDuration,
    /// How far a clock is ahead, in nanoseconds.
    pub(super) clock_offset: i64,
    pub(super) links: BTreeSet<Link>,
    /// The protocol's number for a timer, a kind of message, an order, a property, a field or a role. For a script's action, its place in [`Plan::calls`].
    pub(super) choice: u16,
    pub(super) is_true: bool,
    pub(super) audience: Audience,
    /// The number of an election's term or ballot.
    pub(super) epoch: Option<u64>,
    /// The function of a script that the line calls.
    pub(super) own: Option<&'static OwnLine>,
    /// That function's arguments, or what is expected of a field.
    pub(super) words: Vec<String>,
    /// The withheld message of a script that is to arrive.
    pub(super) wanted: Wanted,
}

impl Default for Arguments {
    fn default() -> Self {
        Self {
            server: NodeId::server(0),
            servers: Nodes::new(),
            receiver: NodeId::server(0),
            client: None,
            operation: Operation::read(0),
            values: Vec::new(),
            index: 0,
            time: SimDuration::ZERO,
            clock_offset: 0,
            links: BTreeSet::new(),
            choice: 0,
            is_true: true,
            audience: Audience::default(),
            epoch: None,
            own: None,
            words: Vec::new(),
            wanted: Wanted::default(),
        }
    }
}

impl Arguments {
    /// The link from its subject to its receiver.
    pub(super) fn link(&self) -> Link {
        Link::new(self.server, self.receiver)
    }
}

/// What a line says of a message. `None` fits any.
#[derive(Clone, Default)]
pub(super) struct Wanted {
    pub(super) sender: Option<NodeId>,
    pub(super) kind: Option<u16>,
    /// A word or a number that it carries.
    pub(super) word: Option<String>,
}

/// The table with which a sequence begins.
#[derive(Clone)]
pub(super) struct TypedLogs {
    /// For each row, the number of its line, and how many other numbers follow its terms there.
    pub(super) rows: Vec<[usize; 2]>,
    pub(super) logs: Vec<Log>,
    pub(super) leader: Option<Leader>,
    /// A row that its author may not have meant as a server.
    pub(super) doubtful_row: Option<usize>,
    /// The name of a heading that its author may have meant as a server.
    pub(super) doubtful_heading: Option<String>,
    pub(super) reach: Reach,
    /// The lines that lead to it.
    pub(super) lines: Vec<Line>,
}

/// The last entry that a leader sends.
#[derive(Clone, Copy)]
pub(super) enum UpTo {
    Value(Written),
    Index(u64),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Crash(CrashKind),
    Restart,
    Pause,
    Resume,
}

/// A value, with its key if the author gives one.
#[derive(Clone, Copy)]
pub(super) struct Written {
    pub(super) key: Option<u32>,
    pub(super) value: i64,
}

impl Written {
    pub(super) fn is_of(self, operation: &Operation) -> bool {
        *operation == Operation::write(self.key.unwrap_or(operation.key), self.value)
    }
}
