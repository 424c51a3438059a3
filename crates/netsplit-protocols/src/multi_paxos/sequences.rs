//! What the lines of a sequence need to know of Multi-Paxos.

use netsplit_sim::describe::sequence_facts::{Clocks, ConsensusFacts, SequenceFacts};

use super::about::timer;
use super::config::Config;
use super::message::kind;
use super::rules;

pub(super) fn facts(config: &Config) -> SequenceFacts {
    SequenceFacts {
        timers: &[("election", timer::ELECTION), ("heartbeat", timer::HEARTBEAT)],
        client_timers: &[timer::CLIENT_TIMEOUT, timer::CLIENT_RETRY],
        messages: &[
            ("prepare", kind::PREPARE),
            ("vote request", kind::PREPARE),
            ("promise", kind::PROMISE),
            ("vote", kind::PROMISE),
            ("accept", kind::ACCEPT),
            ("entries", kind::ACCEPT),
            ("accepted", kind::ACCEPTED),
            ("ack", kind::ACCEPTED),
            ("refusal", kind::REFUSED),
            ("heartbeat", kind::HEARTBEAT),
        ],
        answers: &[kind::PROMISE, kind::ACCEPTED, kind::REFUSED, kind::ASK],
        routine: &[kind::HEARTBEAT],
        objections: &[rules::REFUSE_PREPARE, rules::REFUSE_ACCEPT],
        noteworthy: &[rules::FILL_HOLE, rules::DISCARD_REPORTED],
        repairs_late: false,
        own_limits: &[],
        clocks: Clocks::Unread,
        script: None,
        consensus: Some(ConsensusFacts {
            epoch: "ballot",
            election: timer::ELECTION,
            heartbeat: timer::HEARTBEAT,
            promise: None,
            contact: None,
            vote_request: kind::PREPARE,
            votes: &[rules::PROMISE],
            commits: &[rules::LEARN],
            delays: &[],
            promises_needed: Some(config.phase_1_quorum() as usize),
            reproposal: Some(rules::TAKE_OVER),
            election_section: "§2.2",
            leader_section: "§3",
            followers_take_writes: false,
            followers_take_reads: false,
        }),
    }
}
