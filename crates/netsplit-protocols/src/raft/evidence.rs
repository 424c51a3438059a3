//! Which events prove the violations and the decisions of Raft.

use netsplit_sim::describe::evidence::Evidence;

use super::rules;
use crate::kit::tables::clues;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: clues! {
        // The other election, or the other vote, of the term.
        TWO_LEADERS: first BECOME_LEADER, server == first, term == term;
        VOTED_TWICE: first GRANT_VOTE, server == server, term == term;
        VOTED_TWICE: first START_ELECTION, server == server, term == term;
        VOTED_TWICE: first PRE_VOTE_WON, server == server, term == term;
        LOGS_DIFFER: first BECOME_LEADER, term == term;
        LOGS_DIFFER: last BECOME_LEADER, term == term;
        LEADER_REWROTE: last BECOME_LEADER, server == server;
        // The commit of the entry, and how the server came by its own.
        LEADER_INCOMPLETE: first COMMIT, index >= index;
        LEADER_INCOMPLETE: first COMMIT_OLD_TERM, index >= index;
        APPLIED_DIFFERENTLY: first COMMIT, index >= index;
        APPLIED_DIFFERENTLY: last TAKE_REQUEST, server == server, index == index;
        APPLIED_DIFFERENTLY: last APPEND, server == server, index >= index;
        TOOK_FOR_COMMITTED: last BECOME_LEADER, server == server;
        EXECUTED_TWICE: last INSTALL_SNAPSHOT, server == second;
        EXECUTED_TWICE: first APPLY_REPEATED, index == index;
        // How the server entered the term.
        TERM_FELL: last ADOPT_TERM, server == server, term == before;
        TERM_FELL: last START_ELECTION, server == server, term == before;
    },
    quorums: clues! {
        BECOME_LEADER: first COUNT_VOTE, server == server, term == term;
        COMMIT: first ACKNOWLEDGED, server == server, index >= index;
        COMMIT_OLD_TERM: first ACKNOWLEDGED, server == server, index >= index;
    },
    flaws: &[
        ("count-stale-votes", rules::COUNT_STALE_VOTE),
        ("commit-old-terms", rules::COUNT_OLD_REPLICAS),
        ("vote-not-persisted", rules::FORGET_VOTE),
        ("vote-reset-in-term", rules::RESET_VOTE),
        ("reply-before-durable", rules::REPLY_EARLY),
        ("majority-of-live", rules::COUNT_LIVE_ONLY),
        ("commit-last-index", rules::COMMIT_UNCONFIRMED),
        ("direct-switch", rules::SWITCH_DIRECTLY),
        ("change-before-commit", rules::CHANGE_EARLY),
        ("snapshot-without-sessions", rules::FORGET_SESSIONS),
        ("lease-outlives-transfer", rules::KEEP_LEASE),
        ("no-election-restriction", rules::VOTE_FOR_OLDER_LOG),
        ("longest-log-wins", rules::VOTE_FOR_OLDER_LOG),
        ("always-truncate", rules::TRUNCATE_NEEDLESSLY),
    ],
    rejections: &[
        rules::REFUSE_APPEND,
        rules::REFUSE_STALE_TERM,
        rules::REFUSE_VOTE_GIVEN,
        rules::REFUSE_VOTE_LOG,
        rules::PRE_VOTE_REFUSE_LEADER,
        rules::PRE_VOTE_REFUSE_LOG,
    ],
    lies: &[],
    why_not_leader: Some(super::questions::LEADS),
};
