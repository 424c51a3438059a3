//! The inputs of a world: the compiled form of a scenario.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use crate::describe::graph::Graph;
use crate::extension::Extension;
use crate::history::Function;
use crate::id::{Link, NodeId, Topology};
use crate::latency::Delay;
use crate::network::{LinkModel, UnderWay};
use crate::protocol::Protocol;
use crate::time::SimTime;
use crate::workload::ClientSpec;

/// Everything that is fixed before a run starts, except the protocol's own config.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The seed for all random draws.
    pub seed: u64,
    /// The end of the run.
    pub until: SimTime,
    /// Number of servers.
    pub servers: u16,
    /// The clients.
    pub clients: Vec<ClientSpec>,
    /// The default link model, unless overridden in `links`.
    pub link: LinkModel,
    /// Per-link overrides; a later entry wins.
    pub links: Vec<(Link, LinkModel)>,
    /// Extra delay by message kind, added to the link's delay. These are the legs of Bailis et al. 2012,
    /// where writes, acknowledgements, reads and responses each have their own distribution.
    pub kinds: Vec<(u8, Delay)>,
    /// What a cut does to messages in flight.
    pub under_way: UnderWay,
    /// The duration of a disk sync; at least one nanosecond.
    pub disk: Delay,
    /// Initial clock errors: node, offset in nanoseconds, and drift in parts per million.
    pub clocks: Vec<(NodeId, i64, i32)>,
}

/// When a load stops, so that a protocol's state cannot exhaust the memory.
#[derive(Clone, Copy)]
pub(crate) enum LoadLimit {
    /// After this many attempts.
    Attempts(u32),
    /// After this many processes: one for each user, and another after each timeout.
    Processes(u32),
}

/// The protocol's parameters: a shared default and per-server overrides.
pub struct Configs<P: Protocol> {
    everybody: P::Config,
    own: BTreeMap<NodeId, P::Config>,
    extension: Extension,
    load_limit: Option<LoadLimit>,
    graph: Option<Arc<Graph>>,
    /// The operations that the protocol does not have with these parameters.
    pub(crate) unsupported: Vec<Function>,
}

impl<P: Protocol> Configs<P> {
    /// Uses the same parameters for all participants.
    pub fn shared(everybody: P::Config) -> Self {
        Self {
            everybody,
            own: BTreeMap::new(),
            extension: Extension::default(),
            load_limit: None,
            graph: None,
            unsupported: Vec::new(),
        }
    }

    pub(crate) fn extended(
        self,
        extension: Extension,
        load_limit: Option<LoadLimit>,
        graph: Option<Rc<Graph>>,
    ) -> Self {
        // An `Rc` would keep this public type from being `Send`.
        Self { extension, load_limit, graph: graph.map(|graph| Arc::new(Graph::clone(&graph))), ..self }
    }

    pub(crate) fn extension(&self) -> &Extension {
        &self.extension
    }

    pub(crate) fn graph(&self) -> Option<Arc<Graph>> {
        self.graph.clone()
    }

    pub(crate) fn load_limit(&self) -> Option<LoadLimit> {
        self.load_limit
    }

    /// Overrides the parameters for one participant.
    pub fn give(&mut self, id: NodeId, config: P::Config) {
        self.own.insert(id, config);
    }

    /// The default parameters, used by all participants without an override.
    pub fn everybody(&self) -> &P::Config {
        &self.everybody
    }

    /// The parameters that a participant uses.
    pub fn of(&self, id: NodeId) -> &P::Config {
        self.own.get(&id).unwrap_or(&self.everybody)
    }
}

impl Setup {
    /// The servers and clients of the run.
    pub fn topology(&self) -> Topology {
        Topology { servers: self.servers, clients: self.clients.len() as u16 }
    }
}
