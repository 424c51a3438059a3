//! Parameters of Multi-Paxos.

use netsplit_sim::describe::{BadSetting, Settings};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::kit::params::{MS, check_election_timeouts, count, duration, flaws, params};
use crate::quorum::{self, MOST_SERVERS};

params! {
    /// The configuration, identical for all nodes and constant during a run.
    pub struct Config(settings, topology) {
        /// Number of servers.
        servers: u16 = topology.servers,
        /// The enabled flaws.
        flaws: Flaws = Flaws::of(settings),
    }

    election_timeout_min: SimDuration = duration(MS, 150 * MS),
        "Shortest time without word from a leader after which a server asks for promises (§2.4).";
    election_timeout_max: SimDuration = duration(MS, 300 * MS),
        "Longest such time; each server draws its own anew, so that one usually comes first (§2.4).";
    heartbeat_interval: SimDuration = duration(MS, 50 * MS),
        "How often a leader says that it is there, and proposes again what was not answered.";
    accept_quorum: u32 = count(0, 128, 0),
        "How many servers have to accept a value until it is chosen; 0 is a majority. So many have to promise a ballot that any two such groups share a server (Flexible Paxos).";
    client_retry: SimDuration = duration(MS, 100 * MS),
        "How long a client waits for a server's answer before it asks the next server.";
    client_timeout: SimDuration = duration(MS, 1_000 * MS),
        "How long a client waits in all before it gives up, not knowing what became of its request.";
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        propose_own_value:
            "A new leader proposes its own values even where a promise tells of an accepted one, against phase 2 of §2.2.",
        take_over_lowest:
            "Of several accepted proposals a new leader takes over the one with the lowest ballot, against phase 2 of §2.2.",
        accept_below_promise:
            "An acceptor accepts whatever is proposed, though it has promised a higher ballot, against phase 2 of §2.2.",
        promise_not_persisted:
            "A restarted server has forgotten what it had promised, against §2.5.",
        quorums_need_not_meet:
            "One promise less is enough, so that a new leader may hear from nobody who has accepted a chosen value.",
    }
}

impl Config {
    /// Builds the configuration from validated settings. Fails if they are mutually inconsistent.
    pub(super) fn new(settings: &Settings, topology: Topology) -> Result<Self, BadSetting> {
        let config = Self::of(settings, topology);
        config.check().map(|()| config)
    }

    fn check(&self) -> Result<(), BadSetting> {
        let refuse = |sentence: String| Err(BadSetting::Combination(sentence));
        let servers = self.servers;
        if servers > MOST_SERVERS {
            return refuse(say!(
                "Multi-Paxos runs on at most {most} servers, not {servers}",
                most = MOST_SERVERS,
                servers
            ));
        }
        if self.accept_quorum > u32::from(servers) {
            return refuse(say!(
                "accept_quorum must not exceed the number of servers ({servers}), and is {quorum}",
                servers,
                quorum = self.accept_quorum
            ));
        }
        check_election_timeouts(self.election_timeout_min, self.election_timeout_max, self.heartbeat_interval)
    }

    /// Number of servers that must accept a value for it to be chosen.
    pub fn phase_2_quorum(&self) -> u32 {
        if self.accept_quorum == 0 { quorum::majority(self.servers.into()) } else { self.accept_quorum }
    }

    /// Number of promises that a proposer needs: enough to intersect every phase 2 quorum.
    pub fn phase_1_quorum(&self) -> u32 {
        let meeting = u32::from(self.servers) + 1 - self.phase_2_quorum();
        let enough = if self.flaws.quorums_need_not_meet { meeting - 1 } else { meeting };
        enough.max(1)
    }
}
