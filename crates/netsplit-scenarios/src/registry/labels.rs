//! The labels that forms show for parameters and flaws. Protocols that share a name share its label.

use netsplit_words::{told, word};

/// Each name in documents, with its label in English.
static LABELS: &[(&str, &str)] = &[
    // Parameters.
    ("accept_quorum", word!("Servers needed to accept")),
    ("anti_entropy", word!("Anti-entropy")),
    ("anti_entropy_interval", word!("Anti-entropy interval")),
    ("attempts", word!("Attempts per request")),
    ("backtracking", word!("Log backtracking")),
    ("behaviour", word!("Server behaviour")),
    ("check_quorum", word!("Step down without a majority")),
    ("checkpoint_interval", word!("Checkpoint interval")),
    ("client_moves_on", word!("Client moves on")),
    ("client_retry", word!("Client retry interval")),
    ("client_timeout", word!("Client timeout")),
    ("clock_drift_bound", word!("Clock drift bound")),
    ("code", word!("Protocol script")),
    ("data_type", word!("Data type")),
    ("design", word!("Design choice")),
    ("disregard_request_vote", word!("Ignore disruptive candidates")),
    ("election_timeout_max", word!("Maximum election timeout")),
    ("election_timeout_min", word!("Minimum election timeout")),
    ("failover", word!("Automatic failover")),
    ("failover_timeout", word!("Failover timeout")),
    ("handoff_interval", word!("Handoff interval")),
    ("heartbeat_interval", word!("Heartbeat interval")),
    ("hinted_handoff", word!("Hinted handoff")),
    ("interval", word!("Gossip interval")),
    ("k", word!("Contacts before stopping (k)")),
    ("leader_noop", word!("No-op at the start of a term")),
    ("max_entries_per_append", word!("Entries per message")),
    ("members", word!("Initial members")),
    ("n", word!("Replicas per key (N)")),
    ("pre_vote", word!("Pre-vote")),
    ("failure_detector", word!("Failure detector")),
    ("probe_interval", word!("Probe interval")),
    ("propagation", word!("Write propagation")),
    ("quorum", word!("Kind of quorum")),
    ("r", word!("Read quorum (R)")),
    ("read_mode", word!("Read mode")),
    ("read_repair", word!("Read repair")),
    ("reconcile", word!("Conflict resolution")),
    ("reconciliation", word!("Conflict resolution")),
    ("replica_timeout", word!("Replica timeout")),
    ("request_timeout", word!("Request timeout")),
    ("retry_interval", word!("Retry interval")),
    ("ring", word!("Ring layout")),
    ("status_interval", word!("Status interval")),
    ("sync_writes", word!("Sync writes to disk")),
    ("view_change_timeout", word!("View change timeout")),
    ("virtual_nodes", word!("Virtual nodes")),
    ("w", word!("Write quorum (W)")),
    ("reconfiguration", word!("Joint consensus")),
    ("snapshot_threshold", word!("Entries between snapshots")),
    ("trailing_entries", word!("Entries kept after a snapshot")),
    ("snapshot_size", word!("Extra bytes in a snapshot")),
    ("snapshot_chunk", word!("Bytes per snapshot chunk")),
    ("flexible", word!("Flexible quorums")),
    ("follower_reads", word!("Reads at followers")),
    ("leader_disk", word!("Leader's disk")),
    ("preset", word!("Behaves as")),
    ("gc_grace", word!("Grace period of tombstones")),
    ("read_level", word!("Read level")),
    ("write_level", word!("Write level")),
    ("speculative_retry", word!("Speculative retry")),
    ("hint_window", word!("Hint window")),
    ("region_n", word!("Replicas in this region")),
    ("forward_writes", word!("Followers forward writes")),
    ("batch_reads", word!("Reads share a round")),
    ("strict_reconfiguration", word!("Refuse risky changes of members")),
    ("empty_disk_stays_out", word!("An empty disk stays out")),
    ("etcd_timers", word!("Timers as in etcd")),
    ("skip_dead_coordinator", word!("Clients skip a dead coordinator")),
    ("client_timestamps", word!("Timestamps from clients")),
    ("client_routing", word!("Where clients send requests")),
    ("add_with_quorum", word!("Add members while one is down")),
    ("vote_at_start", word!("Vote right after a start")),
    ("first_leader", word!("First leader")),
    ("read_timeout", word!("Read timeout")),
    ("down_after", word!("Silence until a replica is down")),
    ("relay_writes", word!("One copy to each region")),
    ("round_robin", word!("Clients take servers in turn")),
    // Flaws.
    ("direct-switch", word!("Switches configuration directly")),
    ("change-before-commit", word!("Changes members before its first commit")),
    ("snapshot-without-sessions", word!("Snapshots omit sessions")),
    ("lease-outlives-transfer", word!("Lease outlives a transfer")),
    ("accept-below-promise", word!("Accept despite a promise")),
    ("accept-twice", word!("Accept two requests per number")),
    ("ack-before-durable", word!("Acknowledge before syncing")),
    ("always-truncate", word!("Truncate without a conflict")),
    ("believe-anything", word!("Adopt older values")),
    ("blind-repair", word!("Repair without comparing")),
    ("commit-last-index", word!("Commit unconfirmed entries")),
    ("commit-old-terms", word!("Commit entries of old terms")),
    ("count-stale-votes", word!("Count stale votes")),
    ("dots-reused", word!("Reuse names of writes")),
    ("first-reply", word!("Trust the first reply")),
    ("hints-dropped", word!("Lose hints on restart")),
    ("longest-log-wins", word!("Vote for the longer log")),
    ("majority-of-live", word!("Count only live servers")),
    ("merge-by-sum", word!("Merge counters by adding")),
    ("no-election-restriction", word!("Vote without comparing logs")),
    ("promise-not-persisted", word!("Forget promises on restart")),
    ("propose-own-value", word!("Ignore accepted values")),
    ("quorums-need-not-meet", word!("Use quorums that need not overlap")),
    ("read-without-write-back", word!("Read without writing back")),
    ("reply-before-durable", word!("Reply before syncing")),
    ("small-quorums", word!("Use quorums of f + 1")),
    ("tag-without-client", word!("Omit the writer from tags")),
    ("take-over-lowest", word!("Adopt the lowest ballot")),
    ("timeout-is-failure", word!("Report a timeout as failure")),
    ("unproven-new-view", word!("Trust a new view without proof")),
    ("unproven-view-change", word!("Trust a view change without proof")),
    ("vote-not-persisted", word!("Forget the vote on restart")),
    ("vote-reset-in-term", word!("Forget the vote when a leader is heard")),
];

/// The label of a parameter or flaw in the reader's language, or its name if it has none.
pub fn label(name: &str) -> &str {
    LABELS.iter().find(|(known, _)| *known == name).map_or(name, |(_, label)| told(label))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::LABELS;
    use crate::registry::protocols;

    #[test]
    fn every_parameter_and_flaw_has_a_label_and_no_label_is_unused() {
        let params = protocols().flat_map(|about| about.params).map(|param| param.name);
        let flaws = protocols().flat_map(|about| about.flaws).map(|flaw| flaw.name);
        let labelled: BTreeSet<_> = LABELS.iter().map(|(name, _)| *name).collect();
        assert_eq!(labelled, params.chain(flaws).collect::<BTreeSet<_>>());
    }
}
