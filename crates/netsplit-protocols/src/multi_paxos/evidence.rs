//! Which events prove the violations and the decisions of Multi-Paxos.

use netsplit_sim::describe::evidence::Evidence;

use super::rules;
use crate::kit::tables::clues;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: clues! {
        // The first value of the entry, and the leader of the second.
        CHOSEN_TWICE: first PROPOSE, index == index;
        CHOSEN_TWICE: first CHOSEN, index == index;
        CHOSEN_TWICE: last LEAD;
        TWO_PROPOSALS: first PROPOSE, server == server, index == index;
        LEARNED_UNCHOSEN: last ACCEPT, server == server, index == index;
        // The promise. A proposer makes one to itself.
        BROKE_PROMISE: last PROMISE, server == server;
        BROKE_PROMISE: last PREPARE, server == server, round >= round;
        FORGOT_PROMISE: last PROMISE, server == server, round == round;
        FORGOT_PROMISE: last PREPARE, server == server, round == round;
    },
    quorums: clues! { CHOSEN: first ACCEPT, leader == server, index == index; },
    flaws: &[
        ("propose-own-value", rules::DISCARD_REPORTED),
        ("take-over-lowest", rules::PREFER_LOWER),
        ("accept-below-promise", rules::IGNORE_PROMISE),
        ("promise-not-persisted", rules::FORGET_PROMISE),
        ("quorums-need-not-meet", rules::LEAD_WITH_TOO_FEW),
    ],
    rejections: &[rules::REFUSE_PREPARE, rules::REFUSE_ACCEPT],
    lies: &[],
    why_not_leader: Some(super::questions::LEADS),
};
