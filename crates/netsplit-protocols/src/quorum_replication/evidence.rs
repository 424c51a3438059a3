//! Which events prove the violations and the decisions of quorum replication. The positions refer to the sentences in `rules.rs`.

use netsplit_sim::describe::evidence::Test::Same;
use netsplit_sim::describe::evidence::{Clue, Evidence};

use super::rules;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: &[
        // How the server came by what it has lost.
        Clue::last(rules::VERSION_LOST, rules::STORE, &[Same(0, 0), Same(1, 1)]),
        Clue::last(rules::HINT_LOST, rules::STORE_HINT, &[Same(0, 0), Same(1, 1), Same(2, 2)]),
        Clue::last(rules::SAME_NAME, rules::STORE, &[Same(0, 1), Same(1, 2)]),
        // The delete, and the end of its tombstone.
        Clue::first(rules::RESURRECTED, rules::STORE_TOMBSTONE, &[Same(1, 1)]),
        Clue::last(rules::RESURRECTED, rules::PURGE, &[Same(1, 1)]),
        Clue::last(rules::READ_WENT_BACK, rules::READ_DONE, &[Same(2, 1), Same(3, 3)]),
    ],
    quorums: &[],
    flaws: &[rules::REPAIR_BLINDLY, rules::DROP_HINTS, rules::REUSE_NAMES, rules::ACKNOWLEDGE_EARLY],
    rejections: &[],
};
