//! The parameters: their names in documents and forms, and the values that servers and clients use.

use netsplit_sim::describe::{BadSetting, ParamKind, Settings};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::object::Reconciliation;
use super::ring::MOST_REPLICAS;
use crate::kit::params::{MS, choices, count, flaws, params, switch};
use crate::quorum::MOST_SERVERS;

const fn duration(default: u64) -> ParamKind {
    ParamKind::Duration { min: MS / 1_000, max: 3_600_000 * MS, default }
}

const fn replicas(default: u64) -> ParamKind {
    count(1, MOST_REPLICAS as u64, default)
}

params! {
    /// The configuration, identical for all nodes and constant during a run.
    pub struct Config(settings, _topology) {
        /// The enabled flaws.
        flaws: Flaws = Flaws::of(settings),
    }

    n: u8 = replicas(3), "N: how many servers store each key (§4.3).";
    r: u8 = replicas(2),
        "R: how many of them must answer a read, unless the operation says otherwise (§4.5).";
    w: u8 = replicas(2),
        "W: how many of them must acknowledge a write, unless the operation says otherwise (§4.5).";
    quorum: Quorum = Quorum::PARAM,
        "Which servers count towards R and W while some that store the key cannot be reached (§4.6).";
    hinted_handoff: bool = switch(true),
        "Whether a stand-in hands what it keeps over to the home once that is back (§4.6).";
    read_repair: bool = switch(true),
        "Whether the coordinator of a read updates replicas that answered with old versions (§5).";
    anti_entropy: bool = switch(false),
        "Whether replicas compare Merkle trees of what they share, and exchange what differs (§4.7).";
    reconciliation: Reconciliation = Reconciliation::PARAM, "How versions that differ become one (§4.4).";
    propagation: Propagation = Propagation::PARAM, "Whom the coordinator of a write sends it to.";
    members: u16 = count(0, 100, 0),
        "How many servers own parts of the ring at first, counted from n1; the others only coordinate. 0: all of them.";
    virtual_nodes: u64 = count(1, 64, 4), "How many positions each member has on the ring (§4.2).";
    ring: u64 = count(0, 1_000_000, 0),
        "Which circle: another number gives members other positions, and keys other homes.";
    sync_writes: bool = switch(true),
        "Whether a replica acknowledges a write only once it is on disk; otherwise it trusts its memory, as the write buffer of §6.1 does, and a crash loses what is in it.";
    replica_timeout: SimDuration = duration(100 * MS),
        "How long a coordinator waits for a replica before it suspects it, and turns to a stand-in if the quorum is sloppy.";
    request_timeout: SimDuration = duration(400 * MS),
        "How long a coordinator tries in all before it tells its client that it does not know.";
    probe_interval: SimDuration = duration(500 * MS),
        "From one look at suspected servers to the next (§4.8.3).";
    handoff_interval: SimDuration = duration(500 * MS),
        "From one attempt to hand over hints and moved keys to the next.";
    anti_entropy_interval: SimDuration = duration(1_000 * MS),
        "How often each server compares Merkle trees with one other.";
    client_timeout: SimDuration = duration(1_000 * MS),
        "How long a client waits before it gives up, not knowing what became of its request.";
}

choices! {
    /// The servers that count towards R and W (§4.6).
    pub enum Quorum {
        Strict = "strict", "Only the N homes of the key.";
        Sloppy = "sloppy",
            "The first N servers of the preference list that seem healthy: stand-ins count.";
    }
}

choices! {
    /// The servers that a write is sent to.
    pub enum Propagation {
        All = "all", "All N homes, of which W must answer.";
        OnlyW = "only_w",
            "W homes drawn at random and nobody else: the model of k-staleness, not Dynamo.";
    }
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        blind_repair:
            "Read repair writes the first answer back without comparing versions, against §5.",
        hints_dropped:
            "A restarted server has forgotten what it kept for others, against §4.6.",
        dots_reused:
            "A restarted server names its writes from one again, so that a new write can pass for an old one, against §4.4.",
        ack_before_durable:
            "Replicas acknowledge before their disk has stored what they acknowledge, although sync_writes is on.",
    }
}

impl Config {
    /// Builds the configuration from validated settings. Fails if they are mutually inconsistent.
    pub(super) fn new(settings: &Settings, topology: Topology) -> Result<Self, BadSetting> {
        let mut config = Self::of(settings, topology);
        if config.members > topology.servers {
            return Err(too_many_members(config.members, topology.servers));
        }
        if config.members == 0 {
            config.members = topology.servers;
        }
        config.check(topology).map(|()| config)
    }

    fn check(&self, topology: Topology) -> Result<(), BadSetting> {
        let refuse = |sentence: String| Err(BadSetting::Combination(sentence));
        let Self { n, r, w, members, .. } = *self;
        if topology.servers > MOST_SERVERS {
            let servers = topology.servers;
            return refuse(say!(
                "a ring has at most {most} servers, not {servers}",
                most = MOST_SERVERS,
                servers
            ));
        }
        if u16::from(n) > members {
            return refuse(say!(
                "n ({n}) must not exceed the {members} servers that own the ring",
                n,
                members
            ));
        }
        if r > n || w > n {
            return refuse(say!(
                "r ({r}) and w ({w}) must not exceed n ({n}): there are no more replicas",
                r,
                w,
                n
            ));
        }
        if self.request_timeout < self.replica_timeout {
            return refuse(say!(
                "request_timeout ({request_timeout}) must not be shorter than replica_timeout ({replica_timeout})",
                request_timeout = self.request_timeout,
                replica_timeout = self.replica_timeout
            ));
        }
        Ok(())
    }
}

fn too_many_members(members: u16, servers: u16) -> BadSetting {
    BadSetting::Combination(say!(
        "members ({members}) must not exceed the {servers} servers there are",
        members,
        servers
    ))
}
