//! What the lines of a sequence need to know of a protocol.

use crate::history::Operation;
use crate::id::{MessageId, NodeId, TimerName};
use crate::note::Note;

/// The names here are part of the language of sequences. They are never translated or changed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SequenceFacts {
    /// The timers that make a server act, by name. They are held.
    pub timers: &'static [(&'static str, TimerName)],
    /// The timers of a client, which are held too. The first makes it give up.
    pub client_timers: &'static [TimerName],
    /// The kinds of message between servers, by name. A kind may have several names.
    pub messages: &'static [(&'static str, u8)],
    /// The kinds that answer another message.
    pub answers: &'static [u8],
    /// The kinds whose loss is no news, such as heartbeats.
    pub routine: &'static [u8],
    /// The rules by which a server turns something down.
    pub objections: &'static [u16],
    /// The rules that a result names whenever they are applied, such as a read repair.
    pub noteworthy: &'static [u16],
    /// Whether a read repairs replicas only once all have replied, or it has timed out.
    pub repairs_late: bool,
    /// The refusals of orders that are limits of this implementation, and no rules of the protocol.
    pub own_limits: &'static [u16],
    /// Whose clocks can change a result by being wrong.
    pub clocks: Clocks,
    /// Set if an elected leader replicates a log.
    pub consensus: Option<ConsensusFacts>,
    /// Set if the servers run a script.
    pub script: Option<ScriptFacts>,
}

/// The nodes that act on what their clocks read. Timers only measure durations, and so do not count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clocks {
    /// Nobody does.
    #[default]
    Unread,
    /// The servers do.
    OfServers,
    /// The clients do.
    OfClients,
}

impl Clocks {
    /// The servers' clocks, if they are read.
    pub fn of_servers_if(is_read: bool) -> Self {
        if is_read { Self::OfServers } else { Self::Unread }
    }
}

/// How a leader is elected, and how it replicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsensusFacts {
    /// What the period of one leader is called.
    pub epoch: &'static str,
    /// The timer that starts an election.
    pub election: TimerName,
    /// The timer that makes a leader send what its followers lack.
    pub heartbeat: TimerName,
    /// The timer during which a server has promised to help no other leader. It is never fired early.
    pub promise: Option<TimerName>,
    /// A timer that is never held. If it runs, a server stops counting on those that are silent for two periods.
    pub contact: Option<TimerName>,
    /// The kind of message with which a candidate asks for a binding vote.
    pub vote_request: u8,
    /// The rules by which a server supports a candidate.
    pub votes: &'static [u16],
    /// The rules by which a server counts entries as committed.
    pub commits: &'static [u16],
    /// The rules by which a leader puts something off until it has committed an entry.
    pub delays: &'static [u16],
    /// If each server has ballots of its own, how many promises elect a leader.
    pub promises_needed: Option<usize>,
    /// The rule by which a new leader proposes an accepted value again. Its second argument is the entry's index.
    pub reproposal: Option<u16>,
    /// The section of the paper on elections.
    pub election_section: &'static str,
    /// The section that leaves new entries to the leader.
    pub leader_section: &'static str,
    /// Whether a server that does not lead takes writes.
    pub followers_take_writes: bool,
    /// Whether a server that does not lead takes reads.
    pub followers_take_reads: bool,
}

/// What a script declares for sequences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScriptFacts {
    /// Its own lines, in the order of its code.
    pub lines: &'static [OwnLine],
    /// The fields of a server's state.
    pub fields: &'static [&'static str],
    /// Whether no message may overtake another on its link.
    pub has_ordered_channels: bool,
}

/// A line that a script defines: an action of a server, or an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnLine {
    /// Its words, joined by underscores.
    pub name: String,
    /// The names of its parameters.
    pub parameters: Vec<String>,
    /// The comment above it.
    pub help: String,
    /// Whether it begins with `expect`.
    pub is_expectation: bool,
}

/// What a parameter of an [`OwnLine`] takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterKind {
    /// The name of a server.
    Server,
    /// A number or a word.
    Word,
    /// Any number of those, with spaces between them.
    Words,
}

impl OwnLine {
    /// What the parameter with this name takes.
    pub fn kind_of(&self, parameter: &str) -> ParameterKind {
        match parameter {
            _ if parameter == "server" || parameter.ends_with("_server") => ParameterKind::Server,
            "values" if self.is_expectation => ParameterKind::Words,
            _ => ParameterKind::Word,
        }
    }
}

/// What came of running a script's own line outside the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trial {
    /// The action is possible, or the expectation is true. These are its sentences.
    Yes(Vec<Note>),
    /// The opposite, with its reasons.
    No(Vec<Note>),
    /// The script has an error, with its line and column.
    Error(String),
}

/// A field of a server that runs a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldValue {
    /// The items of a flat list. A number or a word is one item, and `()` is none.
    Items(Vec<String>),
    /// A map, or a list that is not flat.
    Nested,
}

/// The servers of a script and the memory of its properties, at the cursor.
pub trait ScriptState {
    /// Runs one of the script's own lines on copies, with an argument for each parameter.
    fn trial(&self, line: &OwnLine, server: NodeId, arguments: &[String]) -> Trial;
    /// Why the servers' state breaks a safety property, if it does. The run reports only the first violation of each.
    fn broken_property(&self) -> Option<Note>;
    /// Whether the last handler of this server has found its line impossible.
    fn has_refused(&self, server: NodeId) -> bool;
    /// A field of a server, or of its disk if it is down.
    fn field(&self, server: NodeId, name: &str) -> FieldValue;
    /// The clients' writes in the log of a server or of its disk, if the script keeps such a log.
    fn writes(&self, server: NodeId) -> Option<Vec<Operation>>;
    /// Whether an in-flight message goes to the sender of the one whose handler has sent it.
    fn is_answer(&self, id: MessageId) -> bool;
    /// Whether an in-flight message is of a kind that servers pass on, so that most of its copies change nothing.
    fn is_relayed(&self, id: MessageId) -> bool;
    /// The vector time that an in-flight message carries, as `[1,0,0]`.
    fn vector_in(&self, id: MessageId) -> Option<String>;
    /// The numbers and words that an in-flight message carries.
    fn words_in(&self, id: MessageId) -> Vec<String>;
    /// The units of work that the functions of scripts have done on this thread.
    fn work(&self) -> u64;
}
