//! The Multi-Paxos cards: short summaries of its rules, its model and its departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§2.2, phase 1",
        "A proposer picks a ballot higher than any it has seen and asks for promises. Unless it has promised a \
         higher ballot, an acceptor promises to accept no lower one and reports what it has accepted.",
    ),
    (
        "§2.2, phase 2",
        "With promises from a majority, the proposer asks all acceptors to accept a value: the one with the \
         highest ballot reported in the promises, since it may already be chosen. It may propose its own value \
         only if none was reported.",
    ),
    ("§2.2, phase 2", "An acceptor accepts a proposal unless it has promised a higher ballot."),
    (
        "§2.3",
        "A value is chosen once a majority has accepted it in the same ballot. After that it never changes.",
    ),
    ("§2.4", "Two proposers can keep preempting each other forever, so one server acts as leader."),
    ("§2.5", "Promises and accepted proposals are written to disk before they are reported."),
    (
        "§3",
        "A leader runs phase 1 only once for all later entries. After that, a request takes one round trip. If a \
         new leader finds a gap in the log, it proposes a no-op for that entry.",
    ),
];

/// The assumptions, and the guarantees that hold under them.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    ("network assumptions", "Messages may be slow, lost, duplicated or out of order; none are forged."),
    ("server assumptions", "They may crash, pause and restart at any time. Durable writes survive."),
    ("clock assumptions", "Nothing for safety: they only determine when a server asks for promises."),
    (
        "timing assumptions, for progress only",
        "Messages, disk writes and heartbeats take much less time than any election timeout, and these timeouts \
         are spread out.",
    ),
    ("always promises", "One value per entry and linearizable answers, no matter what is cut, slow or down."),
    (
        "promises while a majority is well connected",
        "A leader is elected and requests are answered. Well connected means that these servers all reach each \
         other, and that any other server that reaches one of them is linked with all, in both directions: a \
         server that can send but not receive preempts every leader. An asynchronous system cannot guarantee \
         progress without such an assumption (Fischer, Lynch and Paterson 1985).",
    ),
    (
        "does not promise",
        "Answers on a side without a majority; the order of concurrent operations; the outcome of a request that \
         timed out.",
    ),
];

/// Where this implementation departs from the paper, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Every server has all three roles",
        "Proposer, acceptor and learner share a process, as they do in practice.",
    ),
    (
        "Promises carry chosen entries",
        "A new leader that lacks chosen entries learns them from the promises instead of proposing them again.",
    ),
    (
        "Timeouts trigger leader election",
        "The paper leaves the method open. Using Raft's timeouts lets you compare the two under the same faults.",
    ),
    ("No snapshots and no membership changes", "The whole log is stored, and the set of servers is fixed."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "Paxos relies on disks: a server that lost its disk has forgotten what it promised and accepted, and a chosen \
     value may be replaced",
)];
