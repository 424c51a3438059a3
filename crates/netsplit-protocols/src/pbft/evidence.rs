//! Which events prove the violations and the decisions of PBFT. The positions refer to the sentences in `rules.rs`.

use netsplit_sim::describe::evidence::Test::Same;
use netsplit_sim::describe::evidence::{Clue, Evidence};

use super::rules;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: &[
        // What was first decided for the sequence number.
        Clue::first(rules::EXECUTED_DIFFERENTLY, rules::COMMIT, &[Same(0, 0), Same(2, 2)]),
        Clue::first(rules::COMMITTED_LOST, rules::COMMIT, &[Same(2, 1)]),
        Clue::first(rules::PREPARED_DIFFERENTLY, rules::PREPARED, &[Same(2, 1), Same(3, 2)]),
        // The lie, or the new view.
        Clue::first(rules::EXECUTED_DIFFERENTLY, rules::EQUIVOCATE, &[Same(2, 2)]),
        Clue::first(rules::PREPARED_DIFFERENTLY, rules::EQUIVOCATE, &[Same(2, 1), Same(3, 2)]),
        Clue::last(rules::COMMITTED_LOST, rules::BEGIN_VIEW, &[Same(1, 2)]),
        Clue::last(rules::BELIEVED_A_LIE, rules::LIE_TO_CLIENT, &[Same(1, 0)]),
    ],
    quorums: &[],
    flaws: &[
        rules::PREPARE_WITH_TOO_FEW,
        rules::ACCEPT_SECOND,
        rules::TRUST_VIEW_CHANGE,
        rules::TRUST_NEW_VIEW,
        rules::TRUST_FIRST_REPLY,
    ],
    rejections: &[],
};
