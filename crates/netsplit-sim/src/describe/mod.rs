//! A protocol's self-description: plain values that let a page, a terminal or a document present any protocol
//! without knowing it.

pub mod conventions;
pub mod display;
mod event_sentences;
pub mod evidence;
mod facts;
pub mod graph;
pub mod membership;
pub mod node_names;
pub mod notation;
mod paper;
mod question;
mod sentence;
pub mod sequence_facts;
mod settings;
mod shown;
pub mod state_facts;
mod text;
mod translated;

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_words::word;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use self::state_facts::{ServerFacts, SideFacts};
use crate::bounded::one_of;
use crate::copies::StoredCopy;
use crate::history::Function;
use crate::id::{MessageId, NodeId, OrderName, Topology};
use crate::note::Note;
use crate::order::{GivenOrder, OrderState};
use crate::protocol::{Message as _, Protocol};
use crate::run::Run;
use crate::time::SimTime;
use crate::transitions::Transitions;
use crate::world::World;

pub use facts::{Facts, LogKind};
pub use netsplit_words::{argument, names_what_it_gets, takes_nothing};
pub use paper::Paper;
pub use question::{Answer, Ask, Phrase, Question, Sentence, Subject, Target};
pub use sentence::Named;
pub use settings::{BadSetting, ParamValue, Settings};
pub use shown::{
    Field, LogCell, LogMark, LogPanel, MessageView, NodeView, Panel, Replicas, RingKey, RingPanel, RingPoint,
    SideView, TablePanel, TimerView, Window,
};
pub use text::FIRST_LETTERED;
pub use text::{shown_key, shown_number, shown_value, value_arg};

/// The rows of a card: (reference, text). Cards are long and rarely read, so they are returned by functions,
/// which lets the page load them on demand.
pub type Card = &'static [(&'static str, &'static str)];

/// The static description of a protocol.
#[derive(Debug)]
pub struct About {
    /// Its name in documents and links: lower case, no spaces.
    pub name: &'static str,
    /// Its display name.
    pub title: &'static str,
    /// One sentence on its purpose.
    pub summary: &'static str,
    /// Roles of servers and clients; [`NodeView::role`] is an index into this.
    pub roles: &'static [Role],
    /// Message kinds; [`Message::kind`](crate::protocol::Message::kind) is an index into this.
    pub messages: &'static [MessageKind],
    /// Rules; [`Note::rule`] is an index into this.
    pub rules: &'static [Rule],
    /// Server timers; [`TimerName`](crate::id::TimerName) is an index into this.
    pub timers: &'static [TimerKind],
    /// The operations that clients can request.
    pub functions: &'static [Function],
    /// Whether an operation may specify how many replicas must respond; see
    /// [`Operation::replicas`](crate::history::Operation::replicas).
    pub replica_choice: bool,
    /// The orders that a server accepts; [`OrderName`] is an index into this.
    pub orders: &'static [Order],
    /// The ways to tamper with an in-flight message; [`TamperName`](crate::id::TamperName) is an index into this.
    pub tampers: &'static [Tampering],
    /// Parameters, in the order a form shows them.
    pub params: &'static [Param],
    /// Names of the parameters that may differ between servers. All servers must agree on the others.
    pub rollouts: &'static [&'static str],
    /// Rules that can be broken on purpose.
    pub flaws: &'static [Flaw],
    /// The properties checked after every event; [`Violation::property`] is an index into this.
    pub properties: &'static [Property],
    /// A summary of the rules, numbered as in the paper.
    pub rule_card: fn() -> Card,
    /// The protocol's assumptions, and its guarantees as long as they hold.
    pub model_card: fn() -> Card,
    /// Where this implementation departs from the paper, and why.
    pub departures: fn() -> Card,
    /// Faults under which the properties need not hold, with the banner that says so.
    pub intolerable: &'static [(Assumption, &'static str)],
}

impl About {
    /// An empty description, used as a base so that a protocol sets only the fields that it needs.
    pub const NOTHING: Self = Self {
        name: "",
        title: "",
        summary: "",
        roles: &[],
        messages: &[],
        rules: &[],
        timers: &[],
        functions: &[],
        replica_choice: false,
        orders: &[],
        tampers: &[],
        params: &[],
        rollouts: &[],
        flaws: &[],
        properties: &[],
        rule_card: || &[],
        model_card: || &[],
        departures: || &[],
        intolerable: &[],
    };
}

/// An assumption that an intervention can break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// Durable writes persist. Broken by a crash that loses the disk.
    StableStorage,
    /// Clocks run at nearly the same speed: broken by drift beyond what the parameters allow.
    BoundedDrift,
    /// Messages arrive unaltered or not at all. Broken by tampering.
    GenuineMessages,
}

/// A colour role, which the page maps to a colour. It is never the only cue: shapes and letters repeat it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Leaders and their messages.
    Lead,
    /// Candidates for leadership and their requests.
    Contend,
    /// Agreement.
    Assent,
    /// Clients and their messages.
    Client,
    /// Neutral.
    Plain,
    /// Other information.
    Info,
}

/// The outline of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A circle.
    Circle,
    /// A hexagon.
    Hexagon,
    /// A square on its corner.
    Diamond,
    /// A square with rounded corners.
    Square,
}

/// A role of a node.
#[derive(Debug)]
pub struct Role {
    /// In lower case: `leader`.
    pub name: &'static str,
    /// One letter.
    pub letter: char,
    /// Colour role.
    pub tone: Tone,
    /// Outline.
    pub shape: Shape,
}

/// A kind of message.
#[derive(Debug)]
pub struct MessageKind {
    /// The name used in the paper: `RequestVote`.
    pub name: &'static str,
    /// A label of up to two words, for a legend: `vote?`.
    pub short: &'static str,
    /// One letter, drawn on the dot.
    pub letter: char,
    /// Colour role.
    pub tone: Tone,
}

/// A rule of the protocol, with the sentence that reports its application.
#[derive(Debug)]
pub struct Rule {
    /// Lower case with dashes, unique in the protocol: `grant-vote`.
    pub name: &'static str,
    /// The section of the paper that states the rule; empty if there is none.
    pub section: &'static str,
    /// A complete sentence with `{placeholders}` for the note's values, filled in order. The text between the
    /// braces selects the format: `{node}` a participant, `{n}` an unsigned number, `{int}` a signed number,
    /// `{key}` a key, `{value}` a value encoded by [`value_arg`], `{ns}` a duration, `{n|reply|replies}` a
    /// number with its noun. A translation that needs a different order gives the position: `{2 node}`.
    pub sentence: &'static str,
    /// The mark for this rule, if users are likely to look for its events.
    pub mark: Option<Mark>,
    /// Whether the sentence is shown on the stage or is routine.
    pub weight: Weight,
}

/// The importance of a rule's sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Happens all the time; shown only in the event list.
    Routine,
    /// Explains what is going on; shown on the stage.
    Notable,
}

/// A kind of event that users are likely to look for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A node became leader.
    Election,
    /// A value or entry became final.
    Commit,
    /// A fault was injected.
    Fault,
    /// A property was violated.
    Violation,
    /// A client's operation ended.
    Client,
}

impl Mark {
    /// Its name in documents and legends.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => word!("election"),
            Self::Commit => word!("commit"),
            Self::Fault => word!("fault"),
            Self::Violation => word!("violation"),
            Self::Client => word!("client"),
        }
    }
}

impl Serialize for Mark {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.name())
    }
}

impl<'de> Deserialize<'de> for Mark {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        const ALL: [Mark; 5] = [Mark::Election, Mark::Commit, Mark::Fault, Mark::Violation, Mark::Client];
        one_of(from, &ALL.map(|mark| (mark.name(), mark)))
    }
}

/// A kind of server timer.
#[derive(Debug)]
pub struct TimerKind {
    /// In lower case: `election timer`.
    pub name: &'static str,
    /// Whether the stage draws it as an arc.
    pub on_stage: bool,
    /// The message kinds that restart or stop the timer. If it fires, these are the messages that were missed.
    pub reset_by: &'static [u8],
}

/// An order that an operator can give a server, such as join, leave or hand over.
#[derive(Debug)]
pub struct Order {
    /// In lower case, as a menu shows it: `leave the ring`.
    pub name: &'static str,
    /// One sentence: what it does.
    pub meaning: &'static str,
}

/// A way for an attacker to alter a message in flight.
#[derive(Debug)]
pub struct Tampering {
    /// In lower case, as a menu shows it: `raise its term`.
    pub name: &'static str,
    /// One sentence: what it changes.
    pub meaning: &'static str,
}

/// A parameter of the protocol.
#[derive(Debug)]
pub struct Param {
    /// Its name in documents: the paper's, with underscores.
    pub name: &'static str,
    /// One sentence: what it does.
    pub meaning: &'static str,
    /// Type, range and default.
    pub kind: ParamKind,
}

/// Type, range and default of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParamKind {
    /// A duration in nanoseconds.
    Duration {
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
        /// The default value.
        default: u64,
    },
    /// An integer.
    Count {
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
        /// The default value.
        default: u64,
    },
    /// On or off.
    Switch {
        /// The default value.
        default: bool,
    },
    /// One of a fixed set of names. With no options, any string is allowed and the default is empty. Strings
    /// have no variant of their own, because adding one would break code that matches exhaustively.
    Choice {
        /// Name and meaning of each; the first is the default.
        options: &'static [(&'static str, &'static str)],
    },
}

/// A switch that breaks one rule on purpose.
#[derive(Debug)]
pub struct Flaw {
    /// Its name in documents.
    pub name: &'static str,
    /// One sentence: which rule, and how it is broken.
    pub meaning: &'static str,
}

/// An invariant that must hold after every event.
#[derive(Debug)]
pub struct Property {
    /// Its name in documents: `election-safety`.
    pub name: &'static str,
    /// Its display name: `Election safety`.
    pub title: &'static str,
    /// The property, stated in one sentence.
    pub meaning: &'static str,
    /// Whether the verdict on the stage names this property.
    pub headline: bool,
    /// The section of the paper that states it.
    pub section: &'static str,
}

/// A detected violation of a property. The property stays violated for the rest of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Position in [`About::properties`].
    pub property: u16,
    /// How it was violated, as a rule with values.
    pub note: Note,
}

/// A protocol's self-description.
pub trait Describe: Protocol {
    /// The static description.
    fn about() -> &'static About;
    /// The description for a run with these parameters, for protocols whose messages, roles or rules depend on them.
    fn about_of(_config: &Self::Config) -> &'static About {
        Self::about()
    }
    /// What that description means. The default goes by colours, letters and names: for example, a role with
    /// [`Tone::Lead`] leads.
    fn facts(_config: &Self::Config, about: &About) -> Facts {
        conventions::facts(about)
    }
    /// Whether it has this operation with these parameters. If not, "no" to a compare-and-set is a refusal.
    fn supports(config: &Self::Config, function: Function) -> bool {
        Self::about_of(config).functions.contains(&function)
    }
    /// How an accepted order stands after a step with these notes. It is asked from the order's own step on, for as
    /// long as the order is open.
    fn follow_order(_world: &World<Self>, _order: &GivenOrder, _notes: &[Note]) -> OrderState {
        OrderState::Done
    }
    /// The papers that the sections of its rules refer to.
    fn papers() -> &'static [Paper] {
        &[]
    }
    /// The number of attempts after which a [load](crate::extension::Users) stops, so that a log cannot exhaust the
    /// memory; `None` if the protocol's state does not grow with the number of requests.
    fn most_requests(_config: &Self::Config) -> Option<u32> {
        Some(crate::limits::LOGGED_REQUESTS)
    }
    /// Whether answered requests leave nothing behind, so that only those that time out count towards that number.
    fn compacts(_config: &Self::Config) -> bool {
        false
    }
    /// Converts validated settings into the protocol's parameters, rejecting invalid combinations.
    fn configure(settings: &Settings, topology: Topology) -> Result<Self::Config, BadSetting>;
    /// The view of a server, with the log entries in `window`. `server` is `None` while it is crashed, and
    /// then only the disk is shown.
    fn server(
        config: &Self::Config,
        id: NodeId,
        server: Option<&Self::Server>,
        disk: Images<'_, Self>,
        window: Window,
    ) -> NodeView;
    /// What the texts of that view mean.
    fn server_facts(
        _config: &Self::Config,
        id: NodeId,
        _server: Option<&Self::Server>,
        _disk: &Self::Disk,
        view: &NodeView,
    ) -> ServerFacts {
        ServerFacts::of_view(id, view)
    }
    /// The index of a server's role in [`About::roles`]. `server` is `None` while it is crashed.
    fn role(config: &Self::Config, server: Option<&Self::Server>) -> u16;
    /// The view of a client.
    fn client(config: &Self::Config, id: NodeId, client: &Self::Client) -> NodeView;
    /// The view of a message. The default shows only the name of its kind.
    fn message(message: &Self::Message) -> MessageView {
        let kind = message.kind();
        let name = Self::about().spoken().messages[usize::from(kind)].name;
        MessageView { kind, title: name.to_owned(), fields: Vec::new() }
    }
    /// Whether a message in flight is one that a Byzantine sender has made up or altered.
    fn is_lie(_world: &World<Self>, _id: MessageId) -> bool {
        false
    }
    /// What is drawn on a message besides its kind.
    fn message_label(_config: &Self::Config, _message: &Self::Message) -> display::MessageLabel {
        display::MessageLabel::Kind
    }
    /// What a diagram writes after the name of a message, if that is more than its label has room for.
    fn message_content(_config: &Self::Config, _message: &Self::Message) -> Option<String> {
        None
    }
    /// The timestamp of the write that a message carries, if timestamps decide which write wins.
    fn message_timestamp(
        _config: &Self::Config,
        _message: &Self::Message,
    ) -> Option<crate::clock::LocalTime> {
        None
    }
    /// The index of the last log entry that a message carries, if it carries any.
    fn last_entry_in(_message: &Self::Message) -> Option<u64> {
        None
    }
    /// Describes what these servers can do without the others.
    fn side(config: &Self::Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView;
    /// The same in parts, and given the servers' state.
    fn side_facts(world: &World<Self>, members: &BTreeSet<NodeId>) -> SideFacts {
        conventions::side_facts(Self::side(world.config(), world.topology(), members))
    }
    /// If a parameter is what keeps requests waiting at the moment, a sentence that names it.
    fn reached_limit(_world: &World<Self>) -> Option<String> {
        None
    }
    /// The latest configuration, if orders can change it.
    fn membership(_world: &World<Self>) -> Option<membership::Membership> {
        None
    }
    /// An order about a server as a command, if its name does not say enough: `Add n4 as a learner`.
    fn order_text(_subject: NodeId, _order: OrderName) -> Option<String> {
        None
    }
    /// See [`ChecksRun::fields_read`](crate::run::subjects::ChecksRun::fields_read).
    fn fields_read(
        _world: &World<Self>,
        _run: &dyn Run,
        _property: u16,
        _server: NodeId,
    ) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// See [`ChecksRun::transitions`](crate::run::subjects::ChecksRun::transitions).
    fn transitions(_world: &World<Self>, _properties: &[u16]) -> Option<Box<dyn Transitions>> {
        None
    }
    /// The replicas' contents by key, covering the servers that are responsible for the key and not crashed.
    /// Protocols whose replicas may diverge for a long time implement this, so that convergence can be
    /// observed.
    fn replicas(_world: &World<Self>) -> Replicas {
        Replicas::new()
    }
    /// The copies that a server has of these keys, also while it is down. A log may list those of other keys too.
    fn copies(_world: &World<Self>, _server: NodeId, _keys: &[u32]) -> Vec<StoredCopy> {
        Vec::new()
    }
    /// How the protocol asks to be displayed, if not in the usual way.
    fn presentation(_config: &Self::Config) -> Option<Rc<display::Presentation>> {
        None
    }
    /// What that presentation shows at the time `now`, which is not before the last step.
    fn annotations(_world: &World<Self>, _now: SimTime) -> display::Annotations {
        display::Annotations::default()
    }
    /// What only the protocol of service maps describes.
    fn map() -> Option<graph::MapDescription<Self>> {
        None
    }
    /// The "why not?" questions available at the cursor.
    fn questions(_world: &World<Self>, _run: &dyn Run, _about: Subject) -> Vec<Question> {
        Vec::new()
    }
    /// Answers a question at the cursor. If the question no longer applies, the answer says so.
    fn answer(_world: &World<Self>, _run: &dyn Run, _ask: Ask) -> Answer {
        Answer::default()
    }
}

/// A server's disk: as written, and as a crash would leave it.
pub struct Images<'a, P: Protocol> {
    /// The image with all issued writes.
    pub live: &'a P::Disk,
    /// The image with durable writes only.
    pub durable: &'a P::Disk,
}

impl<P: Protocol> Clone for Images<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Images<'_, P> {}
