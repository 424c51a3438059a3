//! Raft's cards: short summaries of its rules, its model and its departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§5.1",
        "A server that sees a higher term adopts it and becomes a follower. Messages from older terms are \
         refused.",
    ),
    (
        "§5.2",
        "A server that hears from no leader for an election timeout enters a new term, votes for itself \
         and asks all others for their votes.",
    ),
    (
        "§5.2",
        "A server votes once in a term, for the first candidate that asks and may win. With the votes of a \
         majority of all servers a candidate becomes leader.",
    ),
    (
        "§5.3",
        "The leader appends commands to its log and sends them to all. A follower accepts new entries only \
         if it has the entry that comes before them.",
    ),
    ("§5.3", "A follower deletes entries only where a new one conflicts; the leader never deletes any."),
    (
        "§5.4.1",
        "A server does not vote for a candidate whose log is less up-to-date than its own: the candidate's \
         last entry has an older term, or it has the same term and the candidate's log is shorter.",
    ),
    (
        "§5.4.2",
        "An entry is committed once its leader, still in that entry's term, has it on a majority. \
         Older entries are committed with it, never by counting.",
    ),
    ("Figure 2", "Term, vote and log are on disk before a server sends an answer that depends on them."),
    (
        "§8",
        "A retried command takes effect once. A read outside the log needs a proof that the \
         leader still leads.",
    ),
];

/// The assumptions, and the guarantees that apply while they hold.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    ("assumes of the network", "Messages may be slow, lost, duplicated or out of order; none are forged."),
    ("assumes of servers", "They may crash, pause and restart at any time. What was written durably stays."),
    (
        "assumes of clocks",
        "Nothing for safety: Raft never reads the time of day. Lease reads need clocks that drift \
         less than clock_drift_bound and are not set, and timers that are not fired by hand.",
    ),
    (
        "assumes of time, for progress only",
        "Messages, disks and heartbeats take much less time than any election timeout, and these timeouts \
         are spread, so that two servers seldom stand for election at once.",
    ),
    (
        "promises always",
        "The five safety properties, and linearizable answers unless read_mode is local, whatever is cut, \
         slow or down.",
    ),
    (
        "promises while a majority is well linked",
        "A leader is elected and requests are answered. Well linked means that these servers all reach \
         each other, and that any other server that reaches one of them is linked with all, in both \
         directions: otherwise it can depose leader after leader (Howard and Abraham 2020).",
    ),
    (
        "does not promise",
        "Answers on a side without a majority; which operation of several at once comes first; \
         what became of a request that timed out.",
    ),
];

/// Where this implementation departs from the paper, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "RPCs are pairs of one-way messages",
        "A reply names what it answers, since replies can come late, twice or out of order here.",
    ),
    (
        "RequestVote waits for the disk",
        "It reports a term, a vote and a log that must survive a crash. The paper requires this wait before replies.",
    ),
    (
        "New entries wait for the answer to those before",
        "One AppendEntries with entries is under way per follower; a heartbeat repeats it once a \
         whole round has gone unanswered. This bounds the traffic on slow links.",
    ),
    (
        "No snapshots and no membership changes",
        "§6 and §7 of the paper are not part of this playground yet; only the rule of §6 against \
         disruptive servers is.",
    ),
    ("Local reads", "With read_mode local only a server that believes itself leader answers."),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[
    (
        Assumption::StableStorage,
        "Raft relies on disks: a server that lost its disk can vote twice in a term and forget \
         entries that were counted on it",
    ),
    (
        Assumption::BoundedDrift,
        "lease reads rely on clocks that drift less than clock_drift_bound; everything else in \
         Raft does not",
    ),
    (
        Assumption::GenuineMessages,
        "Raft trusts every message between servers: anyone who can forge one can depose a leader, and do \
         worse",
    ),
];
