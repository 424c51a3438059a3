//! The register's cards: short summaries of its rules, its model and its departures from the papers.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "cp, §3",
        "Every value has a tag: a number, and the writer to break ties. A replica keeps the value of the \
         highest tag it was told.",
    ),
    (
        "cp, §3",
        "A write asks a majority for its tags, takes the next higher number, and has a majority store the \
         value under it.",
    ),
    (
        "cp, §3",
        "A read asks a majority, takes the value of the highest tag, and has a majority store that before it \
         answers: whoever reads later sees it too.",
    ),
    (
        "cp",
        "A server that cannot finish the first round trip refuses the request: nothing was stored. One \
         that cannot finish the second answers that the outcome is unknown.",
    ),
    ("ap", "A replica answers from what it has, at once, and then tells all others."),
    (
        "ap",
        "Replicas compare their stores from time to time and merge what differs, so they become the same \
         after a wall is gone.",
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
        "With failover the primary drops backups that do not answer, and backups replace a primary that \
         they do not hear from. Both are right only if a silent server has really crashed.",
    ),
    (
        "ca",
        "A backup that was down or dropped may have missed writes. It may lead only after a primary has \
         brought it up to date, or once all servers are back and none has a later write.",
    ),
];

/// The assumptions, and the guarantees that apply while they hold.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    (
        "assumes of the network",
        "Messages may be slow, lost, duplicated or out of order; none are forged. ca with failover needs more: \
         all servers have the same timeouts, and whoever is up is heard before they run out.",
    ),
    (
        "assumes of servers",
        "They may crash, pause and restart. What was written durably stays. ca with failover mistakes a pause for a crash.",
    ),
    ("assumes of clocks", "Nothing, except lww: there the order of writes is the order of the clocks."),
    (
        "cp promises",
        "Linearizability, always, except to reads that ask fewer replicas than a majority. An answer as long \
         as a majority is up and linked; never on a side without one.",
    ),
    (
        "ap promises",
        "An answer from every server that is up, always, unless the client asks for more replicas than that \
         one. Replicas that have heard of the same updates are the same. Not linearizability, with or without \
         a wall.",
    ),
    (
        "ca promises",
        "Linearizability, always. Writes are answered only while all servers are up and linked: one backup \
         that is down, paused or cut off stops them. Reads need only the primary.",
    ),
    (
        "ca with failover promises",
        "Linearizability and answers in spite of crashes, as long as a server is up that has missed no write, \
         or once all are back. A wall, a pause or a slow link can make two primaries: both answer, and writes \
         that one of them acknowledged are lost.",
    ),
    (
        "does not promise",
        "cp, ap: compare-and-set, which needs consensus. Any design: what became of a request that was \
         answered with “unknown” or not at all.",
    ),
];

/// Where this implementation departs from the papers, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Servers coordinate",
        "In the paper the client itself asks the replicas. Here it asks one server, which does it for the \
         client, as stores of today do; the tag still names the client.",
    ),
    (
        "A tag names the client's operation too",
        "A client that never learned what became of a write may take the same number again. To the \
         algorithm it is a new client.",
    ),
    (
        "Coordinators give up",
        "The paper waits forever. Here a client is told after some attempts, so that a page has something to \
         show: refused if nobody has stored anything, unknown otherwise.",
    ),
    (
        "Reads may ask for less",
        "With fewer than a majority of replicas a cp read answers after one round trip, or none, without \
         storing what it read: quick, and perhaps stale (the EL of PACELC). A write always takes a majority.",
    ),
    ("The initial value is stored too", "A read before the first write also has two round trips."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "the register relies on disks: a server that lost its disk has forgotten what it said it had stored",
)];
