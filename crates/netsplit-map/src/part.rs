//! A part of a map: its settings and their defaults.

use netsplit_sim::time::SimDuration;
use serde::{Deserialize, Serialize};

use crate::call::Call;
use crate::json::{duration, optional_duration};
use crate::{Kind, Problem};

/// One box of a map. Only the [settings](Kind::settings) of its kind may differ from their defaults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// Unique in the map.
    pub name: String,
    /// What it is.
    pub kind: Kind,
    /// Where somebody has put it, in thousandths of the stage's width and height. This does not affect the run.
    pub at: Option<[u16; 2]>,
    /// The [names](crate::Field::name) of the settings that an import has chosen. This does not affect the run.
    pub assumed: Vec<String>,
    /// What it calls, in order.
    #[serde(skip)]
    pub calls: Vec<Call>,

    /// Whether a provider keeps it running when a server fails. This affects a review, but not the run.
    pub managed: bool,
    /// Whether its callers check which of its instances are alive, and move to those.
    pub discovery: bool,
    /// The number of its servers.
    pub instances: u16,
    /// How many of them callers use; `None` for all. With `autoscale`, the number at the start and the minimum.
    pub running: Option<u16>,
    /// The requests that an instance serves at once.
    pub workers: u32,
    /// The mean time of its own work on a request; for a view, the time to apply an event.
    #[serde(serialize_with = "duration")]
    pub time: SimDuration,
    /// How that time varies.
    pub spread: Spread,
    /// The requests that take much longer.
    pub slow: Option<Slow>,
    /// The requests that may wait for a worker. Further ones are refused.
    pub queue: u32,
    /// Which of them is served next.
    pub discipline: Discipline,
    /// How it makes several calls.
    pub order: Order,
    /// Lets the balancer in front of it choose `running`.
    pub autoscale: Option<Autoscale>,
    /// Whether each write that it serves charges the customer.
    pub charges: bool,

    /// How a balancer chooses an instance.
    pub strategy: Strategy,
    /// The interval of a balancer's health checks. An instance that misses two in a row gets no requests.
    #[serde(serialize_with = "optional_duration")]
    pub health_check: Option<SimDuration>,
    /// The interval at which a balancer refreshes its view of the instances' load; `None` if it is always current.
    #[serde(serialize_with = "optional_duration")]
    pub stale: Option<SimDuration>,

    /// The tokens that a limiter gains in a second; `None` if it has no bucket.
    pub rate: Option<u32>,
    /// The most tokens that it saves.
    pub burst: u32,
    /// The most requests that it has in flight.
    pub concurrency: Option<u32>,

    /// The keys that an instance of a cache holds, or the jobs that a queue holds.
    pub size: u32,
    /// How long a cached value is used.
    #[serde(serialize_with = "duration")]
    pub ttl: SimDuration,
    /// Whether the misses of a key wait for the first one's result.
    pub coalesce: bool,

    /// The number of a database's shards.
    pub shards: u16,
    /// The servers of each shard, or of a queue or topic.
    pub replicas: u16,
    /// How keys are assigned to shards, or to the instances of a cache.
    pub sharding: Sharding,
    /// How the servers of a shard agree.
    pub replication: Replication,
    /// The interval at which a replica fetches its primary's writes.
    #[serde(serialize_with = "duration")]
    pub lag: SimDuration,
    /// How long the primary may be silent before the next replica takes over; `None` if none ever does.
    #[serde(serialize_with = "optional_duration")]
    pub failover: Option<SimDuration>,
    /// Whether reads go to any replica.
    pub read_replicas: bool,
    /// Whether the callers of a Raft cluster go on with its next server after a timeout.
    pub client_moves_on: bool,
    /// How long a replica that has lost its disk needs to copy the data.
    #[serde(serialize_with = "duration")]
    pub rebuild: SimDuration,

    /// How long a queue waits for a job to be finished before it delivers it again.
    #[serde(serialize_with = "duration")]
    pub visibility: SimDuration,
    /// The deliveries after which a job becomes a dead letter.
    pub deliveries: u32,

    /// The events between a view's snapshots; `None` if it replays the whole log after a crash.
    pub snapshot: Option<u32>,
}

impl Part {
    /// A part with the defaults of its kind. Stored maps omit them, so they must never change.
    pub fn new(name: &str, kind: Kind) -> Self {
        let (workers, microseconds) = match kind {
            Kind::Cache | Kind::Cdn => (100, 200),
            Kind::Database => (16, 5_000),
            Kind::Worker => (8, 50_000),
            Kind::View => (1, 1_000),
            _ => (16, 10_000),
        };
        Self {
            name: name.to_owned(),
            kind,
            at: None,
            assumed: Vec::new(),
            calls: Vec::new(),
            managed: false,
            discovery: false,
            instances: 1,
            running: None,
            workers,
            time: SimDuration::from_micros(microseconds),
            spread: Spread::Exponential,
            slow: None,
            queue: 1_000,
            discipline: Discipline::Fifo,
            order: Order::Sequence,
            autoscale: None,
            charges: false,
            strategy: Strategy::RoundRobin,
            health_check: Some(SimDuration::from_secs(1)),
            stale: None,
            rate: Some(100),
            burst: 20,
            concurrency: None,
            size: if kind.is_broker() { 10_000 } else { 1_000 },
            ttl: SimDuration::from_secs(30),
            coalesce: false,
            shards: 1,
            replicas: 1,
            sharding: Sharding::Ring,
            replication: Replication::Async,
            lag: SimDuration::from_millis(100),
            failover: Some(SimDuration::from_secs(3)),
            read_replicas: false,
            client_moves_on: false,
            rebuild: SimDuration::from_secs(5),
            visibility: SimDuration::from_secs(30),
            deliveries: 5,
            snapshot: None,
        }
    }

    /// A part of another kind, with the settings and calls that both kinds have.
    pub fn as_kind(&self, kind: Kind) -> Result<Self, Problem> {
        let (usual, mut part) =
            (Self::new("", self.kind), Self { at: self.at, ..Self::new(&self.name, kind) });
        for setting in kind.settings().iter().filter(|setting| self.get(setting) != usual.get(setting)) {
            part.set(setting, self.get(setting))?;
        }
        for old in &self.calls {
            let mut call = Call::new(&old.to);
            kind.call_settings()
                .iter()
                .try_for_each(|setting| call.set(&self.name, kind, setting, old.get(setting)))?;
            part.calls.push(call);
        }
        Ok(part)
    }

    /// The number of servers that it runs on.
    pub const fn servers(&self) -> u16 {
        match self.kind {
            Kind::Users => 0,
            Kind::Database | Kind::Queue | Kind::Topic => self.shards.saturating_mul(self.replicas),
            _ => self.instances,
        }
    }

    /// Whether it is a cache that its callers fill.
    pub fn is_cache_aside(&self) -> bool {
        self.kind == Kind::Cache && self.calls.is_empty()
    }

    /// Whether it is a database that runs another protocol's code.
    pub fn is_cluster(&self) -> bool {
        self.kind == Kind::Database && self.replication != Replication::Async
    }
}

/// The distribution of a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Spread {
    /// Exponential, as in queueing theory.
    Exponential,
    /// Always the same.
    Constant,
}

/// Rare slow requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Slow {
    /// One request in this many is slow.
    pub one_in: u32,
    /// The time that it takes.
    #[serde(serialize_with = "duration")]
    pub time: SimDuration,
}

/// The order in which a queue is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Discipline {
    /// The oldest first.
    Fifo,
    /// The newest first.
    Lifo,
    /// The oldest first; but once every wait within 100 ms has exceeded 5 ms, requests older than 10 ms are refused.
    Codel,
}

/// How a service makes several calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// One after the other.
    Sequence,
    /// All at once, except for caches.
    Parallel,
}

/// The rule of Kubernetes' autoscaler: ⌈running × measured / target⌉, with a tolerance of a tenth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Autoscale {
    /// The utilization to aim at, in percent.
    pub target: u32,
    /// The interval of its decisions.
    #[serde(serialize_with = "duration")]
    pub every: SimDuration,
    /// How long a new instance takes to start.
    #[serde(serialize_with = "duration")]
    pub startup: SimDuration,
    /// It scales down to the highest recommendation of this period.
    #[serde(serialize_with = "duration")]
    pub cooldown: SimDuration,
}

impl Default for Autoscale {
    fn default() -> Self {
        let seconds = SimDuration::from_secs;
        Self { target: 70, every: seconds(15), startup: seconds(30), cooldown: seconds(300) }
    }
}

/// How a balancer chooses an instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Strategy {
    /// In turn.
    RoundRobin,
    /// At random.
    Random,
    /// The one with the fewest requests in flight.
    LeastBusy,
    /// The less busy of two random ones.
    BestOfTwo,
    /// By the request's key.
    Hash,
}

/// How keys are assigned to shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sharding {
    /// Consistent hashing.
    Ring,
    /// The key modulo the number of shards.
    Modulo,
    /// Equal ranges of the keys that the users ask for.
    Range,
}

/// How the servers of a shard agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Replication {
    /// A primary answers at once, and replicas follow it.
    Async,
    /// The Raft of this simulator, with its default parameters.
    Raft,
    /// Its quorum replication, with majorities for reads and writes.
    Quorum,
}
