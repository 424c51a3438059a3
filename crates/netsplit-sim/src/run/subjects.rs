//! The more special questions about a run, by subject. [`Run`](super::Run) has one accessor for each trait.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::copies::{Replacement, StoredCopy};
use crate::describe::NodeView;
use crate::describe::display::{Annotations, MessageLabel, Plot, Presentation};
use crate::describe::membership::Membership;
use crate::describe::sequence_facts::ScriptState;
use crate::describe::state_facts::{ServerFacts, SideFacts};
use crate::encode::Digest;
use crate::id::{Link, MessageId, NodeId, OrderName};
use crate::intervention::Intervention;
use crate::order::GivenOrder;
use crate::time::SimTime;
use crate::transitions::Transitions;

/// What an operator has ordered, and can order.
pub trait OperatorRun {
    /// The orders up to the cursor, each as it stands there.
    fn orders(&self) -> &[GivenOrder];
    /// The latest configuration, if orders can change it.
    fn membership(&self) -> Option<Membership>;
    /// An order about a server as a command, if its name does not say enough.
    fn order_text(&self, subject: NodeId, order: OrderName) -> Option<String>;
}

/// How a protocol asks to be displayed.
pub trait DisplayRun {
    /// Its presentation, if it is not the usual one.
    fn presentation(&self) -> Option<Rc<Presentation>>;
    /// What that presentation shows at the cursor.
    fn annotations(&self) -> Annotations;
    /// The lines of that presentation's figure, if it is a plot or shows clocks.
    fn plot(&self) -> Plot;
    /// What is drawn on an in-flight message besides its kind.
    fn message_label(&self, id: MessageId) -> MessageLabel;
    /// What a diagram writes after the name of an in-flight message, if that is more than its label has room for.
    fn message_content(&self, id: MessageId) -> Option<String>;
    /// The timestamp of the write that an in-flight message carries, if timestamps decide which write wins.
    fn message_timestamp(&self, id: MessageId) -> Option<crate::clock::LocalTime>;
}

/// What the state at the cursor means, where its views have only texts.
pub trait StateFactsRun {
    /// What the texts of this view of a server mean.
    fn server(&self, server: NodeId, view: &NodeView) -> ServerFacts;
    /// What these servers can do among themselves.
    fn side(&self, members: &BTreeSet<NodeId>) -> SideFacts;
    /// See [`Describe::copies`](crate::describe::Describe::copies).
    fn copies(&self, server: NodeId, keys: &[u32]) -> Vec<StoredCopy>;
    /// The writes that have taken the place of others, up to the cursor. They end where the history begins to evict.
    fn replacements(&self) -> &[Replacement];
    /// The index of the last log entry that an in-flight message carries, if it carries any.
    fn last_entry_in(&self, id: MessageId) -> Option<u64>;
    /// Whether an in-flight message is one that a Byzantine sender has made up or altered.
    fn is_lie(&self, id: MessageId) -> bool;
    /// The digest of all that an in-flight message carries, to compare it with another.
    fn content(&self, id: MessageId) -> Option<Digest>;
    /// See [`Describe::reached_limit`](crate::describe::Describe::reached_limit).
    fn reached_limit(&self) -> Option<String>;
}

/// How a run's properties are checked.
pub trait ChecksRun {
    /// The names and values of the fields of a server that this property reads; empty if the protocol does not say.
    fn fields_read(&self, property: u16, server: NodeId) -> Vec<(&'static str, String)>;
    /// What a sequence can ask of its script, if it has one.
    fn script(&self) -> Option<Box<dyn ScriptState + '_>>;
    /// The protocol as a transition system that checks these properties, if it can be one.
    fn transitions(&self, properties: &[u16]) -> Option<Box<dyn Transitions>>;
}

/// The state of the simulator itself, whatever the protocol.
pub trait SimulatorRun {
    /// Whether any event is queued, even for after the end of the run.
    fn has_queued_events(&self) -> bool;
    /// Whether a message has been sent on this link, up to the cursor.
    fn has_carried(&self, link: Link) -> bool;
    /// Whether all workloads make up the values that they write.
    fn generates_values(&self) -> bool;
    /// For each [user](NodeId::is_user) up to the cursor, the client that it belongs to.
    fn clients_of_users(&self) -> Vec<NodeId>;
    /// The time until which paced workloads pause. It may be in the past.
    fn workloads_resume_at(&self) -> SimTime;
    /// The server that a client's next request goes to, if it reconnects and is cut off from its home.
    fn reconnects_to(&self, client: NodeId) -> Option<NodeId>;
    /// Whether an intervention gives a disk or some links only values that they have without any fault.
    fn sets_original_values(&self, what: &Intervention) -> bool;
    /// Whether the oldest marks are gone. Unlike [`Run::memory`](super::Run::memory), this is cheap.
    fn has_evicted_marks(&self) -> bool;
    /// Drops every second keyframe, whatever the limits.
    fn thin_keyframes(&mut self);
    /// Adds a period in which the held timers of a sequence run. It must begin at the cursor. The run then goes on as
    /// if its scenario had always had that period, but it must not go back.
    fn add_wait(&mut self, wait: [SimTime; 2]);
}
