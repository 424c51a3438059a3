//! The tables that describe a service map.

use netsplit_sim::describe::{About, Assumption};
use netsplit_sim::history::Function;

use super::message::{Message, Status};
use crate::kit::tables::{messages, properties, roles, rules, timers};

messages! { Message, 256 bytes;
    READ: Message::Request(request) if request.operation.is_read() => "read request", "read", 'r', Client;
    WRITE: Message::Request(_) => "write request", "write", 'w', Client;
    ANSWER: Message::Reply { status: Status::Done(_) | Status::Miss, .. } => "answer", "answer", '✓', Assent;
    ERROR: Message::Reply { .. } => "error", "error", '✕', Contend;
    FILL: Message::Fill(..) => "cache fill", "fill", 'f', Info;
    HEALTH: Message::Probe | Message::Alive => "health check", "health", 'h', Plain;
    REPLICATION: Message::Replication(_) | Message::Fetch(_) | Message::Events(_) | Message::Mirror(_)
        => "replication", "copy", 'c', Plain;
    CLUSTER: Message::Raft(_) | Message::Quorum(_) => "cluster message", "cluster", 'm', Lead;
}

// In the rules about an attempt, a fourth value identifies it; see `traces.rs`.
rules! {
    notable USER_READ: "Request {n} asks {node} to read {key}.";
    notable USER_WRITE: "Request {n} asks {node} to set {key} to {value}.";
    client USER_READ_DONE: "Request {n} reads that {key} is {value}, after {ns}.";
    client USER_FRESH_READ_DONE: "Request {n}, which expects the latest value, reads that {key} is {value}, after {ns}.";
    client USER_WRITE_DONE: "Request {n} has set {key} to {value}, after {ns}.";
    client USER_REFUSED: "Request {n} is refused; it has changed nothing.";
    client USER_FAILED: "Request {n} ends with an error; it may have taken effect.";
    client USER_TIMED_OUT: "Request {n} times out; it may have taken effect, or may still do so.";
    routine CALL: "{node} sends request {n} to {node}.";
    routine START: "{node} starts work on request {n}.";
    routine FINISH: "{node} answers request {n}.";
    routine CALL_ANSWERED: "{node} gets the answer to request {n} from {node}.";
    routine CALL_MISSED: "{node} finds nothing for request {n} in the cache {node}.";
    routine CALL_REFUSED: "{node} learns that request {n} was refused by {node}.";
    routine CALL_FAILED: "{node} learns that request {n} failed at {node}.";
    notable CALL_TIMED_OUT: "{node} stops waiting for the answer to request {n} from {node}.";
    routine CALL_ABANDONED: "{node} no longer needs the answer to request {n} from {node}.";
    notable RETRY: "{node} will retry request {n} after {ns}.";
    notable OUT_OF_BUDGET: "{node} does not retry request {n}: its retry budget is used up.";
    notable HEDGE: "{node} has no answer to request {n} yet, and sends it a second time.";
    notable QUEUE_FULL: "{node} refuses request {n}: its queue is full.";
    notable SHED: "{node} is overloaded, and refuses request {n}, which has waited for {ns}.";
    notable EXPIRED: "{node} drops request {n}: its deadline has passed.";
    routine ADMIT: "{node} takes a token for request {n}; it gains {n} a second and saves up to {n}.";
    notable THROTTLE: "{node} refuses request {n}: it is over the limit.";
    notable BREAKER_OPENS: "The circuit breaker of {node} opens: calls to {node} now fail at once.";
    notable BREAKER_HALF_OPEN: "The circuit breaker of {node} is half open, and lets a probe through to {node}.";
    notable BREAKER_CLOSES: "The circuit breaker of {node} closes: {node} answers again.";
    notable UNHEALTHY: "{node} takes {node} out of rotation: it has missed two health checks.";
    notable HEALTHY: "{node} puts {node} back into rotation.";
    notable SCALE: "{node} measures a utilization of {n} %, and scales from {n} to {n} instances.";
    notable CHARGE: "{node} charges the customer for order {int}.";
    notable ALREADY_CHARGED: "{node} knows the idempotency key of order {int}, and does not charge again.";
    routine STORED: "The primary {node} acknowledges the writes that are now on its disk.";
    election TAKE_OVER: "{node} has not heard from the primary {node}, and takes over.";
    notable REBUILT: "{node} has copied the data from {node}, and is a replica again.";
    election ELECTED: "{node} becomes the leader of its cluster.";
    notable REDELIVER: "{node} will deliver order {int} again: its visibility timeout has passed.";
    notable DEAD_LETTER: "{node} gives up on order {int} after {n} deliveries, and keeps it as a dead letter.";
    notable CAUGHT_UP: "{node} has replayed the log up to event {n}, and answers reads again.";
    notable RECONFIGURE: "{node} uses new settings.";
    violation CHARGED_TWICE: "{node} charged the customer a second time for order {int}.";
    violation WRITE_LOST: "{node} acknowledged a write that the new primary {node} does not have.";
    violation DATA_LOST: "The disk of {node} held the only copy of an acknowledged write.";
    violation OVER_THE_RATE: "{node} admitted more requests than its rate and burst allow.";
    violation STALE_READ: "Request {n} read that {key} is {value}, although a later write had been acknowledged.";
    violation CLUSTER_BROKEN: "{text}, which violates “{text}”.";
    routine JOB_ACCEPTED: "{node} acknowledges the job for order {int}.";
    routine JOB_RELEASED: "{node} tells the other replicas to drop the job for order {int}.";
    notable REPLICA_SILENT: "{node} no longer hears from {node}, whose jobs pass to the next replica.";
}

roles! {
    INSTANCE: "instance", 'S', Plain, Circle;
    PRIMARY: "primary", 'P', Lead, Hexagon;
    REPLICA: "replica", 'R', Plain, Circle;
    REBUILDING: "rebuilding", '…', Contend, Diamond;
    LEADER: "leader", 'L', Lead, Hexagon;
    CANDIDATE: "candidate", 'C', Contend, Diamond;
    FOLLOWER: "follower", 'F', Plain, Circle;
    CLIENT: "client", 'c', Client, Square;
}

timers! {
    AGENDA: "work timer", on_stage: false, reset_by: [];
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::ANSWER, kind::ERROR];
    HEAD_START: "wait for the preferred instance", on_stage: false, reset_by: [];
}

properties! {
    headline CHARGED_ONCE, "Nobody is charged twice": "No part charges the customer twice for one order.";
    headline NOTHING_LOST, "No order is lost":
        "A write that a primary, a queue or a log has acknowledged survives failovers and lost disks.";
    law RATE_LIMIT, "The rate limit holds": "In any time t, a rate limiter admits at most burst + rate · t requests.";
    headline CLUSTERS_SAFE, "Clusters are safe": "Each Raft or quorum cluster keeps the properties of its protocol.";
    headline FRESH_READS, "No stale reads": "A read never returns a value that an acknowledged write had replaced.";
}

const DESCRIPTION: About = About {
    name: super::NAME,
    title: "Service map",
    summary: "Requests flow through balancers, services, caches, databases and queues that you connect.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write],
    properties: PROPERTIES,
    model_card: || {
        &[
            (
                "assumes",
                "A write's value is the number of an order. A worker stays busy while it waits for a call, and \
                 finishes its work even if the caller has given up.",
            ),
            (
                "does not promise",
                "Anything by itself: the properties show what your map guarantees. Retries can charge twice, a \
                 failover can lose writes, and caches and replicas can be stale.",
            ),
        ]
    },
    intolerable: &[(Assumption::StableStorage, "a lost disk can take the only copy of an order with it")],
    ..About::NOTHING
};

/// For maps whose users expect fresh reads.
pub(super) static WITH_FRESH_READS: About = DESCRIPTION;

/// For other maps. Caches and replicas are stale by design, so that property is neither checked nor shown.
pub(super) static ABOUT: About =
    About { properties: PROPERTIES.split_at(property::FRESH_READS as usize).0, ..DESCRIPTION };
