//! Which events prove the violations and the decisions of quorum replication.

use netsplit_sim::describe::evidence::Evidence;

use super::rules;
use crate::kit::tables::clues;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: clues! {
        // How the server came by what it has lost.
        VERSION_LOST: last STORE, server == server, key == key;
        HINT_LOST: last STORE_HINT, server == server, key == key, home == home;
        SAME_NAME: last STORE, server == second, key == key;
        // The delete, and the end of its tombstone.
        RESURRECTED: first STORE_TOMBSTONE, key == key;
        RESURRECTED: last PURGE, key == key;
        READ_WENT_BACK: last READ_DONE, key == key, value == newer;
    },
    quorums: &[],
    flaws: &[
        ("blind-repair", rules::REPAIR_BLINDLY),
        ("hints-dropped", rules::DROP_HINTS),
        ("dots-reused", rules::REUSE_NAMES),
        ("ack-before-durable", rules::ACKNOWLEDGE_EARLY),
    ],
    rejections: &[],
    lies: &[],
    why_not_leader: None,
};
