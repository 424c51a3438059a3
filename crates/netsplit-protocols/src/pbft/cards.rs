//! The PBFT cards: short summaries of its rules, its model and its departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§4",
        "Out of 3f + 1 servers, f may lie. A quorum is 2f + 1 servers, so two quorums always have an honest \
         server in common. Any f + 1 servers include an honest one.",
    ),
    (
        "§4.1",
        "A client sends its request to the primary and, after a timeout, to all servers. It accepts an answer \
         once f + 1 servers give the same one.",
    ),
    (
        "§4.2",
        "Pre-prepare: the primary assigns a sequence number to a request. A backup accepts only one request per \
         number in a view.",
    ),
    (
        "§4.2",
        "Prepare: the backups exchange votes. A request that a quorum accepts is prepared, and no other can be \
         prepared with its number in this view.",
    ),
    (
        "§4.2",
        "Commit: all servers tell each other that the request is prepared. Once a quorum has prepared it, it is \
         committed and stays committed in every later view. Each server executes it after all lower numbers, \
         then replies.",
    ),
    (
        "§4.3",
        "Every few requests, the servers compare their states. A state signed by a quorum is a stable \
         checkpoint: older messages are discarded, and a server that missed them copies the state.",
    ),
    (
        "§4.4",
        "A server that waits too long for a request asks for the next view, whose primary is the next server, \
         and reports what it has prepared, with proofs.",
    ),
    (
        "§4.4",
        "Once a quorum has asked, the new primary starts the view and re-proposes everything that any of them \
         has prepared. All servers verify this.",
    ),
];

/// The assumptions, and the guarantees that hold under them.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    (
        "assumptions about servers",
        "At most f of them lie, where n = 3f + 1: none of three, one of four, two of seven. Liars may stay \
         silent, contradict themselves, and collude.",
    ),
    (
        "signature assumptions",
        "Signatures cannot be forged: a server can neither invent a client's request nor quote something that \
         another server has not said. Here this is assumed, and no bytes are actually signed.",
    ),
    (
        "disk assumptions",
        "Honest servers may crash, pause and restart at any time. Their durable writes survive; a server that \
         loses its disk counts as a liar.",
    ),
    ("network assumptions", "Messages may be slow, lost, duplicated or out of order."),
    ("clock assumptions", "Nothing for safety."),
    (
        "timing assumptions, for progress only",
        "Messages and disk writes take much less time than view_change_timeout, at least after it has doubled a \
         few times.",
    ),
    (
        "always promises",
        "Honest servers execute the same requests in the same order, each once, and clients see linearizable answers.",
    ),
    (
        "promises while 2f + 1 honest servers are well connected",
        "Requests are answered once an honest server is the primary, after at most f + 1 view changes.",
    ),
    (
        "does not promise",
        "Answers from fewer servers; the order of concurrent requests, which a lying primary may choose; \
         confidentiality, since liars can read everything.",
    ),
];

/// Where this implementation departs from the paper, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Servers have disks",
        "The paper counts a server that restarts as faulty. Here a server stores what it has agreed to before it \
         says so, and comes back as a lagging server, not as a liar.",
    ),
    (
        "Messages carry requests and states, not their digests",
        "They are small here, so a proof that a request is committed is all that a server needs to execute it.",
    ),
    (
        "Any number of servers",
        "The paper uses 3f + 1. For other cluster sizes, the quorum is the smallest size at which any two \
         quorums have an honest server in common.",
    ),
    (
        "The primary waits, too",
        "In the paper, only backups have a timer for requests. Here a primary that makes no progress also asks \
         for a view change.",
    ),
    (
        "Omitted",
        "Batching, tentative execution, unordered reads, message authentication codes in place of signatures, \
         and proactive recovery: they make PBFT faster or safer, but do not change how it reaches agreement.",
    ),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "a server that lost its disk has forgotten what it agreed to, and counts as a liar",
)];
