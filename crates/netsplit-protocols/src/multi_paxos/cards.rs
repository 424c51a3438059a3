//! The Multi-Paxos cards: short summaries of its rules, its model and its departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§2.2, phase 1",
        "A proposer chooses a ballot above all that it knows and asks for promises. An acceptor promises to accept \
         nothing below this ballot, unless it has promised a higher one, and tells what it has accepted.",
    ),
    (
        "§2.2, phase 2",
        "With promises from a majority the proposer asks everybody to accept a value: the one with the highest ballot \
         that the promises told of, since it may be chosen already. Only where there is none may it propose its own.",
    ),
    ("§2.2, phase 2", "An acceptor accepts a proposal unless it has promised a higher ballot."),
    ("§2.3", "A value is chosen once a majority has accepted it in one ballot. That never changes again."),
    ("§2.4", "Two proposers can take the promises away from each other for ever, so one server leads."),
    ("§2.5", "Promises and accepted proposals are on disk before they are told."),
    (
        "§3",
        "A leader needs phase 1 only once, for all entries that follow. After that a request takes one round trip. \
         Where a new leader finds a hole in the log, it proposes nothing for that entry.",
    ),
];

/// The assumptions, and the guarantees that hold under them.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    ("assumes of the network", "Messages may be slow, lost, duplicated or out of order; none are forged."),
    ("assumes of servers", "They may crash, pause and restart at any time. What was written durably stays."),
    ("assumes of clocks", "Nothing for safety: they only decide when a server asks for promises."),
    (
        "assumes of time, for progress only",
        "Messages, disks and heartbeats take much less time than any election timeout, and these timeouts are spread.",
    ),
    ("promises always", "One value for each entry, and linearizable answers, whatever is cut, slow or down."),
    (
        "promises while a majority is well linked",
        "A leader is found and requests are answered: an asynchronous system cannot promise that without such an \
         assumption (Fischer, Lynch and Paterson 1985).",
    ),
    (
        "does not promise",
        "Answers on a side without a majority; which operation of several at once comes first; what became of a \
         request that timed out.",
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
        "A new leader that lacks some learns them with the promises instead of proposing them once more.",
    ),
    (
        "Leaders are found by silence",
        "The paper leaves open how. With Raft's timeouts both can be compared under the same faults.",
    ),
    ("No snapshots and no membership changes", "The log is kept whole, and the servers stay the same."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "Paxos relies on disks: a server that lost its disk has forgotten what it promised and accepted, and a chosen \
     value may be replaced",
)];
