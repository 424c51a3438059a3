//! PBFT's parameters: their names in documents and forms, and the values that servers and clients use.

use netsplit_sim::describe::{BadSetting, Settings};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::types::SequenceNumber;
use crate::kit::params::{MS, choices, count, duration, flaws, params};
use crate::quorum::MOST_SERVERS;

params! {
    /// One server's configuration. Most of it is the same for all servers.
    pub struct Config(settings, topology) {
        /// Number of servers, which determines how many may lie.
        servers: u16 = topology.servers,
        /// The enabled flaws.
        flaws: Flaws = Flaws::of(settings),
    }

    behaviour: Behaviour = Behaviour::PARAM,
        "Whether a server follows the protocol. A document can set this for individual servers under rollouts.";
    view_change_timeout: SimDuration = duration(MS, 200 * MS),
        "How long a server waits for a request to be executed before it asks for another primary; doubles after \
         each view in which nothing was executed (§4.4, §4.5.2).";
    status_interval: SimDuration = duration(MS, 100 * MS),
        "How long a waiting server goes without progress before it resends its requests and asks for what it has \
         missed.";
    checkpoint_interval: u32 = count(1, 1_000, 10),
        "The number of requests between checkpoints; at most twice as many are in flight at once (§4.3).";
    client_retry: SimDuration = duration(MS, 200 * MS),
        "How long a client waits for enough matching answers before it resends to every server (§4.1).";
    client_timeout: SimDuration = duration(MS, 2_000 * MS),
        "How long a client waits in total before it times out, leaving the outcome of its request unknown.";
}

/// Parameters that can be set per server.
pub(super) const ROLLOUTS: &[&str] = &["behaviour", "view_change_timeout", "status_interval"];

choices! {
    /// Whether a server follows the protocol and, if not, how it deviates.
    pub enum Behaviour {
        Honest = "honest", "Follows the protocol.";
        Silent = "silent", "Receives everything and sends nothing.";
        Equivocates = "equivocates",
            "Tells the two halves of the cluster different things: as the primary, it sends different requests \
             with the same number; as a backup, it agrees with each half.";
        LiesToClients = "lies_to_clients",
            "Agrees with the others on the order, but gives clients wrong answers.";
    }
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        small_quorums:
            "A quorum is f + 1 servers instead of 2f + 1, so two quorums need not have an honest server in \
             common, contrary to §4.",
        accept_twice:
            "A backup accepts a second, different request for the same sequence number in the same view, \
             contrary to §4.2.",
        unproven_view_change:
            "Servers trust what a VIEW-CHANGE says was prepared, without the signatures of a quorum, contrary to §4.4.",
        unproven_new_view:
            "Backups trust a NEW-VIEW without checking that it follows from what a quorum reported, contrary to §4.4.",
        first_reply: "A client accepts the first reply instead of f + 1 matching ones, contrary to §4.1.",
    }
}

impl Config {
    /// Builds the configuration from validated settings. Fails if there are more servers than a server set can hold.
    pub(super) fn new(settings: &Settings, topology: Topology) -> Result<Self, BadSetting> {
        let config = Self::of(settings, topology);
        if config.servers > MOST_SERVERS {
            let (most, servers) = (MOST_SERVERS, config.servers);
            return Err(BadSetting::Combination(say!(
                "PBFT runs on at most {most} servers, not {servers}",
                most,
                servers
            )));
        }
        Ok(config)
    }

    /// f: the maximum number of servers that may lie. It is one for four servers and two for seven.
    pub(crate) fn most_liars(&self) -> u32 {
        (u32::from(self.servers) - 1) / 3
    }

    /// f + 1: this many servers include at least one honest server.
    pub(crate) fn weak_quorum(&self) -> u32 {
        self.most_liars() + 1
    }

    /// 2f + 1 of 3f + 1 servers. For other cluster sizes, the smallest size at which any two quorums share an
    /// honest server.
    pub fn quorum(&self) -> u32 {
        if self.flaws.small_quorums {
            return self.weak_quorum();
        }
        (u32::from(self.servers) + self.most_liars()) / 2 + 1
    }

    /// Number of matching replies that a client needs (§4.1).
    pub(crate) fn equal_replies(&self) -> u32 {
        if self.flaws.first_reply { 1 } else { self.weak_quorum() }
    }

    /// Returns whether servers take a checkpoint after this sequence number (§4.3).
    pub(crate) fn is_checkpoint(&self, number: SequenceNumber) -> bool {
        number.0.is_multiple_of(u64::from(self.checkpoint_interval))
    }

    /// The high watermark: the highest usable sequence number, given this stable checkpoint (§4.3).
    pub(crate) fn high_watermark(&self, checkpoint: SequenceNumber) -> SequenceNumber {
        SequenceNumber(checkpoint.0 + 2 * u64::from(self.checkpoint_interval))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;
    use crate::pbft::about::ABOUT;

    fn config(servers: u16) -> Result<Config, BadSetting> {
        let settings = ABOUT.settings(&BTreeMap::new(), &BTreeSet::new())?;
        Config::new(&settings, Topology { servers, clients: 1 })
    }

    #[test]
    fn two_quorums_share_an_honest_server_and_the_honest_are_a_quorum_without_the_liars() {
        for servers in 1..=MOST_SERVERS {
            let config = config(servers).unwrap();
            let (all, f, quorum) = (u32::from(servers), config.most_liars(), config.quorum());
            assert!(2 * quorum - all > f && quorum <= all - f, "{servers} servers");
            if all == 3 * f + 1 {
                assert_eq!(quorum, 2 * f + 1);
            }
        }
        assert_eq!([3, 4, 6, 7].map(|servers| config(servers).unwrap().most_liars()), [0, 1, 1, 2]);
    }

    #[test]
    fn more_servers_than_a_set_holds_are_refused() {
        assert!(config(129).unwrap_err().to_string().contains("at most 128 servers"));
    }
}
