//! A service map: balancers, services, caches, databases and queues, as a [`Map`](netsplit_map::Map) describes them.
//!
//! Every server is an `Instance` of one part. A request becomes a *job* there: it waits for a worker, takes
//! some time, makes the part's *calls*, and is answered. A call consists of one or more *attempts*.
//!
//! | topic | file |
//! |---|---|
//! | the map, prepared for a run | `config.rs` |
//! | a server's handlers; everything that it does later | `instance.rs`, `agenda.rs` |
//! | queues, workers and the order of calls | `jobs.rs`, `waiting.rs`, `alternatives.rs` |
//! | timeouts, retries, hedging and pools | `calls.rs`, `retries.rs`, `breaker.rs` |
//! | which instance is called | `routing.rs`, `discovery.rs`, `balancer.rs`, `autoscaler.rs` |
//! | what each kind of part adds | `user.rs`, `limiter.rs`, `cache.rs`, `database.rs`, `queue.rs`, `log.rs` |
//! | Raft or quorums behind a database; the replicas of a broker | `cluster.rs`; `mirror.rs` |
//! | verdicts | `properties.rs`, `cluster_properties.rs` |
//! | what the page shows | `describe.rs`, `meter.rs`, `graph.rs`, `traces.rs` |

mod about;
mod agenda;
mod alternatives;
mod autoscaler;
mod balancer;
mod breaker;
mod cache;
mod calls;
mod cluster;
mod cluster_properties;
mod config;
mod database;
mod describe;
mod discovery;
mod disk;
mod graph;
mod instance;
mod jobs;
mod limiter;
mod log;
mod message;
mod meter;
mod mirror;
mod order_set;
mod properties;
mod queue;
mod retries;
mod routing;
mod traces;
mod user;
mod waiting;

use netsplit_sim::context::ServerContext;
use netsplit_sim::protocol::Protocol;

use crate::kit::boots::boots;
use instance::Instance;

/// The protocol's name in documents.
pub const NAME: &str = "services";

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub enum Services {}

impl Protocol for Services {
    type Config = config::Config;
    type Message = message::Message;
    type Disk = disk::Disk;
    type Server = Instance;
    type Client = user::User;
}

boots!(Services, watched by properties::ServiceProperties);

type Context<'a> = ServerContext<'a, Services>;

/// The purposes of draws. They are separate so that, for example, another strategy leaves the service times as
/// they were.
mod purpose {
    pub(super) const WORK: u8 = 0;
    pub(super) const ROUTE: u8 = 1;
    pub(super) const JITTER: u8 = 2;
    pub(super) const IDENTITY: u8 = 3;
}

#[cfg(test)]
mod tests;
