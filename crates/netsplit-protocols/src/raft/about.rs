//! Raft's static metadata: names, shapes, timers and properties.

use netsplit_sim::copies::Precedence;
use netsplit_sim::describe::{About, Facts, LogKind};
use netsplit_sim::history::Function;

use super::cards::{DEPARTURES, INTOLERABLE, MODEL_CARD, RULE_CARD};
use super::config::{PARAMS, ROLLOUTS, TAMPERS};
use super::flaws::FLAWS;
use super::message::{MESSAGES, kind};
use super::orders::ORDERS;
use super::rules::{RULES, refusals};
use crate::kit::tables::{properties, roles, timers};

/// The description of Raft.
pub(super) static ABOUT: About = About {
    name: "raft",
    title: "Raft",
    summary: "Servers agree on one log of commands: they elect a leader, which appends commands and replicates \
              them to a majority before they take effect.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write, Function::Cas],
    orders: ORDERS,
    tampers: TAMPERS,
    params: PARAMS,
    rollouts: ROLLOUTS,
    flaws: FLAWS,
    properties: PROPERTIES,
    rule_card: || RULE_CARD,
    model_card: || MODEL_CARD,
    departures: || DEPARTURES,
    intolerable: INTOLERABLE,
    ..About::NOTHING
};

/// A member that stays out after losing its disk is no worse than one that stays down.
pub(super) static TOLERATING_LOST_DISKS: About = About { intolerable: INTOLERABLE.split_at(1).1, ..ABOUT };

pub(super) fn facts() -> Facts {
    Facts::default()
        .with_leaders([role::LEADER])
        .with_candidates([role::CANDIDATE, role::PRE_CANDIDATE])
        .with_requests([kind::CLIENT_REQUEST])
        .with_log(LogKind::Matching)
        .with_precedence(Some(Precedence::Leader))
        .with_refusals(refusals())
        .with_evidence(super::evidence::EVIDENCE)
}

roles! {
    FOLLOWER: "follower", 'F', Plain, Circle;
    CANDIDATE: "candidate", 'C', Contend, Diamond;
    LEADER: "leader", 'L', Lead, Hexagon;
    PRE_CANDIDATE: "pre-candidate", 'P', Contend, Diamond;
    CLIENT: "client", 'c', Client, Square;
    LEARNER: "learner", 'N', Info, Circle;
    SPARE: "spare", 'S', Plain, Circle;
}

/// The messages that a leader sends to maintain its authority (§5.2).
const WORD_OF_LEADER: [u8; 3] = [kind::HEARTBEAT, kind::APPEND_ENTRIES, kind::INSTALL_SNAPSHOT];

timers! {
    // Runs on followers and candidates. When it expires, they start an election.
    ELECTION: "election timer", on_stage: true, reset_by: WORD_OF_LEADER;
    // Runs on leaders. When it expires, they send heartbeats.
    HEARTBEAT: "heartbeat timer", on_stage: true, reset_by: [];
    // Runs for the minimum election timeout after a message from a leader.
    LEADER_IS_NEAR: "leader-is-near timer", on_stage: false, reset_by: WORD_OF_LEADER;
    // Runs on servers that count their live peers. When it expires, a new counting period starts.
    CONTACT: "contact timer", on_stage: false, reset_by: [];
    // Runs while a client waits for one server. When it expires, the client tries the next.
    CLIENT_RETRY: "client retry timer", on_stage: false, reset_by: [kind::CLIENT_REPLY];
    // Starts with the request. When it expires, the client gives up.
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::CLIENT_REPLY];
    // Runs on leaders that wait for a majority to acknowledge their heartbeats. When it expires, they step down.
    QUORUM: "quorum check timer", on_stage: false, reset_by: [kind::APPEND_ENTRIES_REPLY];
    // Runs on leaders that have accepted an order. It starts the work, and then limits how long it may take.
    ORDER: "order timer", on_stage: false, reset_by: [];
    // Runs for an instant when a snapshot is due.
    SNAPSHOT: "snapshot timer", on_stage: false, reset_by: [];
}

properties! {
    headline ELECTION_SAFETY ("§5.2"), "Election safety": "At most one leader is elected in a given term.";
    headline LEADER_APPEND_ONLY ("§5.3"), "Leader append-only":
        "A leader never overwrites or deletes entries in its log; it only appends new ones.";
    headline LOG_MATCHING ("§5.3"), "Log matching":
        "If two logs contain an entry with the same index and term, they are identical up to that index.";
    headline LEADER_COMPLETENESS ("§5.4"), "Leader completeness":
        "An entry committed in a term is in the logs of the leaders of all higher terms.";
    headline STATE_MACHINE_SAFETY ("§5.4.3"), "State machine safety":
        "If a server has applied an entry at an index, no other server ever applies a different entry at that index.";
    law TERMS_MONOTONE ("§5.1"), "Terms increase": "The current term of a server never decreases.";
    law ONE_VOTE_PER_TERM ("§5.2"), "One vote per term":
        "A server votes for at most one candidate in a given term.";
    law COMMIT_INDEX_MONOTONE ("Figure 2"), "Commit index increases":
        "A server's commit index never decreases while the server is running.";
    law COMMIT_INDEX_TRUE ("§5.4.2"), "Commit index is accurate":
        "Every entry that a server considers committed is on a majority of disks, stored there by a leader in \
         its own term.";
}
