//! Static metadata for Multi-Paxos: names, shapes, timers and properties.

use netsplit_sim::describe::About;
use netsplit_sim::history::Function;

use super::cards::{DEPARTURES, INTOLERABLE, MODEL_CARD, RULE_CARD};
use super::config::{FLAWS, PARAMS};
use super::message::{MESSAGES, kind};
use super::rules::RULES;
use crate::kit::tables::{properties, roles, timers};

/// The description of Multi-Paxos.
pub(super) static ABOUT: About = About {
    name: "multi-paxos",
    title: "Multi-Paxos",
    summary: "Servers agree on one log of commands, entry by entry: a leader proposes a value, and once a \
              majority accepts it, it is chosen forever.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write, Function::Cas],
    params: PARAMS,
    rollouts: &["election_timeout_min", "election_timeout_max", "heartbeat_interval"],
    flaws: FLAWS,
    properties: PROPERTIES,
    rule_card: || RULE_CARD,
    model_card: || MODEL_CARD,
    departures: || DEPARTURES,
    intolerable: INTOLERABLE,
    ..About::NOTHING
};

roles! {
    ACCEPTOR: "acceptor", 'A', Plain, Circle;
    PROPOSER: "proposer", 'P', Contend, Diamond;
    LEADER: "leader", 'L', Lead, Hexagon;
    CLIENT: "client", 'c', Client, Square;
}

timers! {
    // Runs on every server except the leader. When it fires, the server requests promises.
    ELECTION: "election timer", on_stage: true, reset_by: [kind::HEARTBEAT, kind::ACCEPT, kind::PREPARE];
    // Runs on leaders. When it fires, the leader sends heartbeats.
    HEARTBEAT: "heartbeat timer", on_stage: true, reset_by: [];
    // Runs while a client waits for one server. When it fires, the client tries the next.
    CLIENT_RETRY: "client retry timer", on_stage: false, reset_by: [kind::CLIENT_REPLY];
    // Starts with a request. When it fires, the client gives up.
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::CLIENT_REPLY];
}

properties! {
    headline ONE_VALUE ("§2.1"), "One value chosen": "At most one value is chosen for each log entry.";
    headline ONLY_CHOSEN_LEARNED ("§2.1"), "Only chosen values learned":
        "No server learns a value that has not been chosen.";
    law PROMISES_KEPT ("§2.2"), "Promises kept":
        "An acceptor never accepts a ballot lower than one it has promised, and never forgets a promise.";
    law ONE_PROPOSAL ("§2.2"), "One proposal per ballot": "In each ballot, at most one value is proposed for an entry.";
}
