//! Which events prove the violations and the decisions of the register. The positions refer to the sentences in `rules.rs`.

use netsplit_sim::describe::evidence::Test::Same;
use netsplit_sim::describe::evidence::{Clue, Evidence};

use super::rules;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: &[
        // How the other server came by its value: as a replica, or as the coordinator.
        Clue::last(rules::TWO_VALUES, rules::STORE, &[Same(0, 0), Same(2, 2), Same(3, 3)]),
        Clue::last(rules::TWO_VALUES, rules::CHOOSE_TAG, &[Same(0, 0), Same(3, 3)]),
        Clue::last(rules::TWO_PRIMARIES, rules::TAKE_OVER_OFFICE, &[Same(0, 0)]),
        Clue::last(rules::ACKNOWLEDGED_IS_GONE, rules::CLIENT_WRITE_DONE, &[Same(0, 1)]),
        Clue::last(rules::ACKNOWLEDGED_IS_GONE, rules::DROP_BACKUP, &[Same(1, 0)]),
        Clue::last(rules::ACKNOWLEDGED_IS_GONE, rules::TAKE_OVER_OFFICE, &[Same(0, 0)]),
        Clue::last(rules::INVENTED, rules::TAKE_ADD, &[Same(0, 2), Same(2, 1)]),
    ],
    quorums: &[],
    flaws: &[rules::SKIP_WRITE_BACK, rules::OMIT_WRITER, rules::REPORT_FAILURE, rules::ADD_COUNTS],
    rejections: &[],
};
