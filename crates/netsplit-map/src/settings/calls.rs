//! The settings of calls.

use netsplit_words::word;

use super::{Control, Setting, common, rare};

/// Those of calls from all kinds of part.
pub(super) const CALL: &[Setting] = &[
    common(
        "share",
        Control::OptionalCount,
        word!("Share of the traffic"),
        word!("A weight: routes with 80 and 20 get 80 % and 20 %. Without one, it is 1."),
    ),
    common(
        "on",
        Control::Choice(&[
            ("all", word!("reads and writes")),
            ("reads", word!("reads only")),
            ("writes", word!("writes only")),
        ]),
        word!("Requests"),
        word!("The requests for which this call is made."),
    ),
    common(
        "timeout",
        Control::Duration,
        word!("Timeout"),
        word!("How long the caller waits for one attempt."),
    ),
    common(
        "deadline",
        Control::Switch,
        word!("Pass on the deadline"),
        word!("Later parts drop a request whose time is up."),
    ),
    common("retries", Control::Count, word!("Retries"), word!("The attempts after the first.")),
    common(
        "backoff",
        Control::Duration,
        word!("Backoff"),
        word!("The wait before the first retry; it doubles with each further one."),
    ),
    rare("backoff_cap", Control::Duration, word!("Longest backoff"), word!("The wait stops doubling here.")),
    common(
        "jitter",
        Control::Choice(&[
            ("none", word!("no jitter")),
            ("full", word!("full jitter")),
            ("equal", word!("equal jitter")),
            ("decorrelated", word!("decorrelated jitter")),
            ("narrow", word!("±20 % (gRPC)")),
        ]),
        word!("Jitter"),
        word!("Random waits keep callers from retrying together."),
    ),
    common(
        "budget",
        Control::Budget,
        word!("Retry budget"),
        word!("Limits the retries of all requests together."),
    ),
    rare(
        "hedge",
        Control::OptionalDuration,
        word!("Hedge after"),
        word!("After this long without an answer, a second attempt runs beside the first."),
    ),
    common(
        "breaker",
        Control::Group(BREAKER),
        word!("Circuit breaker"),
        word!("Fails calls at once while too many fail."),
    ),
    rare(
        "eject",
        Control::Switch,
        word!("Avoid dead instances"),
        word!("After a timeout, an instance gets no requests until it answers a health check."),
    ),
    rare(
        "pool",
        Control::OptionalCount,
        word!("Connection pool"),
        word!("The connections of one instance; further attempts wait for one."),
    ),
    common(
        "idempotency_key",
        Control::Switch,
        word!("Idempotency key"),
        word!("Lets a part that charges recognize a repeated write."),
    ),
    rare(
        "fan_out",
        Control::Count,
        word!("Fan-out"),
        word!("The number of such calls that are made at once."),
    ),
    rare(
        "optional",
        Control::Switch,
        word!("Optional"),
        word!("The request succeeds even if this call fails."),
    ),
    common(
        "choice",
        Control::Choice(&[
            ("all", word!("no alternative")),
            ("one_of", word!("one of several")),
            ("any_of", word!("the first that works")),
        ]),
        word!("Alternatives"),
        word!(
            "Of the calls with the same choice, a request takes one by their shares, or tries them in order."
        ),
    ),
    common(
        "fresh_reads",
        Control::Switch,
        word!("Check that reads are fresh"),
        word!("A read must return the latest acknowledged write."),
    ),
];

/// Those within `breaker`.
const BREAKER: &[Setting] = &[
    common(
        "failures",
        Control::Count,
        word!("Opens at failures, %"),
        word!("The share of failed attempts at which it opens."),
    ),
    common(
        "window",
        Control::Count,
        word!("Attempts counted"),
        word!("The number of latest attempts that it looks at."),
    ),
    common("open_for", Control::Duration, word!("Stays open for"), word!("After this time it tries again.")),
    common(
        "probes",
        Control::Count,
        word!("Trial attempts"),
        word!("The attempts that it lets through while it is half open."),
    ),
];

/// The kinds of retry budget.
pub(super) const BUDGETS: &[(&str, &str)] = &[
    ("none", word!("no budget")),
    ("percent", word!("share of calls")),
    ("grpc", word!("as in gRPC")),
    ("aws", word!("as in the AWS SDK")),
    ("envoy", word!("as in Envoy")),
];

/// Those within a budget that is a share of the calls.
pub(super) const SHARE: &[Setting] = &[common(
    "percent",
    Control::Count,
    word!("Share of calls, %"),
    word!("Retries may be this share of the calls."),
)];
