//! Which events prove the violations and the decisions of Multi-Paxos. The positions refer to the sentences in `rules.rs`.

use netsplit_sim::describe::evidence::Test::{AtLeast, Same};
use netsplit_sim::describe::evidence::{Clue, Evidence};

use super::rules;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: &[
        // The first value of the entry, and the leader of the second.
        Clue::first(rules::CHOSEN_TWICE, rules::PROPOSE, &[Same(2, 0)]),
        Clue::first(rules::CHOSEN_TWICE, rules::CHOSEN, &[Same(1, 0)]),
        Clue::last(rules::CHOSEN_TWICE, rules::LEAD, &[]),
        Clue::first(rules::TWO_PROPOSALS, rules::PROPOSE, &[Same(0, 0), Same(2, 1)]),
        Clue::last(rules::LEARNED_UNCHOSEN, rules::ACCEPT, &[Same(0, 0), Same(2, 1)]),
        // The promise. A proposer makes one to itself.
        Clue::last(rules::BROKE_PROMISE, rules::PROMISE, &[Same(0, 0)]),
        Clue::last(rules::BROKE_PROMISE, rules::PREPARE, &[Same(0, 0), AtLeast(1, 2)]),
        Clue::last(rules::FORGOT_PROMISE, rules::PROMISE, &[Same(0, 0), Same(2, 1)]),
        Clue::last(rules::FORGOT_PROMISE, rules::PREPARE, &[Same(0, 0), Same(1, 1)]),
    ],
    quorums: &[Clue::first(rules::CHOSEN, rules::ACCEPT, &[Same(1, 0), Same(2, 1)])],
    flaws: &[
        rules::DISCARD_REPORTED,
        rules::PREFER_LOWER,
        rules::IGNORE_PROMISE,
        rules::FORGET_PROMISE,
        rules::LEAD_WITH_TOO_FEW,
    ],
    rejections: &[rules::REFUSE_PREPARE, rules::REFUSE_ACCEPT],
};
