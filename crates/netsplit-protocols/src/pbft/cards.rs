//! The PBFT cards: short summaries of its rules, its model and its departures from the paper.

use netsplit_sim::describe::Assumption;

/// A summary of the rules.
pub(super) const RULE_CARD: &[(&str, &str)] = &[
    (
        "§4",
        "Of 3f + 1 servers f may lie. 2f + 1 are a quorum: two quorums always have an honest server in common. \
         f + 1 servers cannot all be liars.",
    ),
    (
        "§4.1",
        "A client sends its request to the primary, and after a while to everybody. It believes an answer that f + 1 \
         servers give alike.",
    ),
    (
        "§4.2",
        "Pre-prepare: the primary gives a request a number. A backup agrees to one request for each number of a view.",
    ),
    (
        "§4.2",
        "Prepare: the backups tell each other. What a quorum agrees to is prepared, and nothing else can be under its \
         number in this view.",
    ),
    (
        "§4.2",
        "Commit: all tell each other that it is prepared. What a quorum has prepared is committed, and stays so in every \
         later view. Each server executes it after all lower numbers, and replies.",
    ),
    (
        "§4.3",
        "Every few numbers the servers compare their states. One that a quorum has signed is a stable checkpoint: older \
         messages are forgotten, and who has missed them takes over the state.",
    ),
    (
        "§4.4",
        "A server that waits too long for a request asks for the next view, which has the next server as its primary, \
         and tells with proofs what it has prepared.",
    ),
    (
        "§4.4",
        "Once a quorum asks, the new primary begins the view, and proposes again whatever any of them has prepared. All \
         check that it does.",
    ),
];

/// The assumptions, and the guarantees that hold under them.
pub(super) const MODEL_CARD: &[(&str, &str)] = &[
    (
        "assumes of the servers",
        "At most f of them lie, where n = 3f + 1: none of three, one of four, two of seven. Liars may say nothing, \
         contradict themselves, and work together.",
    ),
    (
        "assumes of signatures",
        "Nobody can sign for another: a server can neither make up a client's request nor quote what another server has \
         not said. Here that is given, and no bytes are signed.",
    ),
    (
        "assumes of disks",
        "The others may crash, pause and restart at any time. What they wrote durably stays; one that loses its disk \
         counts as a liar.",
    ),
    ("assumes of the network", "Messages may be slow, lost, duplicated or out of order."),
    ("assumes of clocks", "Nothing for safety."),
    (
        "assumes of time, for progress only",
        "Messages and disks take much less time than view_change_timeout, or will do so after that has doubled a few \
         times.",
    ),
    (
        "promises always",
        "Honest servers execute the same requests in the same order, each once, and clients see linearizable answers.",
    ),
    (
        "promises while 2f + 1 honest servers are well linked",
        "Requests are answered, at the latest after f + 1 view changes, when an honest server is the primary.",
    ),
    (
        "does not promise",
        "Answers from fewer servers; which of several requests comes first, where a lying primary may choose; secrets, \
         since liars read everything.",
    ),
];

/// Where this implementation departs from the paper, and why.
pub(super) const DEPARTURES: &[(&str, &str)] = &[
    (
        "Servers have disks",
        "The paper counts a server that restarts as faulty. Here it writes down what it has agreed to before it says so, \
         and comes back as a late server, not as a liar.",
    ),
    (
        "Messages carry requests and states, not their digests",
        "They are small here. So a proof that something is committed is all that a server needs to execute it.",
    ),
    (
        "Any number of servers",
        "The paper has 3f + 1. With other numbers a quorum is the fewest servers of which two such sets have an honest \
         one in common.",
    ),
    (
        "The primary waits, too",
        "In the paper only backups have a timer for requests. Here a primary that gets nothing done asks for another \
         view itself.",
    ),
    (
        "Left out",
        "Batches, tentative execution, reads that are not ordered, message authentication codes in place of signatures, \
         and proactive recovery: they make PBFT faster or safer, and do not change how it agrees.",
    ),
];

/// Faults under which the properties need not hold.
pub(super) const INTOLERABLE: &[(Assumption, &str)] = &[(
    Assumption::StableStorage,
    "a server that lost its disk has forgotten what it agreed to, and counts as a liar",
)];
