//! Static metadata for the protocol: names, shapes, timers, orders and properties.

use netsplit_sim::describe::{About, Facts, Order};
use netsplit_sim::history::Function;
use netsplit_words::word;

use super::cards::{DEPARTURES, INTOLERABLE, MODEL_CARD, RULE_CARD};
use super::cassandra_cards;
use super::config::{FLAWS, PARAMS};
use super::message::{MESSAGES, kind};
use super::rules::{RULES, refusals};
use crate::kit::params::chosen;
use crate::kit::tables::{properties, roles, timers};

/// Indices into the table of orders.
pub(super) mod order {
    use netsplit_sim::id::OrderName;

    pub(crate) const JOIN: OrderName = OrderName(0);
    #[cfg(test)]
    pub(crate) const LEAVE: OrderName = OrderName(1);
    pub(crate) const REMOVE: OrderName = OrderName(2);
    pub(crate) const REPAIR: OrderName = OrderName(3);
    pub(crate) const CLEAN_UP: OrderName = OrderName(4);
}

/// The description with every parameter and property. A run has one of the three after it.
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
    rollouts: &["region_n", "read_level", "write_level"],
    flaws: FLAWS,
    properties: PROPERTIES,
    rule_card: || RULE_CARD,
    model_card: || MODEL_CARD,
    departures: || DEPARTURES,
    intolerable: INTOLERABLE,
    ..About::NOTHING
};

/// The tables list what all runs have first, then what needs timestamps, and then what needs Cassandra's rules.
pub(crate) static WITH_SIBLINGS: About = About {
    params: PARAMS.split_at(PARAMS.len() - 12).0,
    properties: PROPERTIES.split_at(property::DELETES_STAY as usize).0,
    ..WITH_TIMESTAMPS
};

pub(super) static WITH_TIMESTAMPS: About = About {
    params: PARAMS.split_at(PARAMS.len() - 11).0,
    properties: PROPERTIES.split_at(property::QUORUM_READS_ADVANCE as usize).0,
    roles: ROLES.split_at(role::JOINING as usize).0,
    orders: ORDERS.split_at(order::CLEAN_UP.0 as usize).0,
    ..ABOUT
};

pub(super) static AS_CASSANDRA: About = About {
    title: word!("Cassandra"),
    summary: word!(
        "Each region stores each key on N servers. Every read and write names a level, which says whose replies it waits for."
    ),
    params: &chosen(
        PARAMS,
        [
            "preset",
            "n",
            "write_level",
            "read_level",
            "read_repair",
            "speculative_retry",
            "hinted_handoff",
            "hint_window",
            "gc_grace",
            "anti_entropy",
            "members",
            "sync_writes",
            "request_timeout",
            "read_timeout",
            "down_after",
            "relay_writes",
            "client_timeout",
            "skip_dead_coordinator",
            "round_robin",
            "client_timestamps",
        ],
    ),
    rule_card: || cassandra_cards::RULE_CARD,
    model_card: || cassandra_cards::MODEL_CARD,
    departures: || cassandra_cards::DEPARTURES,
    ..ABOUT
};

/// The store has no elections. Yet stored fault rules strike its coordinator as “the leader”, and released searches
/// take a stand-in for a candidate.
pub(super) fn facts() -> Facts {
    Facts::default()
        .with_leaders([role::COORDINATOR])
        .leaderless()
        .with_replicas()
        .with_candidates([role::STAND_IN])
        .with_requests([kind::REQUEST])
        .with_refusals(refusals())
        .with_evidence(super::evidence::EVIDENCE)
        .with_client_params(&["read_level", "write_level"])
}

const ORDERS: &[Order] = &[
    Order {
        name: "join",
        meaning: "Joins the ring with its virtual nodes and takes over its keys (§4.8.1).",
    },
    Order { name: "leave", meaning: "Leaves the ring and hands off its keys (§4.8.1)." },
    Order {
        name: "remove",
        meaning: "Takes this server, which is down, off the ring. The first running member does it.",
    },
    Order {
        name: "repair",
        meaning: "Compares Merkle trees with all other members, now and once more after anti_entropy_interval.",
    },
    Order { name: "clean up", meaning: "Drops the keys for which it is no longer a home." },
];

roles! {
    REPLICA: "replica", 'R', Plain, Circle;
    COORDINATOR: "coordinator", 'C', Lead, Hexagon;
    STAND_IN: "stand-in", 'S', Contend, Diamond;
    OUTSIDE: "not on the ring", 'O', Info, Circle;
    CLIENT: "client", 'c', Client, Square;
    JOINING: "joining", 'J', Info, Diamond;
    LEAVING: "leaving", 'L', Info, Diamond;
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
    // Runs until the grace period of the oldest tombstone is over.
    COMPACTION: "compaction timer", on_stage: false, reset_by: [];
    // Runs between the two passes of a repair.
    REPAIR: "repair timer", on_stage: false, reset_by: [];
    // Runs while a server drives a gradual ring change. When it fires, the server asks who is ready.
    POLL: "ring change timer", on_stage: false, reset_by: [kind::READY];
    // Runs for an instant after the order to remove a server.
    REMOVAL: "order timer", on_stage: false, reset_by: [];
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
    headline DELETES_STAY, "Deletes stay":
        "Once an acknowledged delete's tombstone has been purged, no server stores or returns an older value again.";
    headline QUORUM_READS_ADVANCE, "Quorum reads advance":
        "A read at QUORUM, EACH_QUORUM or ALL returns no older timestamp than one that finished before it began.";
}
