//! What the lines of a sequence need to know of the registers.

use netsplit_sim::describe::sequence_facts::{Clocks, SequenceFacts};

use super::about::timer;
use super::config::Config;
use super::message::kind;
use super::rules;
use super::state::Kind;

pub(super) fn facts(config: &Config) -> SequenceFacts {
    SequenceFacts {
        timers: &[
            ("retry", timer::RETRY),
            ("anti-entropy", timer::ANTI_ENTROPY),
            ("heartbeat", timer::HEARTBEAT),
            ("failover", timer::FAILOVER),
        ],
        client_timers: &[timer::CLIENT_TIMEOUT],
        messages: &[
            ("query", kind::QUERY),
            ("reply", kind::QUERY_REPLY),
            ("store", kind::STORE),
            ("ack", kind::STORE_REPLY),
            ("write", kind::REPLICATE),
            ("exchange", kind::EXCHANGE),
        ],
        answers: &[
            kind::QUERY_REPLY,
            kind::STORE_REPLY,
            kind::EXCHANGE,
            kind::HEARTBEAT_REPLY,
            kind::TRANSFER_REPLY,
            kind::BEHIND,
        ],
        objections: &[rules::REFUSE_TOO_FEW, rules::REFUSE_UNSUPPORTED],
        clocks: Clocks::of_servers_if(config.kind == Kind::Stamped),
        ..SequenceFacts::default()
    }
}
