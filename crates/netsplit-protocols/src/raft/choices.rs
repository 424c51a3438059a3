//! The options of Raft's parameters that are neither numbers nor switches.

use crate::kit::params::choices;

choices! {
    /// How reads are served.
    pub enum ReadMode {
        Log = "log", "As a log entry, like a write.";
        ReadIndex = "read_index",
            "By the leader from its own state, once a majority has confirmed that it is still the leader.";
        Lease = "lease",
            "By the leader immediately, as long as a majority has promised not to elect another one; requires \
             low clock drift.";
        Local = "local",
            "By any server that believes it is the leader, without asking the others; results may be stale.";
    }
}

choices! {
    /// How a leader finds the point where a follower's log diverges from its own (§5.3).
    pub enum Backtracking {
        One = "one", "Go back one entry per rejection, as in Figure 2.";
        ConflictTerm = "conflict_term",
            "Go back one term per rejection, using what the follower reports about its log.";
    }
}

choices! {
    /// When a change of voters goes through a joint configuration.
    pub enum Reconfiguration {
        Auto = "auto", "Only if more than one voter changes (dissertation §4.1).";
        Joint = "joint", "Always, as in §6.";
        Explicit = "explicit", "Always, and the cluster stays in it until the order leave-joint.";
    }
}

choices! {
    /// What a follower or learner does with a read.
    pub enum FollowerReads {
        Redirect = "redirect", "It redirects the client to the leader.";
        ReadIndex = "read_index",
            "It asks the leader for its commit index, applies its own log that far, and answers; linearizable.";
        Stale = "stale", "It answers at once from its own state, however old that is.";
    }
}

choices! {
    /// What waits for the leader's own disk.
    pub enum LeaderDisk {
        Parallel = "parallel", "Nothing: the followers can commit entries without it (dissertation §10.2.1).";
        BlocksEntries = "blocks_entries",
            "Entries, but not heartbeats: with a stalled disk there is neither a commit nor an election, as in hashicorp/raft.";
        BlocksAll = "blocks_all", "Entries and heartbeats: a write takes two syncs, and a stalled disk causes an election.";
        BlocksNext = "blocks_next",
            "Everything but the entries that it is syncing: a write takes one sync, and a stalled disk causes an election, as in etcd.";
    }
}

choices! {
    /// Which server a client sends a request to.
    pub enum ClientRouting {
        Leader = "leader", "To the server that answered last, and after client_retry to the next one (§8).";
        RoundRobin = "round_robin",
            "To each running server in turn, as etcd's Go client does. A read is repeated there after client_retry, and a write never.";
        LocalRoundRobin = "local_round_robin", "The same, among the servers of the client's region.";
    }
}
