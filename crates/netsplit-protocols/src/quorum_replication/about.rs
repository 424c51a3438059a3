//! Static metadata for the protocol: names, shapes, timers, orders and properties.

use netsplit_sim::describe::{About, Order};
use netsplit_sim::history::Function;

use super::cards::{DEPARTURES, INTOLERABLE, MODEL_CARD, RULE_CARD};
use super::config::{FLAWS, PARAMS};
use super::message::{MESSAGES, kind};
use super::rules::RULES;
use crate::kit::tables::{properties, roles, timers};

/// Indices into the table of orders.
pub(super) mod order {
    use netsplit_sim::id::OrderName;

    pub(crate) const JOIN: OrderName = OrderName(0);
    #[cfg(test)]
    pub(crate) const LEAVE: OrderName = OrderName(1);
}

/// The description of quorum replication.
pub(super) static ABOUT: About = About {
    name: "quorum-replication",
    title: "Dynamo",
    summary: "Each key is stored on N servers of a ring. A write goes to all of them and waits for W; a read \
              queries all of them and waits for R.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write],
    replica_choice: true,
    orders: ORDERS,
    params: PARAMS,
    flaws: FLAWS,
    properties: PROPERTIES,
    rule_card: || RULE_CARD,
    model_card: || MODEL_CARD,
    departures: || DEPARTURES,
    intolerable: INTOLERABLE,
    ..About::NOTHING
};

const ORDERS: &[Order] = &[
    Order {
        name: "join",
        meaning: "Joins the ring with its virtual nodes and takes over its keys (§4.8.1).",
    },
    Order { name: "leave", meaning: "Leaves the ring and hands off its keys (§4.8.1)." },
];

roles! {
    REPLICA: "replica", 'R', Plain, Circle;
    COORDINATOR: "coordinator", 'C', Lead, Hexagon;
    STAND_IN: "stand-in", 'S', Contend, Diamond;
    OUTSIDE: "not on the ring", 'O', Info, Circle;
    CLIENT: "client", 'c', Client, Square;
}

timers! {
    // Runs while a server coordinates an operation. When it fires, the server checks for missing replies.
    PATIENCE: "patience", on_stage: true, reset_by: [];
    // Runs while a server suspects others of being down. When it fires, the server probes them.
    PROBE: "probe timer", on_stage: false, reset_by: [];
    // Runs while a server holds data for others. When it fires, the server attempts a handoff.
    HANDOFF: "handoff timer", on_stage: true, reset_by: [kind::HANDOFF_ACK];
    // When it fires, a server compares Merkle trees with a peer.
    COMPARE: "comparison timer", on_stage: false, reset_by: [];
    // Runs until all servers have acknowledged a ring change. When it fires, the server announces the change again.
    GOSSIP: "ring timer", on_stage: false, reset_by: [kind::GOSSIP_ACK];
    // Starts with a request. When it fires, the client gives up.
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::ANSWER];
}

properties! {
    headline VERSIONS_ADVANCE ("§4.4"), "Versions advance":
        "A replica drops a version only for one that descends from it (with timestamps: for a later one).";
    headline SIBLINGS_CONCURRENT ("§4.4"), "Siblings are concurrent":
        "No version that a replica stores as a sibling descends from another.";
    headline ACKNOWLEDGED_STORED ("§4.5"), "Acknowledged writes are stored":
        "When a write is acknowledged to a client, it is on as many disks as its coordinator counted, provided \
         that the ring has not changed.";
    headline NAMES_UNIQUE ("§4.4"), "Version names are unique":
        "No two values of a key are stored under the same name.";
    headline HINTS_KEPT ("§4.6"), "Hints are kept":
        "A stand-in deletes a hint only after the home server has the data.";
}
