//! A call from one part to another, and what the caller does when it is slow or fails.

use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use serde::{Deserialize, Serialize};

use crate::Kind;
use crate::json::{duration, optional_duration};

/// An arrow of a map. Only the settings that its caller's kind has for calls may differ from their
/// defaults. Budgets, breakers and pools belong to each instance of the caller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    /// The name of the part that is called.
    pub to: String,
    /// The requests for which it is made. Queues and logs only get writes, and views only reads.
    pub on: Requests,
    /// Whether other calls of a service are alternatives to it.
    pub choice: Choice,
    /// Its weight among the calls of which a request takes one; `None` counts as 1.
    pub share: Option<u32>,
    /// How long the caller waits for an attempt. Users wait this long unless their retry policy has a timeout.
    #[serde(serialize_with = "duration")]
    pub timeout: SimDuration,
    /// Whether the time that is left travels with the request, here and in all further calls.
    pub deadline: bool,
    /// The attempts after the first.
    pub retries: u32,
    /// The wait before the first retry. It doubles with each further one.
    #[serde(serialize_with = "duration")]
    pub backoff: SimDuration,
    /// The longest such wait.
    #[serde(serialize_with = "duration")]
    pub backoff_cap: SimDuration,
    /// How that wait is randomized.
    pub jitter: Jitter,
    /// A limit on the retries of all calls together.
    pub budget: Option<Budget>,
    /// After this long without an answer, a second attempt runs beside the first.
    #[serde(serialize_with = "optional_duration")]
    pub hedge: Option<SimDuration>,
    /// Fails calls at once while too many fail.
    pub breaker: Option<Breaker>,
    /// Whether an instance that has timed out is avoided until it answers a health check.
    pub eject: bool,
    /// The number of connections. Further attempts wait for one, and that counts towards their timeout.
    pub pool: Option<u32>,
    /// Whether a write carries a key, here and in all further calls, by which a part that charges knows a repeat.
    pub idempotency_key: bool,
    /// The number of such calls that are made at once, to the instances or shards in turn.
    pub fan_out: u32,
    /// Whether the request succeeds even if this call fails.
    pub optional: bool,
    /// Whether users expect a read to return the latest acknowledged write. This is then checked.
    pub fresh_reads: bool,
}

impl Call {
    /// Whether it is made for a read, or else for a write, if it goes to this kind of part.
    pub fn carries(&self, is_read: bool, target: Kind) -> bool {
        if is_read {
            self.on != Requests::Writes && !target.is_asynchronous()
        } else {
            self.on != Requests::Reads && target != Kind::View
        }
    }

    /// Whether a request can succeed although this call fails.
    pub(crate) fn is_dispensable(&self) -> bool {
        self.optional || self.choice == Choice::AnyOf
    }

    /// A call with the defaults. Stored maps omit them, so they must never change.
    pub fn new(to: &str) -> Self {
        Self {
            to: to.to_owned(),
            on: Requests::All,
            choice: Choice::All,
            share: None,
            timeout: SimDuration::from_secs(1),
            deadline: false,
            retries: 0,
            backoff: SimDuration::ZERO,
            backoff_cap: SimDuration::from_secs(20),
            jitter: Jitter::None,
            budget: None,
            hedge: None,
            breaker: None,
            eject: false,
            pool: None,
            idempotency_key: false,
            fan_out: 1,
            optional: false,
            fresh_reads: false,
        }
    }
}

/// Which of a service's calls with the same choice a request needs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    /// Each of them.
    #[default]
    All,
    /// One, by their shares. No other stands in for it.
    OneOf,
    /// Any one. They are tried in order until one succeeds.
    AnyOf,
}

impl Choice {
    pub(crate) const ALL: [Self; 3] = [Self::All, Self::OneOf, Self::AnyOf];

    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::All => say!("needs all of them"),
            Self::OneOf => say!("takes one of them"),
            Self::AnyOf => say!("any of them will do"),
        }
    }
}

/// Kinds of requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Requests {
    /// Reads and writes.
    All,
    /// Reads only.
    Reads,
    /// Writes only.
    Writes,
}

/// How a back-off of `v` is randomized (Brooker, *Exponential Backoff and Jitter*, 2015).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Jitter {
    /// Not at all.
    None,
    /// From 0 to `v`.
    Full,
    /// From `v/2` to `v`.
    Equal,
    /// From the first back-off to three times the previous wait.
    Decorrelated,
    /// From `0.8 v` to `1.2 v`, as in gRPC.
    Narrow,
}

/// A retry budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Budget {
    /// Retries may be this share of the calls; up to ten can be saved.
    Percent(u32),
    /// gRPC's example: of 10 tokens, a failure takes 1 and a success adds 0.1; no retries at or below half.
    Grpc,
    /// The AWS SDKs' standard mode: of 500 tokens, a retry takes 5, or 10 after a timeout; a success returns them, or adds 1.
    Aws,
    /// Envoy: retries in flight may be a fifth of the calls in flight, and at least 3.
    Envoy,
}

/// A circuit breaker. The defaults are those of resilience4j.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Breaker {
    /// It opens at this share of failures, in percent.
    pub failures: u32,
    /// The number of latest attempts that it looks at.
    pub window: u32,
    /// How long it stays open.
    #[serde(serialize_with = "duration")]
    pub open_for: SimDuration,
    /// The attempts that it lets through while it is half open.
    pub probes: u32,
}

impl Default for Breaker {
    fn default() -> Self {
        Self { failures: 50, window: 100, open_for: SimDuration::from_secs(60), probes: 10 }
    }
}
