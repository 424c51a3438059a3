//! The rules of Raft that a run can break on purpose.

use crate::kit::params::flaws;

flaws! {
    /// Rules broken on purpose, each caught by a property.
    pub struct Flaws {
        commit_old_terms:
            "A leader commits entries from older terms by counting replicas, violating §5.4.2 (Figure 8).",
        vote_not_persisted:
            "A restarted server forgets its vote and can vote again in the same term, violating Figure 2.",
        reply_before_durable:
            "Servers reply before the data that they acknowledge is on disk, violating Figure 2.",
        majority_of_live:
            "A majority is counted among the servers heard from recently instead of all servers, violating §5.2 \
             and §5.3.",
        count_stale_votes:
            "A candidate counts votes that it received in an older term, violating §5.1 and §5.2.",
        commit_last_index:
            "A follower treats its whole log up to leaderCommit as committed, even entries that this leader has \
             not confirmed, violating rule 5 of AppendEntries in Figure 2.",
        direct_switch:
            "Several voters change at once without a joint configuration, so two majorities need not overlap, violating §6 (Figure 10).",
        change_before_commit:
            "A new leader changes the configuration before it has committed an entry of its own term: the bug in \
             single-server changes that was found in 2015.",
        snapshot_without_sessions:
            "A snapshot omits the clients' sessions, so a retried command can take effect twice, violating dissertation §5.1.",
        lease_outlives_transfer:
            "A leader keeps its lease when it hands over, although its successor does not wait for the lease to end, \
             violating dissertation §6.4.1.",
        no_election_restriction:
            "A voter does not compare logs, violating §5.4.1.",
        longest_log_wins:
            "A voter compares only the lengths of logs, and not their last terms, violating §5.4.1.",
        vote_reset_in_term:
            "A follower forgets its vote whenever it hears from a leader of its term, violating Figure 2.",
        always_truncate:
            "A follower drops all that follows the entries it receives, even without a conflict, \
             violating rule 3 of AppendEntries in Figure 2.",
    }
}
