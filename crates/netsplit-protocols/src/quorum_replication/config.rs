//! The parameters: their names in documents and forms, and the values that servers and clients use.

use netsplit_sim::describe::{BadSetting, ParamKind, Settings};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::level::Level;
use super::object::Reconciliation;
use super::ring::MOST_REPLICAS;
use crate::kit::params::{MS, choices, count, flaws, params, switch};
use crate::quorum::MOST_SERVERS;

/// Cassandra's defaults.
const GC_GRACE: SimDuration = SimDuration::from_secs(10 * 86_400);
const HINT_WINDOW: SimDuration = SimDuration::from_secs(3 * 3_600);

const fn duration(default: u64) -> ParamKind {
    ParamKind::Duration { min: MS / 1_000, max: 3_600_000 * MS, default }
}

/// A duration that may be longer than any run.
const fn period(default: SimDuration) -> ParamKind {
    ParamKind::Duration { min: MS, max: GC_GRACE.0, default: default.0 }
}

/// A duration that is off by default.
const fn delay() -> ParamKind {
    ParamKind::Duration { min: 0, max: 3_600_000 * MS, default: 0 }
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

    preset: Preset = Preset::PARAM, "Whose rules the store follows. Each preset has its own parameters.";
    n: u8 = replicas(3), "N: how many servers store each key (§4.3); as Cassandra, in each region.";
    r: u8 = replicas(2),
        "R: how many of them must answer a read, unless the operation overrides it (§4.5).";
    w: u8 = replicas(2),
        "W: how many of them must acknowledge a write, unless the operation overrides it (§4.5).";
    quorum: Quorum = Quorum::PARAM,
        "Which servers count towards R and W while some that store the key cannot be reached (§4.6).";
    hinted_handoff: bool = switch(true),
        "Whether hints are handed off once their home server is back (§4.6).";
    read_repair: bool = switch(true),
        "Whether the coordinator of a read updates replicas that answered with old versions (§5).";
    anti_entropy: bool = switch(false),
        "Whether replicas compare Merkle trees of their shared keys and exchange the differences (§4.7).";
    reconciliation: Reconciliation = Reconciliation::PARAM, "How divergent versions are reconciled (§4.4).";
    propagation: Propagation = Propagation::PARAM, "Which servers the coordinator sends a write to.";
    members: u16 = count(0, 100, 0),
        "How many servers initially own parts of the ring, starting from n1; the others only coordinate. 0 means all.";
    virtual_nodes: u64 = count(1, 64, 4), "How many positions each member has on the ring (§4.2).";
    ring: u64 = count(0, 1_000_000, 0),
        "The ring layout: a different number gives members different positions and keys different homes.";
    sync_writes: bool = switch(true),
        "Whether a replica acknowledges a write only once it is on disk; otherwise it relies on memory, like the \
         write buffer of §6.1, and a crash loses the buffered writes.";
    failure_detector: bool = switch(true),
        "Whether a coordinator suspects a replica that has not answered, and leaves it out of later requests (§4.8.3).";
    replica_timeout: SimDuration = duration(100 * MS),
        "How long a coordinator waits for a replica before suspecting it and, with a sloppy quorum, falling back \
         to a stand-in.";
    request_timeout: SimDuration = duration(400 * MS),
        "How long a coordinator tries in total before it tells the client that the outcome is unknown.";
    probe_interval: SimDuration = duration(500 * MS),
        "The interval between probes of suspected servers (§4.8.3).";
    handoff_interval: SimDuration = duration(500 * MS),
        "The interval between attempts to hand off hints and moved keys.";
    anti_entropy_interval: SimDuration = duration(1_000 * MS),
        "How often each server compares Merkle trees with one peer.";
    client_timeout: SimDuration = duration(1_000 * MS),
        "How long a client waits before it times out, leaving the outcome of its request unknown.";
    gc_grace: SimDuration = period(GC_GRACE),
        "How long a tombstone is kept. A replica that has missed the delete must be repaired within this time.";
    read_level: Level = Level::PARAM, "Which replicas must answer a read. A document can set this for a client under rollouts.";
    write_level: Level = Level::PARAM, "Which replicas must acknowledge a write; it is sent to all. A document can set this for a client under rollouts.";
    speculative_retry: SimDuration = duration(150 * MS),
        "How long a read waits for the replicas that its level needs before it asks one more.";
    hint_window: SimDuration = period(HINT_WINDOW), "For how long a coordinator stores hints for a replica, once it has found it down.";
    region_n: u8 = count(0, MOST_REPLICAS as u64, 0),
        "Under rollouts: the number of replicas in the regions of these servers; 0 stands for n.";
    skip_dead_coordinator: bool = switch(false),
        "Whether a client turns to another server of its region when its coordinator has crashed or is silent, as Cassandra's drivers do.";
    client_timestamps: bool = switch(false),
        "Whether a write gets its timestamp from the client's clock, as with Cassandra's drivers, instead of the coordinator's.";
    read_timeout: SimDuration = delay(), "How long a coordinator waits for the replies to a read; 0 stands for request_timeout.";
    down_after: SimDuration = delay(),
        "How long a replica must be silent before a coordinator takes it for down. With 0, one timeout is enough.";
    relay_writes: bool = switch(false),
        "Whether a coordinator sends a write to one random replica of each other region, which passes it on.";
    round_robin: bool = switch(false),
        "Whether a client takes the running servers of its region in turn, and tries the next one once if a request is unavailable.";
}

choices! {
    /// Whose rules the store follows.
    pub enum Preset {
        Dynamo = "dynamo", "As the Dynamo paper: R and W are numbers, and the ring knows no regions.";
        Cassandra = "cassandra",
            "As Cassandra: N replicas in each region, levels by name, timestamps, hints at the coordinator, and read repair before the answer.";
    }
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
            "Only W homes, chosen at random: this is the k-staleness model, not Dynamo.";
    }
}

flaws! {
    /// Deliberate rule violations, each detected by a property.
    pub struct Flaws {
        blind_repair:
            "Read repair writes the first answer back without comparing versions, violating §5.",
        hints_dropped:
            "A restarted server loses the hints that it stored for others, violating §4.6.",
        dots_reused:
            "A restarted server numbers its writes from 1 again, so a new write can be mistaken for an old one, \
             violating §4.4.",
        ack_before_durable:
            "Replicas acknowledge a write before it is on disk, even though sync_writes is on.",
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
        let config = if config.is_cassandra() { config.as_cassandra() } else { config.as_dynamo() };
        config.check(topology).map(|()| config)
    }

    pub(super) fn is_cassandra(&self) -> bool {
        self.preset == Preset::Cassandra
    }

    /// The time that a read may take, if it is not that of a write.
    pub(super) fn own_read_timeout(&self) -> Option<SimDuration> {
        Some(self.read_timeout).filter(|time| time.0 > 0)
    }

    /// Switches off what only Cassandra and its drivers do.
    fn as_dynamo(&self) -> Self {
        Self {
            skip_dead_coordinator: false,
            client_timestamps: false,
            read_timeout: SimDuration::ZERO,
            down_after: SimDuration::ZERO,
            relay_writes: false,
            round_robin: false,
            ..*self
        }
    }

    /// Fixes the parameters about which Cassandra leaves no choice. Levels take the place of R and W.
    fn as_cassandra(&self) -> Self {
        Self {
            r: 1,
            w: 1,
            quorum: Quorum::Strict,
            reconciliation: Reconciliation::LastWriterWins,
            propagation: Propagation::All,
            failure_detector: true,
            replica_timeout: self.request_timeout,
            ..*self
        }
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
        // Cassandra accepts this, and its levels then count replicas that do not exist.
        if u16::from(n) > members && !self.is_cassandra() {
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
        "members ({members}) must not exceed the number of servers ({servers})",
        members,
        servers
    ))
}
