//! Which events prove the violations and the decisions of PBFT.

use netsplit_sim::describe::evidence::Evidence;

use super::rules;
use crate::kit::tables::clues;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: clues! {
        // What was first decided for the sequence number.
        EXECUTED_DIFFERENTLY: first COMMIT, server == first, number == number;
        COMMITTED_LOST: first COMMIT, number == number;
        PREPARED_DIFFERENTLY: first PREPARED, number == number, view == view;
        // The lie, or the new view.
        EXECUTED_DIFFERENTLY: first EQUIVOCATE, number == number;
        PREPARED_DIFFERENTLY: first EQUIVOCATE, number == number, view == view;
        COMMITTED_LOST: last BEGIN_VIEW, view == view;
        BELIEVED_A_LIE: last LIE_TO_CLIENT, client == client;
    },
    quorums: &[],
    flaws: &[
        ("small-quorums", rules::PREPARE_WITH_TOO_FEW),
        ("accept-twice", rules::ACCEPT_SECOND),
        ("unproven-view-change", rules::TRUST_VIEW_CHANGE),
        ("unproven-new-view", rules::TRUST_NEW_VIEW),
        ("first-reply", rules::TRUST_FIRST_REPLY),
    ],
    rejections: &[],
    lies: &[rules::EQUIVOCATE, rules::LIE_TO_CLIENT],
    why_not_leader: None,
};
