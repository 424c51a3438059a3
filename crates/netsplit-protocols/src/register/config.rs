//! The register's parameters, as named in documents and forms and as used by servers and clients.

use netsplit_sim::describe::{BadSetting, ParamKind, Settings};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::id::Topology;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::state::Kind;
use crate::kit::params::{MS, choices, count, duration, flaws, params, switch};
use crate::quorum::{self, MOST_SERVERS};

params! {
    /// The configuration: the same for all nodes, and constant during a run.
    pub struct Config(settings, topology) {
        /// Number of servers. Each stores a replica of every key.
        servers: u16 = topology.servers,
        /// The kind of state stored under a key.
        kind: Kind = kind(settings),
        /// Rules broken on purpose.
        flaws: Flaws = Flaws::of(settings),
    }

    design: Design = Design::PARAM, "What is sacrificed while a wall is up.";
    reconcile = RECONCILE, "ap: how concurrent updates are resolved.";
    data_type = DATA_TYPE, "ap with crdt: what a key holds.";
    failover: bool = switch(false),
        "ca: whether the backups replace a primary that they do not hear from; otherwise all servers wait for it.";
    retry_interval: SimDuration = duration(MS, 80 * MS),
        "How long a coordinator or primary waits for replicas before it retries those that have not replied.";
    attempts: u32 = count(1, 100, 4),
        "How many times the coordinator tries the replicas before it gives up. It then refuses a request that no \
         replica has stored yet, and reports any other outcome as unknown.";
    anti_entropy_interval: SimDuration = duration(MS, 400 * MS),
        "ap: the interval between comparisons with another replica, which recover updates lost in transit.";
    heartbeat_interval: SimDuration = duration(MS, 50 * MS),
        "ca with failover: the interval between the primary's heartbeats.";
    failover_timeout: SimDuration = duration(MS, 200 * MS),
        "ca with failover: how long the first backup in line waits to hear from the primary before it takes \
         over; the second waits twice as long, and so on.";
    client_timeout: SimDuration = duration(MS, 1_000 * MS),
        "How long a client waits before it times out, leaving the outcome of its request unknown.";
}

/// Parameters that can be set per server: its retry and comparison intervals and its timeouts.
pub(super) const ROLLOUTS: &[&str] =
    &["retry_interval", "attempts", "anti_entropy_interval", "heartbeat_interval", "failover_timeout"];

choices! {
    /// The guarantee that is given up behind a wall.
    pub enum Design {
        Cp = "cp",
            "Availability: reads and writes contact a majority twice, and a side without a majority does not \
             answer (Lynch and Shvartsman 1997).";
        Ap = "ap",
            "Consistency: every replica answers immediately from its own state and notifies the others afterwards.";
        Ca = "ca",
            "Nothing, since it assumes that there are no walls: a primary stores every write on all backups \
             before it answers.";
    }
}

const RECONCILE: ParamKind = ParamKind::Choice {
    options: &[
        ("lww", "The last writer wins, according to the servers' clocks; the other write is lost."),
        (
            "siblings",
            "Both are kept, distinguished by version vectors, until a client reads both and then writes.",
        ),
        ("crdt", "They are merged according to data_type; no update is lost."),
    ],
};

const DATA_TYPE: ParamKind = ParamKind::Choice {
    options: &[
        ("counter", "A number that clients add to (PN-counter)."),
        ("set", "A set; an addition wins over a removal that has not observed it (OR-set)."),
        ("register", "A value; concurrent values are all kept (multi-value register)."),
    ],
};

flaws! {
    /// Rules broken on purpose, each caught by a property.
    pub struct Flaws {
        read_without_write_back:
            "cp: a read answers after its first round trip, without making sure that a majority has stored what it read; a later read may see an older value.",
        tag_without_client:
            "cp: tags are bare numbers, so that two writers can take the same one for different values.",
        timeout_is_failure:
            "cp: a coordinator that times out reports a write as failed, although some replica has stored it and it may still take effect.",
        merge_by_sum:
            "ap with counters: replicas add up the counts they exchange instead of taking the maximum, so an \
             update received twice counts twice.",
    }
}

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
                "a register has at most {most} replicas, not {servers}",
                most = MOST_SERVERS,
                servers = self.servers
            ));
        }
        if self.heartbeat_interval >= self.failover_timeout {
            let (interval, timeout) = (self.heartbeat_interval, self.failover_timeout);
            return refuse(say!(
                "heartbeat_interval must be shorter than failover_timeout ({timeout}), but is {interval}: \
                 backups would replace every primary",
                timeout,
                interval
            ));
        }
        Ok(())
    }

    /// The size of a majority.
    pub fn majority(&self) -> u32 {
        quorum::majority(u32::from(self.servers))
    }

    /// The number of replicas that must reply to this operation: the number it specifies, or by default a
    /// majority if consistency comes first and one if availability does. If consistency comes first, a write
    /// always requires at least a majority: a write stored on fewer replicas can be missed, and can override
    /// a later write.
    pub fn needs(&self, operation: &Operation) -> u32 {
        let usual = if self.design == Design::Cp { self.majority() } else { 1 };
        let least = if operation.function == Function::Read { 1 } else { usual };
        operation.replicas.map_or(usual, |named| u32::from(named).clamp(least, u32::from(self.servers)))
    }
}

/// The kind of state stored under a key. Only available replicas have a choice.
fn kind(settings: &Settings) -> Kind {
    match (settings.choice("design"), settings.choice("reconcile"), settings.choice("data_type")) {
        ("cp", _, _) => Kind::Tagged,
        ("ca", _, _) => Kind::Numbered,
        (_, "lww", _) => Kind::Stamped,
        (_, "crdt", "counter") => Kind::Counter,
        (_, "crdt", "set") => Kind::Set,
        _ => Kind::Siblings,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use netsplit_sim::describe::ParamValue;

    use super::*;
    use crate::register::about::ABOUT;

    fn configured(params: &[(&str, ParamValue)]) -> Result<Config, BadSetting> {
        let params: BTreeMap<_, _> =
            params.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
        let topology = Topology { servers: 5, clients: 1 };
        Config::new(&ABOUT.settings(&params, &BTreeSet::new())?, topology)
    }

    fn name(name: &str) -> ParamValue {
        ParamValue::Name(name.to_owned())
    }

    #[test]
    fn without_any_setting_consistency_comes_first() {
        let config = configured(&[]).unwrap();
        assert_eq!((config.design, config.kind), (Design::Cp, Kind::Tagged));
        assert_eq!(config.needs(&Operation::read(0)), 3);
        assert_eq!(config.flaws, Flaws::default());
    }

    #[test]
    fn an_operation_may_name_how_many_replicas_it_waits_for_up_to_all_there_are() {
        let config = configured(&[("design", name("ap"))]).unwrap();
        assert_eq!(config.needs(&Operation::write(0, 1)), 1);
        let needs = [0, 1, 4, 200].map(|named| config.needs(&Operation::read(0).by_replicas(named)));
        assert_eq!(needs, [1, 1, 4, 5]);
    }

    #[test]
    fn a_consistent_write_takes_a_majority_whatever_it_names() {
        let config = configured(&[]).unwrap();
        let needs = [1, 3, 4].map(|named| config.needs(&Operation::write(0, 1).by_replicas(named)));
        assert_eq!(needs, [3, 3, 4]);
        assert_eq!(config.needs(&Operation::read(0).by_replicas(1)), 1);
    }

    #[test]
    fn every_way_to_reconcile_has_its_kind_of_state() {
        let check = |reconcile: &str, data_type: &str, kind: Kind| {
            let params =
                [("design", name("ap")), ("reconcile", name(reconcile)), ("data_type", name(data_type))];
            assert_eq!(configured(&params).unwrap().kind, kind);
        };
        check("lww", "counter", Kind::Stamped);
        check("siblings", "set", Kind::Siblings);
        check("crdt", "register", Kind::Siblings);
        check("crdt", "counter", Kind::Counter);
        check("crdt", "set", Kind::Set);
    }

    #[test]
    fn heartbeats_that_come_too_late_are_refused_by_a_sentence() {
        let refused = configured(&[("heartbeat_interval", ParamValue::Number(900_000_000))]).unwrap_err();
        assert!(refused.to_string().contains("shorter than failover_timeout (200 ms)"), "{refused}");
    }
}
