//! Parameters of Multi-Paxos.

use netsplit_sim::describe::{BadSetting, Settings};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::kit::params::{MS, check_election_timeouts, count, duration, flaws, params, switch};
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
        "Minimum time without a message from a leader before a server asks for promises (§2.4).";
    election_timeout_max: SimDuration = duration(MS, 300 * MS),
        "Upper limit of that time; each server draws a new random timeout, so one usually goes first (§2.4).";
    heartbeat_interval: SimDuration = duration(MS, 50 * MS),
        "How often a leader sends heartbeats and resends unanswered proposals.";
    accept_quorum: u32 = count(0, 128, 0),
        "How many servers must accept a value for it to be chosen; 0 means a majority. The quorum for promises \
         is sized so that it overlaps every such group (Flexible Paxos).";
    client_retry: SimDuration = duration(MS, 100 * MS),
        "How long a client waits for a server's answer before it tries the next server.";
    client_timeout: SimDuration = duration(MS, 1_000 * MS),
        "How long a client waits in total before it times out, leaving the outcome of its request unknown.";
    flexible: bool = switch(true),
        "Whether half of an even number of servers can elect a leader, since they overlap every majority \
         (Flexible Paxos). It applies while accept_quorum is 0.";
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        propose_own_value:
            "A new leader proposes its own values even when a promise reports an accepted one, contrary to phase \
             2 of §2.2.",
        take_over_lowest:
            "Among several accepted proposals, a new leader adopts the one with the lowest ballot, contrary to \
             phase 2 of §2.2.",
        accept_below_promise:
            "An acceptor accepts any proposal, even if it has promised a higher ballot, contrary to phase 2 of §2.2.",
        promise_not_persisted:
            "A server forgets its promises when it restarts, contrary to §2.5.",
        quorums_need_not_meet:
            "One promise fewer is enough, so a new leader may not hear from any server that has accepted a \
             chosen value.",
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
                "accept_quorum must not exceed the number of servers ({servers}), but is {quorum}",
                servers,
                quorum = self.accept_quorum
            ));
        }
        check_election_timeouts(self.election_timeout_min, self.election_timeout_max, self.heartbeat_interval)
    }

    /// Number of servers that must accept a value for it to be chosen.
    pub(crate) fn phase_2_quorum(&self) -> u32 {
        if self.accept_quorum == 0 { quorum::majority(self.servers.into()) } else { self.accept_quorum }
    }

    /// Number of promises that a proposer needs: enough to intersect every phase 2 quorum.
    pub(crate) fn phase_1_quorum(&self) -> u32 {
        let meeting = u32::from(self.servers) + 1 - self.phase_2_quorum();
        let enough = match self.accept_quorum {
            _ if self.flaws.quorums_need_not_meet => meeting - 1,
            0 if !self.flexible => quorum::majority(self.servers.into()),
            _ => meeting,
        };
        enough.max(1)
    }
}
