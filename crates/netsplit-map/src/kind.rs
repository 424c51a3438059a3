//! The kinds of part, and the settings that each has.

use netsplit_words::{told, word};
use serde::{Deserialize, Serialize};

use crate::Choice;

/// What a part is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A client. The scenario's `load` gives its rate and keys, and its retry policy its timeout and retries.
    Users,
    /// Passes each request to one instance of one of the parts that it calls.
    Balancer,
    /// Has a route for each part that it calls, and balances among the instances of that part only.
    Gateway,
    /// Passes on requests while it has tokens, and refuses the others.
    Limiter,
    /// Workers with a queue. A worker stays busy while it waits for its calls.
    Service,
    /// Without calls, its callers look in it first and fill it (cache-aside). With calls, it reads through them.
    Cache,
    /// A cache near the users, which reads through its calls.
    Cdn,
    /// Shards of replicas that store the keys.
    Database,
    /// Stores writes as jobs, and delivers each at least once to one of the parts that it calls.
    Queue,
    /// Stores writes as events, and delivers each at least once to every part that it calls.
    Topic,
    /// A service that takes jobs from a queue.
    Worker,
    /// Stores writes for good. The views that it calls fetch them.
    Log,
    /// A table that is built by replaying a log, and answers reads.
    View,
}

impl Kind {
    /// All kinds, in the order of a palette.
    pub const ALL: [Self; 13] = [
        Self::Users,
        Self::Balancer,
        Self::Gateway,
        Self::Limiter,
        Self::Service,
        Self::Cache,
        Self::Cdn,
        Self::Database,
        Self::Queue,
        Self::Topic,
        Self::Worker,
        Self::Log,
        Self::View,
    ];

    /// Its name in the reader's language.
    pub fn title(self) -> &'static str {
        told(match self {
            Self::Users => word!("users"),
            Self::Balancer => word!("load balancer"),
            Self::Gateway => word!("gateway"),
            Self::Limiter => word!("rate limiter"),
            Self::Service => word!("service"),
            Self::Cache => word!("cache"),
            Self::Cdn => word!("CDN"),
            Self::Database => word!("database"),
            Self::Queue => word!("message queue"),
            Self::Topic => word!("pub/sub topic"),
            Self::Worker => word!("worker"),
            Self::Log => word!("event log"),
            Self::View => word!("materialized view"),
        })
    }

    /// Whether it chooses among the instances behind it, and checks their health.
    pub const fn balances(self) -> bool {
        matches!(self, Self::Balancer | Self::Gateway)
    }

    /// Whether it stores jobs and delivers them.
    pub const fn is_broker(self) -> bool {
        matches!(self, Self::Queue | Self::Topic)
    }

    /// Whether it answers before its calls are made. It then takes only writes.
    pub const fn is_asynchronous(self) -> bool {
        self.is_broker() || matches!(self, Self::Log)
    }

    /// Whether it has workers that make its calls.
    pub const fn is_service(self) -> bool {
        matches!(self, Self::Service | Self::Worker)
    }

    /// Whether a request follows only one of its calls.
    pub const fn chooses_one(self) -> bool {
        !matches!(self.choice(), Choice::All)
    }

    /// Which of its calls a request needs, unless their settings say otherwise.
    pub(crate) const fn choice(self) -> Choice {
        match self {
            Self::Balancer | Self::Queue => Choice::AnyOf,
            Self::Gateway | Self::Users => Choice::OneOf,
            _ => Choice::All,
        }
    }

    /// The settings of a part of this kind, besides `name`, `kind`, `at`, `assumed` and `calls`.
    pub const fn settings(self) -> &'static [&'static str] {
        match self {
            Self::Users => &[],
            Self::Balancer | Self::Gateway => {
                &["instances", "strategy", "health_check", "stale", "discovery", "managed"]
            }
            Self::Limiter => &["rate", "burst", "concurrency", "managed"],
            Self::Service | Self::Worker => &[
                "instances",
                "running",
                "workers",
                "time",
                "spread",
                "slow",
                "queue",
                "discipline",
                "order",
                "autoscale",
                "charges",
                "discovery",
                "managed",
            ],
            Self::Cache | Self::Cdn => &[
                "instances",
                "running",
                "sharding",
                "workers",
                "time",
                "spread",
                "queue",
                "size",
                "ttl",
                "coalesce",
                "discovery",
                "managed",
            ],
            Self::Database => &[
                "shards",
                "replicas",
                "sharding",
                "replication",
                "workers",
                "time",
                "spread",
                "slow",
                "queue",
                "discipline",
                "lag",
                "failover",
                "read_replicas",
                "rebuild",
                "client_moves_on",
                "discovery",
                "managed",
            ],
            Self::Queue | Self::Topic => &["replicas", "size", "visibility", "deliveries", "managed"],
            Self::Log => &["managed"],
            Self::View => &["time", "snapshot", "managed"],
        }
    }

    /// The settings of a call from a part of this kind, besides `to`.
    pub(crate) const fn call_settings(self) -> &'static [&'static str] {
        const ROUTING: &[&str] = &[
            "share",
            "on",
            "timeout",
            "deadline",
            "retries",
            "backoff",
            "backoff_cap",
            "jitter",
            "budget",
            "hedge",
            "breaker",
            "pool",
            "idempotency_key",
        ];
        match self {
            Self::Users => &["on", "share", "deadline", "timeout", "idempotency_key", "fresh_reads"],
            Self::Queue | Self::Topic => &["idempotency_key"],
            Self::Database | Self::Log | Self::View => &[],
            Self::Service | Self::Worker => &[
                "on",
                "timeout",
                "deadline",
                "retries",
                "backoff",
                "backoff_cap",
                "jitter",
                "budget",
                "hedge",
                "breaker",
                "pool",
                "idempotency_key",
                "eject",
                "fan_out",
                "optional",
                "choice",
                "share",
            ],
            Self::Gateway => ROUTING,
            Self::Balancer | Self::Limiter | Self::Cache | Self::Cdn => ROUTING.split_at(1).1,
        }
    }
}
