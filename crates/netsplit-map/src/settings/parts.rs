//! The settings of parts.

use netsplit_words::word;

use super::{Control, Setting, common, rare};

/// Those of all kinds of part.
pub(super) const PART: &[Setting] = &[
    common(
        "instances",
        Control::Count,
        word!("Instances"),
        word!("The number of servers that run this part."),
    ),
    common(
        "managed",
        Control::Switch,
        word!("Managed"),
        word!("A provider replaces its servers, so a review tries only the outage of the whole part."),
    ),
    rare(
        "discovery",
        Control::Switch,
        word!("Service discovery"),
        word!("Its callers move to a live instance, as with DNS or a floating address."),
    ),
    rare(
        "running",
        Control::OptionalCount,
        word!("Instances in use"),
        word!("Only this many get requests; the others are in reserve."),
    ),
    common(
        "workers",
        Control::Count,
        word!("Workers"),
        word!("The requests that one instance serves at once."),
    ),
    common(
        "time",
        Control::Duration,
        word!("Time per request"),
        word!("The mean time of its own work, without its calls."),
    ),
    rare(
        "spread",
        Control::Choice(&[("exponential", word!("exponential")), ("constant", word!("constant"))]),
        word!("Time distribution"),
        word!("How the time per request varies."),
    ),
    rare("slow", Control::Group(SLOW), word!("Slow requests"), word!("A few requests take much longer.")),
    common(
        "queue",
        Control::Count,
        word!("Queue limit"),
        word!("The requests that may wait at one instance; further ones are refused."),
    ),
    rare(
        "discipline",
        Control::Choice(&[
            ("fifo", word!("oldest first (FIFO)")),
            ("lifo", word!("newest first (LIFO)")),
            ("codel", word!("drop old requests (CoDel)")),
        ]),
        word!("Queue order"),
        word!("Which waiting request is served next."),
    ),
    rare(
        "order",
        Control::Choice(&[("sequence", word!("in sequence")), ("parallel", word!("in parallel"))]),
        word!("Order of calls"),
        word!("Whether a call waits for the one before it."),
    ),
    rare(
        "autoscale",
        Control::Group(AUTOSCALE),
        word!("Autoscaling"),
        word!("The load balancer in front uses more instances as the load grows."),
    ),
    rare(
        "charges",
        Control::Switch,
        word!("Charges the customer"),
        word!("Each write is a payment, which must not happen twice."),
    ),
    common(
        "strategy",
        Control::Choice(&[
            ("round_robin", word!("round robin")),
            ("random", word!("random")),
            ("least_busy", word!("least busy")),
            ("best_of_two", word!("best of two")),
            ("hash", word!("by hash")),
        ]),
        word!("Strategy"),
        word!("How it chooses an instance."),
    ),
    common(
        "health_check",
        Control::OptionalDuration,
        word!("Health check interval"),
        word!("An instance that misses two checks in a row gets no requests."),
    ),
    rare(
        "stale",
        Control::OptionalDuration,
        word!("Age of load information"),
        word!("It learns how busy the instances are only at this interval."),
    ),
    common(
        "rate",
        Control::OptionalCount,
        word!("Rate limit"),
        word!("The tokens that it gains in a second; each request takes one."),
    ),
    common("burst", Control::Count, word!("Burst"), word!("The most tokens that it saves.")),
    common(
        "concurrency",
        Control::OptionalCount,
        word!("Concurrency limit"),
        word!("The most requests that it has in flight."),
    ),
    common(
        "size",
        Control::Count,
        word!("Size"),
        word!("The keys that one instance of a cache holds, or the jobs that a queue holds."),
    ),
    common("ttl", Control::Duration, word!("Time to live"), word!("How long a cached value is used.")),
    common(
        "coalesce",
        Control::Switch,
        word!("Coalesce misses"),
        word!("Further misses of a key wait for the result of the first."),
    ),
    common(
        "shards",
        Control::Count,
        word!("Shards"),
        word!("The keys are divided among this many groups of servers."),
    ),
    common(
        "replicas",
        Control::Count,
        word!("Replicas"),
        word!("The number of servers that hold the same data."),
    ),
    rare(
        "sharding",
        Control::Choice(&[
            ("ring", word!("consistent hashing")),
            ("modulo", word!("by modulo")),
            ("range", word!("by range")),
        ]),
        word!("Sharding"),
        word!("How keys are assigned to shards or instances."),
    ),
    common(
        "replication",
        Control::Choice(&[
            ("async", word!("asynchronous replicas")),
            ("raft", word!("Raft cluster")),
            ("quorum", word!("majority quorums")),
        ]),
        word!("Replication"),
        word!("How the servers of a shard agree."),
    ),
    rare(
        "lag",
        Control::Duration,
        word!("Replication lag"),
        word!("An asynchronous replica fetches new writes at this interval."),
    ),
    rare(
        "failover",
        Control::OptionalDuration,
        word!("Failover after"),
        word!("A replica takes over when the primary has been silent for this long."),
    ),
    rare(
        "read_replicas",
        Control::Switch,
        word!("Read from replicas"),
        word!("Reads go to any replica, and may be stale."),
    ),
    rare(
        "client_moves_on",
        Control::Switch,
        word!("Client moves on"),
        word!(
            "After a timeout, a caller of a Raft cluster goes on with the next server, not with the last leader that it knew."
        ),
    ),
    rare(
        "rebuild",
        Control::Duration,
        word!("Rebuild time"),
        word!("How long a replica that has lost its disk needs to copy the data."),
    ),
    common(
        "visibility",
        Control::Duration,
        word!("Visibility timeout"),
        word!("A job that is not finished by then is delivered again."),
    ),
    common(
        "deliveries",
        Control::Count,
        word!("Most deliveries"),
        word!("After this many, a job becomes a dead letter."),
    ),
    common(
        "snapshot",
        Control::OptionalCount,
        word!("Snapshot every"),
        word!("The events between snapshots; without any, a crash replays the whole log."),
    ),
];

/// Those within `slow`.
const SLOW: &[Setting] = &[
    common("one_in", Control::Count, word!("One request in"), word!("One request in this many is slow.")),
    common(
        "time",
        Control::Duration,
        word!("Time of a slow request"),
        word!("It takes this long in place of the usual time."),
    ),
];

/// Those within `autoscale`.
const AUTOSCALE: &[Setting] = &[
    common(
        "target",
        Control::Count,
        word!("Target utilization, %"),
        word!("The share of busy workers to aim at."),
    ),
    common(
        "every",
        Control::Duration,
        word!("Decision interval"),
        word!("How often the number of instances is adjusted."),
    ),
    common(
        "startup",
        Control::Duration,
        word!("Startup time"),
        word!("How long a new instance takes to start."),
    ),
    common(
        "cooldown",
        Control::Duration,
        word!("Cooldown"),
        word!("It scales down only to the highest need of this period."),
    ),
];
