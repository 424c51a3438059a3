//! Which events prove the violations and the decisions of the register.

use netsplit_sim::describe::evidence::Evidence;

use super::rules;
use crate::kit::tables::clues;

pub(super) const EVIDENCE: Evidence = Evidence {
    conflicts: clues! {
        // How the other server came by its value: as a replica, or as the coordinator.
        TWO_VALUES: last STORE, server == first, key == key, tag == tag;
        TWO_VALUES: last CHOOSE_TAG, server == first, tag == tag;
        TWO_PRIMARIES: last TAKE_OVER_OFFICE, server == first;
        ACKNOWLEDGED_IS_GONE: last CLIENT_WRITE_DONE, client == client;
        ACKNOWLEDGED_IS_GONE: last DROP_BACKUP, backup == server;
        ACKNOWLEDGED_IS_GONE: last TAKE_OVER_OFFICE, server == server;
        FAILED_BUT_STORED: last CHOOSE_TAG, server == server, client == client;
        FAILED_BUT_STORED: last STORE, server == server, key == key;
        INVENTED: last TAKE_ADD, server == author, key == key;
    },
    quorums: &[],
    flaws: &[
        ("read-without-write-back", rules::SKIP_WRITE_BACK),
        ("tag-without-client", rules::OMIT_WRITER),
        ("timeout-is-failure", rules::REPORT_FAILURE),
        ("merge-by-sum", rules::ADD_COUNTS),
    ],
    rejections: &[],
    lies: &[],
    why_not_leader: None,
};
