//! What the lines of a sequence need to know of the quorum store.

use netsplit_sim::describe::sequence_facts::{Clocks, SequenceFacts};

use super::about::timer;
use super::config::Config;
use super::message::kind;
use super::object::Reconciliation;
use super::rules;

pub(super) fn facts(config: &Config) -> SequenceFacts {
    SequenceFacts {
        timers: &[
            ("patience", timer::PATIENCE),
            ("probe", timer::PROBE),
            ("handoff", timer::HANDOFF),
            ("anti-entropy", timer::COMPARE),
            ("ring", timer::GOSSIP),
            ("compaction", timer::COMPACTION),
            ("repair", timer::REPAIR),
            ("ring change", timer::POLL),
        ],
        client_timers: &[timer::CLIENT_TIMEOUT],
        messages: &[
            ("write", kind::WRITE),
            ("ack", kind::ACK),
            ("read", kind::READ),
            ("reply", kind::REPLY),
            ("read repair", kind::REPAIR),
            ("handoff", kind::HANDOFF),
            ("handoff ack", kind::HANDOFF_ACK),
        ],
        answers: &[kind::ACK, kind::REPLY, kind::HANDOFF_ACK, kind::PONG, kind::GOSSIP_ACK, kind::READY],
        routine: &[],
        objections: &[rules::REFUSE, rules::REFUSE_TOO_MANY, rules::UNAVAILABLE, rules::NOT_ON_RING],
        noteworthy: &[rules::READ_REPAIR, rules::REPAIR_OWN_COPY, rules::BLOCKING_REPAIR, rules::STORE_HINT],
        repairs_late: config.read_repair && !config.is_cassandra(),
        own_limits: &[rules::REFUSE_ORDER_CHANGING],
        clocks: match config.reconciliation {
            Reconciliation::Siblings => Clocks::Unread,
            Reconciliation::LastWriterWins if config.client_timestamps => Clocks::OfClients,
            Reconciliation::LastWriterWins => Clocks::OfServers,
        },
        script: None,
        consensus: None,
    }
}
