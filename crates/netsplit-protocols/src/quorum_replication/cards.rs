//! The cards: short summaries of the rules, the model and the departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§4.2",
        "Each server has several positions on a circle of hash values; a key's position is its own hash.",
    ),
    (
        "§4.3",
        "The first N different servers clockwise from a key are its homes, the head of its preference list.",
    ),
    (
        "§4.4",
        "Each write has a name, and a record of what its writer had read. A version is dropped when \
         another follows it. Concurrent versions stay side by side until a client that has read them \
         writes.",
    ),
    (
        "§4.5",
        "Any server coordinates: it sends a write to all N and answers after W; it asks all N and answers \
         after R. R + W > N makes any two such sets meet.",
    ),
    (
        "§4.6",
        "Sloppy: while servers that store a key cannot be reached, the next ones on the ring stand in for \
         them. Stand-ins count towards R and W, and hand the key over when the others are back.",
    ),
    ("§4.7", "Replicas compare Merkle trees, and exchange only what differs."),
    ("§4.8", "Servers join and leave one by one; keys move only from and to those whose part changes."),
    (
        "§5",
        "After a read the coordinator waits for the other answers, and updates replicas that had old \
            versions.",
    ),
];

/// The assumptions, and the guarantees that hold under them.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    ("assumes of the network", "Messages may be slow, lost, duplicated or out of order; none are forged."),
    (
        "assumes of servers",
        "They may crash, pause and restart at any time. What was written durably stays, unless sync_writes \
         is off.",
    ),
    (
        "assumes of clocks",
        "Nothing with siblings. With last_writer_wins, that clocks agree: the later timestamp wins, whoever \
         wrote later.",
    ),
    (
        "promises always",
        "A version is dropped only for one that follows it; a write is acknowledged only once W servers \
         have it; hints are kept until they are handed over. A write whose request the network duplicates is done once; only if its server crashes before its disk remembers the request can it be done again.",
    ),
    (
        "promises with a strict quorum and R + W > N",
        "No read misses a write that was acknowledged before it began: it returns that write, or what replaced it. \
         Such a store is called regular.",
    ),
    (
        "promises once all is well again",
        "Requests are answered again. With anti-entropy replicas come to hold the same versions; read repair sees \
         to keys that are read, and hinted handoff to what stand-ins have taken.",
    ),
    (
        "does not promise",
        "Linearizability, not even with R + W > N: a write under way can be read as new and then as old. With \
         R + W ≤ N, or where stand-ins count, a read can miss what was acknowledged.",
    ),
];

/// Where this implementation departs from the paper, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Any server names a write",
        "In the paper a write is coordinated by one of the first N. Here a server that is no home coordinates \
         too, and remembers what it has named, so that versions keep an exact past.",
    ),
    (
        "Dotted version vectors",
        "The paper's vector clocks cannot tell apart two writes that reached one server with the same context (Preguiça et al. 2010). A restarted server counts as another actor, so that no name is used \
         twice.",
    ),
    (
        "A client may not learn the name of its own write",
        "A vector that knows one name knows all earlier ones of that server. So where a version that the client has \
         not read stands beside its write, it learns no name, and its next write stands beside both.",
    ),
    (
        "One Merkle tree per pair of servers",
        "The paper keeps one for the range of each virtual node. Here it covers the keys that both are homes \
         of, in 64 slices of the circle.",
    ),
    (
        "News of the ring goes straight to everyone",
        "In the paper servers pass such news on to random others (gossip). Here a server that joins or \
         leaves tells all others, until each has answered.",
    ),
    (
        "Keys move at once",
        "The paper throttles this and confirms each range. Here a server passes keys on when it learns of \
         the change; until they have arrived a read at the new home finds nothing.",
    ),
    (
        "Silence is noticed by the operation under way",
        "A coordinator suspects a server that has not answered within replica_timeout, and only then turns \
         to stand-ins.",
    ),
    ("No deletes", "Nothing can be deleted, so nothing needs tombstones."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "quorums count copies on disks: a server that lost its disk has forgotten writes that were counted on it",
)];
