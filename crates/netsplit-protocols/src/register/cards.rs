//! The register's cards: short summaries of its rules, its model and its departures from the papers.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "cp, §3",
        "Every value has a tag: a number, plus the writer to break ties. A replica stores the value with the \
         highest tag it has received.",
    ),
    (
        "cp, §3",
        "A write asks a majority for their tags, picks the next higher number, and stores the value with that \
         tag on a majority.",
    ),
    (
        "cp, §3",
        "A read queries a majority, picks the value with the highest tag, and writes it back to a majority \
         before answering, so later reads see it too.",
    ),
    (
        "cp",
        "A server that cannot finish the first round trip refuses the request: nothing was stored. One \
         that cannot finish the second answers that the outcome is unknown.",
    ),
    ("ap", "A replica answers immediately from its own state, then notifies all the others."),
    (
        "ap",
        "Replicas periodically compare their stores and merge any differences, so they converge once a wall is removed.",
    ),
    (
        "ap",
        "They merge by clock (lww), by version vector (siblings), or by the rules of the data type \
         (counter, set).",
    ),
    (
        "ca",
        "The primary handles one request at a time, and answers a write once all backups have stored \
            it.",
    ),
    (
        "ca",
        "With failover, the primary drops backups that do not answer, and backups replace a primary that they do \
         not hear from. Both are safe only if the silent server has really crashed.",
    ),
    (
        "ca",
        "A backup that was down or dropped may have missed writes. It may become primary only after a primary \
         has brought it up to date, or once all servers are back and none has a later write.",
    ),
];

/// The assumptions, and the guarantees that apply while they hold.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    (
        "network assumptions",
        "Messages may be delayed, lost, duplicated or reordered, but not forged. ca with failover needs more: \
         all servers use the same timeouts, and messages from a running server arrive before they expire.",
    ),
    (
        "server assumptions",
        "They may crash, pause and restart. Durable writes survive. ca with failover mistakes a pause for a crash.",
    ),
    ("clock assumptions", "Nothing, except with lww, which orders writes by the servers' clocks."),
    (
        "cp promises",
        "Linearizability, always, except for reads from fewer than a majority of replicas. An answer from any \
         server that exchanges messages with a majority; never on a side without a majority.",
    ),
    (
        "ap promises",
        "Every running server always answers, unless the client requires more than that one replica. Replicas \
         that have received the same updates are identical. No linearizability, with or without a wall.",
    ),
    (
        "ca promises",
        "Linearizability, always. Writes are answered only while all servers are up and connected: a single \
         backup that is down, paused or cut off blocks them. Reads need only the primary.",
    ),
    (
        "ca with failover promises",
        "Linearizability and answers despite crashes, as long as a server that has missed no writes is up, or \
         once all are back. A wall, a pause or a slow link can create two primaries: both answer, and writes \
         acknowledged by one of them are lost.",
    ),
    (
        "does not promise",
        "cp, ap: compare-and-set, which needs consensus. Any design: the outcome of a request that was answered \
         with “unknown” or not at all.",
    ),
];

/// Where this implementation departs from the papers, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Servers coordinate",
        "In the paper, the client contacts the replicas itself. Here it contacts one server, which acts on its \
         behalf, as in modern stores; the tag still identifies the client.",
    ),
    (
        "Tags also identify the client's operation",
        "A client that never learned the outcome of a write may reuse the same number. The algorithm treats it \
         as a new client.",
    ),
    (
        "Coordinators give up",
        "The paper waits forever. Here the client gets a reply after a few attempts, so that the page has \
         something to show: refused if no replica has stored anything, unknown otherwise.",
    ),
    (
        "Reads may skip the quorum",
        "With fewer than a majority of replicas, a cp read answers after at most one round trip, without writing \
         back what it read: fast, but possibly stale (the EL of PACELC). A write always needs a majority.",
    ),
    ("The initial value is stored too", "A read before the first write also takes two round trips."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "the register relies on disks: a server that loses its disk forgets values that it reported as stored",
)];
