//! Raft's parameters, as named in documents and forms and as used by servers and clients.

use netsplit_sim::describe::{BadSetting, Settings, Tampering};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::choices::{Backtracking, ClientRouting, FollowerReads, LeaderDisk, ReadMode, Reconfiguration};
use super::flaws::Flaws;
use super::members::Members;
use super::quorum::MOST_SERVERS;
use crate::kit::params::{MS, check_election_timeouts, count, duration, params, switch};

params! {
    /// The configuration: the same for all nodes, and constant during a run.
    pub struct Config(settings, topology) {
        /// Number of servers, including spares.
        servers: u16 = topology.servers,
        /// Rules broken on purpose.
        flaws: Flaws = Flaws::of(settings),
    }

    election_timeout_min: SimDuration = duration(MS, 150 * MS),
        "The minimum time a server waits to hear from a leader before it starts an election (§5.2).";
    election_timeout_max: SimDuration = duration(MS, 300 * MS),
        "The maximum such time; each server picks a new random timeout every time, so one usually fires first (§5.2).";
    heartbeat_interval: SimDuration = duration(MS / 10, 50 * MS),
        "The interval between a leader's heartbeats; shorter than any election timeout (§5.2).";
    read_mode: ReadMode = ReadMode::PARAM, "How reads are served (§8).";
    leader_noop: bool = switch(true),
        "Whether a leader starts its term with a no-op entry, which commits everything before it; without it, \
         read_index and lease reads wait for the first write of the term (§8).";
    backtracking: Backtracking = Backtracking::PARAM,
        "How a leader finds where a follower's log diverges from its own (§5.3).";
    max_entries_per_append: u32 = count(1, 1_000, 64), "Maximum entries per AppendEntries.";
    pre_vote: bool = switch(false),
        "Whether a server checks that it could win before it starts a new term, so that a server that was cut \
         off does not depose a healthy leader when it returns (dissertation §9.6).";
    check_quorum: bool = switch(false),
        "Whether a leader steps down once election_timeout_max has passed without a majority answering its heartbeats (dissertation §6.2).";
    disregard_request_vote: bool = switch(false),
        "Whether a server ignores RequestVote within the minimum election timeout of hearing from a leader, so \
         that a server that gets no heartbeats, such as a removed one, cannot depose the leader (§6). pre_vote \
         has the same effect if every server uses it. Leases imply this rule.";
    clock_drift_bound: u32 = count(0, 500_000, 10_000),
        "How much a clock may drift, in parts per million. Leases are shortened to allow for this, and are safe \
         only while clocks stay within the bound.";
    client_retry: SimDuration = duration(MS, 100 * MS),
        "How long a client waits for a server's answer before it tries the next server.";
    client_timeout: SimDuration = duration(MS, 1_000 * MS),
        "How long a client waits in total before it times out, leaving the outcome of its request unknown.";
    members: u16 = count(0, 100, 0),
        "How many servers vote at the start; the others are spares that can be added. 0 means all (§6).";
    reconfiguration: Reconfiguration = Reconfiguration::PARAM, "When a change of voters goes through a joint configuration (§6).";
    snapshot_threshold: u64 = count(0, 100_000, 0),
        "After how many applied entries a server takes its next snapshot. 0 means never (§7).";
    trailing_entries: u64 = count(0, 100_000, 0),
        "How many entries a server keeps although its snapshot covers them, for followers that are a little behind.";
    snapshot_size: u32 = count(0, 1_000_000_000, 0),
        "Bytes that a snapshot has besides its keys and sessions, to stand for a large store.";
    snapshot_chunk: u32 = count(100, 100_000_000, 65_536),
        "Maximum bytes per InstallSnapshot. The leader waits for the reply to each chunk (§7).";
    follower_reads: FollowerReads = FollowerReads::PARAM,
        "What a follower or learner does with a read. Unless it redirects, clients read at their home (dissertation §6.4).";
    leader_disk: LeaderDisk = LeaderDisk::PARAM, "What waits for the leader's own disk.";
    client_moves_on: bool = switch(false),
        "After a timeout, a client goes on through the servers where it left off. Otherwise it starts again at the last leader that it knew, and with a short timeout may never get past the servers that it cannot reach.";
    forward_writes: bool = switch(false),
        "Whether a follower forwards a write to the leader, and answers once it has applied it. A server that knows no leader then holds requests, and a learner refuses them.";
    batch_reads: bool = switch(false),
        "Whether the reads that arrive during a round of heartbeats share the next one (dissertation §6.4).";
    strict_reconfiguration: bool = switch(false),
        "Whether the leader refuses a change of members that endangers the quorum, by etcd's rules.";
    empty_disk_stays_out: bool = switch(false),
        "Whether a member that has lost its disk takes no part until it has been removed and added again.";
    etcd_timers: bool = switch(false),
        "Whether the election timer counts whole heartbeat intervals and restarts with any higher term, and check_quorum looks back once every election_timeout_min, as in etcd.";
    client_routing: ClientRouting = ClientRouting::PARAM, "Which server a client sends a request to.";
    add_with_quorum: bool = switch(false),
        "Whether strict_reconfiguration adds a member as long as the connected voters are a majority of the larger cluster. Otherwise all voters must be connected.";
    vote_at_start: bool = switch(false),
        "Whether a server that has just started votes at once, since it knows no leader. With leases it still waits.";
    first_leader: u16 = count(0, 100, 0),
        "The number of the server that starts the first election at once. With 0, the timeouts decide.";
}

/// Parameters that can be set per server, because they affect only its own timing and replies.
pub(super) const ROLLOUTS: &[&str] =
    &["election_timeout_min", "election_timeout_max", "heartbeat_interval", "pre_vote", "check_quorum"];

/// The ways to tamper with a message in flight.
pub(super) const TAMPERS: &[Tampering] = &[Tampering {
    name: "raise its term by ten",
    meaning: "The message claims a term that no server has entered; a server that believes the message enters that term (§5.1).",
}];

impl Config {
    /// Builds the configuration from validated settings. Fails if their combination is invalid.
    pub(super) fn new(settings: &Settings, topology: Topology) -> Result<Self, BadSetting> {
        let config = Self::of(settings, topology);
        config.check().map(|()| config)
    }

    fn check(&self) -> Result<(), BadSetting> {
        let refuse = |sentence: String| Err(BadSetting::Combination(sentence));
        if self.servers > MOST_SERVERS {
            return refuse(say!(
                "Raft runs on at most {most} servers, not {servers}",
                most = MOST_SERVERS,
                servers = self.servers
            ));
        }
        check_election_timeouts(
            self.election_timeout_min,
            self.election_timeout_max,
            self.heartbeat_interval,
        )?;
        let Self { members, servers, first_leader, .. } = *self;
        if members > servers {
            return refuse(say!(
                "members ({members}) must not exceed the number of servers ({servers})",
                members,
                servers
            ));
        }
        if first_leader > self.initial_voters() {
            return refuse(say!(
                "first_leader ({first_leader}) must not exceed the number of voters ({voters})",
                first_leader,
                voters = self.initial_voters()
            ));
        }
        Ok(())
    }

    fn initial_voters(&self) -> u16 {
        if self.members > 0 { self.members } else { self.servers }
    }

    /// The configuration of a server whose log has none.
    pub(super) fn initial_members(&self) -> Members {
        Members::first(self.initial_voters())
    }

    /// The server that starts the first election, unless the timeouts decide.
    pub(super) fn first_candidate(&self) -> Option<NodeId> {
        self.first_leader.checked_sub(1).map(NodeId::server)
    }

    /// Whether servers ignore RequestVote while they are hearing from a leader (§6). Leases are unsafe
    /// without this rule: a majority could elect another leader during the lease.
    pub(crate) fn disregards_request_vote(&self) -> bool {
        self.disregard_request_vote || self.read_mode == ReadMode::Lease
    }

    /// How long a server with these parameters will not depose a leader after hearing from it, measured on
    /// the leader's clock. This is the minimum election timeout, adjusted for the slowest allowed leader
    /// clock and the fastest allowed local clock. A leader serves reads for the minimum of this time over all
    /// servers.
    pub fn lease(&self) -> SimDuration {
        let bound = u64::from(self.clock_drift_bound);
        let nanos = u128::from(self.election_timeout_min.0) * u128::from(1_000_000 - bound);
        SimDuration((nanos / u128::from(1_000_000 + bound)) as u64)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use netsplit_sim::describe::ParamValue;

    use super::*;
    use crate::raft::about::ABOUT;

    const FIVE: Topology = Topology { servers: 5, clients: 1 };

    fn configured(params: &[(&str, u64)], topology: Topology) -> Result<Config, BadSetting> {
        let params: BTreeMap<_, _> =
            params.iter().map(|(name, value)| ((*name).to_owned(), ParamValue::Number(*value))).collect();
        Config::new(&ABOUT.settings(&params, &BTreeSet::new())?, topology)
    }

    #[test]
    fn the_defaults_make_sense_together() {
        let config = configured(&[], FIVE).unwrap();
        assert!(!config.pre_vote && !config.check_quorum && !config.disregards_request_vote());
        assert_eq!(config.flaws, Flaws::default());
    }

    #[test]
    fn settings_that_contradict_each_other_are_refused_by_a_sentence_that_names_them() {
        let check = |params: &[(&str, u64)], names: &str| {
            let refused = configured(params, FIVE).unwrap_err().to_string();
            assert!(refused.contains(names), "{refused}");
        };
        check(&[("election_timeout_min", 400_000_000)], "must not exceed election_timeout_max (300 ms)");
        check(&[("heartbeat_interval", 150_000_000)], "shorter than election_timeout_min (150 ms)");
        check(&[("election_timeout_max", u64::MAX)], "election_timeout_max must be a time");
    }

    #[test]
    fn more_servers_than_a_set_holds_are_refused() {
        let crowd = Topology { servers: 129, clients: 0 };
        assert!(configured(&[], crowd).unwrap_err().to_string().contains("at most 128 servers"));
    }

    #[test]
    fn a_lease_ends_before_any_follower_may_vote_again_however_the_clocks_drift() {
        let config = configured(&[("clock_drift_bound", 100_000)], FIVE).unwrap();
        let (lease, timeout) = (config.lease().0 as f64, config.election_timeout_min.0 as f64);
        // The leader's clock runs 10 % slow, so its lease lasts longer; a follower's runs 10 % fast.
        assert!(lease / 0.9 <= timeout / 1.1);
    }
}
