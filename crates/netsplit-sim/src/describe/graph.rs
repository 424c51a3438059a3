//! A system that is a graph of named groups of nodes, what flows through it, and the traces of its requests.

use std::ops::RangeInclusive;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::history::{Moment, Operation};
use crate::id::{MessageId, NodeId};
use crate::protocol::Protocol;
use crate::run::Run;
use crate::time::{SimDuration, SimTime};
use crate::world::World;

/// A run of a service map, at its cursor.
pub trait MapRun {
    /// The system's structure.
    fn graph(&self) -> Rc<Graph>;
    /// What goes on in that graph.
    fn activity(&self) -> Activity;
    /// What each server has done so far.
    fn usage(&self) -> Vec<Usage>;
    /// A server's load in each of the last whole seconds, at most 60 and oldest first.
    fn series(&self, server: NodeId) -> Vec<Sample>;
    /// The traces of the requests with these numbers, as far as their events are retained. It reads all those events.
    fn traces(&self, requests: RangeInclusive<u32>) -> Vec<RequestTrace>;
    /// The number of the request that an in-flight message belongs to.
    fn request_of(&self, id: MessageId) -> Option<u32>;
}

/// The functions behind a [`MapRun`]. Their time is never before the last step.
pub struct MapDescription<P: Protocol> {
    /// Computes [`MapRun::graph`].
    pub graph: fn(&P::Config) -> Rc<Graph>,
    /// Computes [`MapRun::activity`].
    pub activity: fn(&World<P>, SimTime) -> Activity,
    /// Computes [`MapRun::usage`].
    pub usage: fn(&World<P>, SimTime) -> Vec<Usage>,
    /// Computes [`MapRun::series`].
    pub series: fn(&World<P>, SimTime, NodeId) -> Vec<Sample>,
    /// Computes [`MapRun::traces`].
    pub traces: fn(&dyn Run, &RangeInclusive<u32>) -> Vec<RequestTrace>,
    /// Computes [`MapRun::request_of`].
    pub request_of: fn(&P::Message) -> Option<u32>,
}

/// The structure of a system whose nodes have names and talk along edges. It is constant during a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Graph {
    /// Every node is in exactly one group.
    pub groups: Vec<Group>,
    /// The edges. They may form cycles.
    pub edges: Vec<Edge>,
    /// What each [order](crate::id::OrderName) changes: `api: workers 32`.
    pub changes: Vec<String>,
    /// The kinds of request that are measured apart; at most 256.
    pub routes: Vec<Route>,
    /// The positions of groups that do not survive the loss of one member, each with the reason as a sentence.
    pub weaknesses: Vec<(usize, String)>,
}

/// The requests that are meant for one group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// The position of that group.
    pub group: usize,
    /// By client, the weight of this route among its writes, and among its reads.
    pub weights: Vec<[u64; 2]>,
}

impl Graph {
    /// The position of the group with this name, in any case.
    pub fn position(&self, name: &str) -> Option<usize> {
        let alike = || self.groups.iter().position(|group| group.name.to_lowercase() == name.to_lowercase());
        self.groups.iter().position(|group| group.name == name).or_else(alike)
    }

    /// The number and the name of each route.
    pub fn named_routes(&self) -> impl Iterator<Item = (u8, &str)> {
        (0..=u8::MAX).zip(self.routes.iter().map(|route| self.groups[route.group].name.as_str()))
    }

    /// The group of a node.
    pub fn group_of(&self, id: NodeId) -> Option<&Group> {
        self.groups.iter().find(|group| group.members.contains(&id))
    }

    /// A node's name: that of its group, with a number if the group has several members.
    pub fn name(&self, id: NodeId) -> Option<String> {
        let group = self.group_of(id)?;
        let place = group.members.iter().position(|member| *member == id)?;
        Some(if group.members.len() == 1 {
            group.name.clone()
        } else {
            format!("{} {}", group.name, place + 1)
        })
    }
}

/// Nodes that do the same job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The name that its author gave it.
    pub name: String,
    /// What it is, in the reader's language.
    pub caption: &'static str,
    /// Its symbol.
    pub symbol: Symbol,
    /// Its nodes; at least one.
    pub members: Vec<NodeId>,
    /// The number of consecutive members that belong together, such as the replicas of a shard.
    pub cluster: u16,
    /// Where its author has put it, in thousandths of the stage's width and height.
    pub at: Option<[u16; 2]>,
}

/// The customary symbols of architecture diagrams.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    /// People.
    People,
    /// One way that branches into several.
    Fork,
    /// A signpost.
    Signpost,
    /// Waves that spread from a point.
    Waves,
    /// A funnel.
    Funnel,
    /// A plain box.
    Box,
    /// A bolt of lightning.
    Bolt,
    /// A globe.
    Globe,
    /// A cylinder.
    Cylinder,
    /// A row of slots.
    Slots,
    /// A cog.
    Cog,
    /// Lines of text.
    Lines,
    /// A table.
    Table,
}

/// The members of one group send requests to those of another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The position of the calling group.
    pub from: usize,
    /// The position of the called group.
    pub to: usize,
}

/// What goes on in a graph at the cursor. Rates are averages over the last one to two seconds.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Activity {
    /// By server. A crashed server has the default.
    pub servers: Vec<NodeActivity>,
    /// In the order of [`Graph::edges`].
    pub edges: Vec<EdgeActivity>,
}

/// What one server is doing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeActivity {
    /// Its recent load, with the queue as it is now.
    pub now: Sample,
    /// Whether it is in reserve and gets no requests.
    pub is_standby: bool,
    /// A gauge of its own, with a label and a level from 0 to 1: a bucket of tokens, a hit rate.
    pub gauge: Option<(String, f32)>,
}

/// The load of a server over a short time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Sample {
    /// Requests a second that arrive.
    pub rate: f32,
    /// Requests a second that it answers.
    pub answers: f32,
    /// Requests a second that it refuses or fails.
    pub errors: f32,
    /// The share of its workers that is busy, from 0 to 1; `None` if it has no limit on them.
    pub utilization: Option<f32>,
    /// The requests or jobs that wait.
    pub queue: u32,
}

/// What one server has done since it started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// The share of its capacity that was used, in parts per million; `None` if it has no limit, or is down.
    pub utilization_ppm: Option<u32>,
    /// The requests that have arrived.
    pub received: u64,
    /// Those that had to wait.
    pub delayed: u64,
    /// Their total wait, in nanoseconds.
    pub waited: u64,
    /// Those that found its queue full.
    pub dropped: u64,
    /// The jobs that it has stored in the whole run, if it stores any.
    pub jobs: Option<JobCounts>,
    /// Whether other servers keep those jobs too.
    pub has_replicas: bool,
    /// The requests or jobs that wait now, for a worker or a connection.
    pub queued: u64,
    /// The nanoseconds since its last boot.
    pub uptime: u64,
    /// The messages of all kinds that it has handled since then.
    pub messages: u64,
    /// For each of its edges, the mean number of connections in use since then, in millionths.
    pub connections_ppm: Vec<u64>,
    /// Whether it is now the leader or the primary of its shard.
    pub leads: bool,
}

/// What has become of stored jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobCounts {
    /// Reported done.
    pub finished: u64,
    /// Neither finished nor dead.
    pub waiting: u64,
    /// Given up.
    pub dead: u64,
}

impl JobCounts {
    /// The sum over some servers; `None` if none of them stores jobs.
    pub fn total(servers: &[Usage]) -> Option<Self> {
        servers.iter().filter_map(|server| server.jobs).reduce(|sum, own| Self {
            finished: sum.finished + own.finished,
            waiting: sum.waiting + own.waiting,
            dead: sum.dead + own.dead,
        })
    }
}

/// What flows along an edge.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EdgeActivity {
    /// Attempts a second.
    pub rate: f32,
    /// Attempts a second that are answered.
    pub answers: f32,
    /// Attempts a second that fail or time out.
    pub errors: f32,
    /// An unusual state, in the reader's language: `breaker open`.
    pub state: Option<&'static str>,
}

/// One request of a client, with all the calls that it caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestTrace {
    /// The request's number, which is its row in the whole history plus one.
    pub request: u32,
    /// What was requested.
    pub operation: Operation,
    /// The client's own span first, and each span before the calls that were made for it.
    pub spans: Vec<Span>,
}

/// One attempt of one call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    /// The caller.
    pub from: NodeId,
    /// The called node.
    pub to: NodeId,
    /// The number of spans above it.
    pub depth: u16,
    /// When it was sent.
    pub sent: Moment,
    /// When a worker took it.
    pub started: Option<SimTime>,
    /// When the called node answered, which may be after the caller gave up.
    pub finished: Option<SimTime>,
    /// When it ended for the caller, and how; `None` while the caller waits, or if it crashed meanwhile.
    pub ended: Option<(SimTime, SpanEnd)>,
}

impl Span {
    /// How long the caller waited, or has waited by `now`.
    pub fn duration(&self, now: SimTime) -> SimDuration {
        self.ended.map_or(now, |(time, _)| time).since(self.sent.time)
    }
}

/// How an attempt ended for its caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanEnd {
    /// With an answer.
    Answered,
    /// A cache did not have the key.
    Missed,
    /// It was turned away, and nothing was done.
    Refused,
    /// With an error.
    Failed,
    /// Without an answer in time.
    TimedOut,
    /// The caller no longer needed it.
    Abandoned,
}
