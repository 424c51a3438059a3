//! Which events prove the violations and the decisions of Raft. The positions refer to the sentences in `rules.rs`.

use netsplit_sim::describe::evidence::Test::{AtLeast, Same};
use netsplit_sim::describe::evidence::{Clue, Evidence};

use super::rules;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: &[
        // The other election, or the other vote, of the term.
        Clue::first(rules::TWO_LEADERS, rules::BECOME_LEADER, &[Same(0, 0), Same(3, 2)]),
        Clue::first(rules::VOTED_TWICE, rules::GRANT_VOTE, &[Same(0, 0), Same(2, 3)]),
        Clue::first(rules::VOTED_TWICE, rules::START_ELECTION, &[Same(0, 0), Same(2, 3)]),
        Clue::first(rules::VOTED_TWICE, rules::PRE_VOTE_WON, &[Same(0, 0), Same(1, 3)]),
        Clue::first(rules::LOGS_DIFFER, rules::BECOME_LEADER, &[Same(3, 2)]),
        Clue::last(rules::LOGS_DIFFER, rules::BECOME_LEADER, &[Same(3, 2)]),
        Clue::last(rules::LEADER_REWROTE, rules::BECOME_LEADER, &[Same(0, 0)]),
        // The commit of the entry, and how the server came by its own.
        Clue::first(rules::LEADER_INCOMPLETE, rules::COMMIT, &[AtLeast(1, 2)]),
        Clue::first(rules::LEADER_INCOMPLETE, rules::COMMIT_OLD_TERM, &[AtLeast(1, 2)]),
        Clue::first(rules::APPLIED_DIFFERENTLY, rules::COMMIT, &[AtLeast(1, 1)]),
        Clue::last(rules::APPLIED_DIFFERENTLY, rules::TAKE_REQUEST, &[Same(0, 0), Same(2, 1)]),
        Clue::last(rules::APPLIED_DIFFERENTLY, rules::APPEND, &[Same(0, 0), AtLeast(3, 1)]),
        Clue::last(rules::TOOK_FOR_COMMITTED, rules::BECOME_LEADER, &[Same(0, 0)]),
        Clue::last(rules::EXECUTED_TWICE, rules::INSTALL_SNAPSHOT, &[Same(0, 1)]),
        Clue::first(rules::EXECUTED_TWICE, rules::APPLY_REPEATED, &[Same(1, 2)]),
        // How the server entered the term.
        Clue::last(rules::TERM_FELL, rules::ADOPT_TERM, &[Same(0, 0), Same(2, 1)]),
        Clue::last(rules::TERM_FELL, rules::START_ELECTION, &[Same(0, 0), Same(2, 1)]),
    ],
    quorums: &[
        Clue::first(rules::BECOME_LEADER, rules::COUNT_VOTE, &[Same(0, 0), Same(3, 3)]),
        Clue::first(rules::COMMIT, rules::ACKNOWLEDGED, &[Same(0, 0), AtLeast(2, 1)]),
        Clue::first(rules::COMMIT_OLD_TERM, rules::ACKNOWLEDGED, &[Same(0, 0), AtLeast(2, 1)]),
    ],
    flaws: &[
        rules::COUNT_STALE_VOTE,
        rules::COUNT_OLD_REPLICAS,
        rules::FORGET_VOTE,
        rules::RESET_VOTE,
        rules::REPLY_EARLY,
        rules::COUNT_LIVE_ONLY,
        rules::COMMIT_UNCONFIRMED,
        rules::SWITCH_DIRECTLY,
        rules::CHANGE_EARLY,
        rules::FORGET_SESSIONS,
        rules::KEEP_LEASE,
        rules::VOTE_FOR_OLDER_LOG,
        rules::TRUNCATE_NEEDLESSLY,
    ],
    rejections: &[
        rules::REFUSE_APPEND,
        rules::REFUSE_STALE_TERM,
        rules::REFUSE_VOTE_GIVEN,
        rules::REFUSE_VOTE_LOG,
        rules::PRE_VOTE_REFUSE_LEADER,
        rules::PRE_VOTE_REFUSE_LOG,
    ],
};
