//! What the lines of a sequence need to know of Raft.

use netsplit_sim::describe::sequence_facts::{Clocks, ConsensusFacts, SequenceFacts};

use super::about::timer;
use super::choices::{FollowerReads, ReadMode};
use super::config::Config;
use super::message::kind;
use super::rules;

pub(super) fn facts(config: &Config) -> SequenceFacts {
    SequenceFacts {
        timers: &[
            ("election", timer::ELECTION),
            ("heartbeat", timer::HEARTBEAT),
            ("quorum check", timer::QUORUM),
            ("order", timer::ORDER),
        ],
        client_timers: &[timer::CLIENT_TIMEOUT, timer::CLIENT_RETRY],
        messages: &[
            ("vote request", kind::REQUEST_VOTE),
            ("RequestVote", kind::REQUEST_VOTE),
            ("vote", kind::REQUEST_VOTE_REPLY),
            ("pre-vote request", kind::PRE_VOTE),
            ("pre-vote", kind::PRE_VOTE_REPLY),
            ("entries", kind::APPEND_ENTRIES),
            ("AppendEntries", kind::APPEND_ENTRIES),
            ("heartbeat", kind::HEARTBEAT),
            ("ack", kind::APPEND_ENTRIES_REPLY),
            ("snapshot", kind::INSTALL_SNAPSHOT),
            ("snapshot ack", kind::INSTALL_SNAPSHOT_REPLY),
            ("TimeoutNow", kind::TIMEOUT_NOW),
            ("ReadIndex", kind::READ_INDEX),
            ("ReadIndex reply", kind::READ_INDEX_REPLY),
            ("forwarded request", kind::PROPOSAL),
        ],
        answers: &[
            kind::REQUEST_VOTE_REPLY,
            kind::PRE_VOTE_REPLY,
            kind::APPEND_ENTRIES_REPLY,
            kind::INSTALL_SNAPSHOT_REPLY,
            kind::READ_INDEX_REPLY,
        ],
        routine: &[kind::HEARTBEAT],
        objections: &[
            rules::PRE_VOTE_REFUSE_LEADER,
            rules::PRE_VOTE_REFUSE_LOG,
            rules::DISREGARD_REQUEST_VOTE,
            rules::REFUSE_VOTE_GIVEN,
            rules::REFUSE_VOTE_LOG,
            rules::REFUSE_STALE_TERM,
            rules::IGNORE_STALE_REPLY,
            rules::TRANSFER_DROPS_REQUEST,
            rules::HOLD_REQUEST,
            rules::REFUSE_AS_LEARNER,
            rules::IGNORE_AS_SPARE,
            rules::STAY_OUT,
        ],
        noteworthy: &[
            rules::DELETE_CONFLICT,
            rules::PROMOTION_WAITS,
            rules::COUNT_STALE_VOTE,
            rules::COMMIT_OLD_TERM,
        ],
        repairs_late: false,
        own_limits: &[rules::REFUSE_ORDER_BUSY],
        clocks: Clocks::of_servers_if(config.read_mode == ReadMode::Lease),
        script: None,
        consensus: Some(ConsensusFacts {
            epoch: "term",
            election: timer::ELECTION,
            heartbeat: timer::HEARTBEAT,
            promise: Some(timer::LEADER_IS_NEAR),
            contact: Some(timer::CONTACT),
            vote_request: kind::REQUEST_VOTE,
            votes: &[rules::GRANT_VOTE, rules::PRE_VOTE_GRANT],
            commits: &[rules::COMMIT, rules::COMMIT_OLD_TERM, rules::LEARN_COMMIT],
            delays: &[rules::OLDER_TERM_NOT_COMMITTED, rules::CHANGE_WAITS],
            promises_needed: None,
            reproposal: None,
            election_section: "§5.2",
            leader_section: "§5.3",
            followers_take_writes: config.forward_writes,
            followers_take_reads: config.forward_writes || config.follower_reads != FollowerReads::Redirect,
        }),
    }
}
