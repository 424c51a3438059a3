//! The failures of a layout, and the runs that try each.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::Fragment;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Period, Selection};
use netsplit_scenarios::registry::presets;
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;
use serde_json::{Value, json};

use super::exchange::Exchange;
use super::layout::{Layout, System};
use crate::batch::{BadRun, Batch, Checks, Probe};
use crate::sweep::Seeds;

const LOAD_STARTS: SimTime = SimTime::from_millis(1_000);
/// Every failure begins then, and never ends.
pub(super) const FAILURE: SimTime = SimTime::from_millis(3_000);
/// A site that is about to be lost makes one more write, early enough to have it acknowledged within the site.
const LAST_WRITE: SimTime = SimTime::from_millis(2_993);
const FIRST_READ: SimTime = SimTime::from_millis(3_500);
/// The time from which the stage shows a run.
const OPENS: SimTime = SimTime::from_millis(2_700);
/// The requests that arrive during this time decide whether a site is served.
pub(super) const WINDOW: SimDuration = SimDuration::from_secs(3);
/// The time that they have for their answers.
const GRACE: SimDuration = SimDuration::from_secs(2);

/// What happens to the sites, which are given by their positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// Nothing.
    None,
    /// Its servers stop, and what they were sending never arrives.
    Lost(usize),
    /// It reaches no other site.
    CutOff(usize),
    /// These two do not reach each other, but both reach the rest.
    LinkCut(usize, usize),
    /// A site is lost, and one server of a second site. Without that, each other site is tried.
    LostWithServer(usize, Option<usize>),
}

impl Failure {
    /// The site that is gone, together with its client.
    pub(crate) fn lost_site(self) -> Option<usize> {
        match self {
            Self::Lost(site) | Self::LostWithServer(site, _) => Some(site),
            Self::None | Self::CutOff(_) | Self::LinkCut(..) => None,
        }
    }
}

/// A failure with one choice for everything that it leaves open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Case {
    pub(super) failure: Failure,
    /// The site whose first server leads, if the system has a leader.
    pub(super) leader: Option<usize>,
    /// The server that is lost besides a site.
    server: Option<NodeId>,
}

/// One run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Witness {
    pub(super) case: Case,
    pub(super) exchange: Exchange,
    pub(super) seed: u64,
    pub(super) loses_write: bool,
}

impl Layout {
    /// The failures that decide whether it survives.
    pub(super) fn losses(&self) -> impl Iterator<Item = Failure> + use<> {
        [Failure::None].into_iter().chain((0..self.sites.len()).map(Failure::Lost))
    }

    /// All failures, in the order of the table. With two sites, cutting off either is cutting their link.
    pub(super) fn failures(&self) -> Vec<Failure> {
        let sites = 0..self.sites.len();
        let pairs = sites.clone().flat_map(|one| sites.clone().map(move |other| (one, other)));
        let links =
            pairs.clone().filter(|(one, other)| one < other).map(|(one, other)| Failure::LinkCut(one, other));
        let doubles = pairs
            .filter(|(one, other)| one != other)
            .map(|(one, other)| Failure::LostWithServer(one, Some(other)));
        let cuts = sites.clone().filter(|_| sites.len() > 2).map(Failure::CutOff);
        self.losses().chain(cuts).chain(links).chain(doubles).collect()
    }

    /// Each place of the leader, or enough choices of the further server to include one with a replica of the key and,
    /// if the site has any, one without. Otherwise the row would depend on where that key happens to be.
    pub(super) fn cases(&self, failure: Failure) -> Vec<Case> {
        let second = if let Failure::LostWithServer(_, second) = failure { second } else { None };
        match (self.system, second) {
            (System::Etcd, _) => {
                let server = second.map(|site| self.first_server_of(site));
                (0..self.sites.len()).map(|site| Case { failure, leader: Some(site), server }).collect()
            }
            (System::Cassandra { .. }, Some(site)) => {
                let (all, with) = (self.sites[site].servers, self.sites[site].factor());
                let enough = if with == all { 1 } else { with.max(all - with) + 1 };
                let servers = self.servers_of(site).skip(usize::from(all - enough));
                servers.map(|id| Case { failure, leader: None, server: Some(id) }).collect()
            }
            (System::Cassandra { .. }, None) => vec![Case { failure, leader: None, server: None }],
        }
    }

    /// How long the system gets to recover: several elections, or the failure detector's 18 s and the timeouts around it.
    pub(super) fn patience(&self) -> SimDuration {
        match self.system {
            System::Etcd => SimDuration::from_secs(6 + self.apart.0 / SimDuration::from_millis(40).0),
            System::Cassandra { .. } => SimDuration::from_secs(28),
        }
    }

    fn end(&self) -> SimTime {
        FAILURE + self.patience() + WINDOW + GRACE
    }

    /// The runs of these cases. Each has a query for the writes and one for the reads of each site, in this order.
    pub(super) fn batch(&self, cases: &[Case], seeds: &Seeds) -> Batch {
        let settled = FAILURE + self.patience();
        let query = |case: &Case, (site, reads): (usize, bool)| Query {
            selection: Selection::new(Some(reads), Some(BTreeSet::from([NodeId::client(site as u16)]))),
            period: Period::Between(
                if case.failure == Failure::None { FAILURE } else { settled },
                settled + WINDOW,
            ),
            with_disruption: true,
            ..Query::whole(&[])
        };
        let probe = |case: &Case| Probe {
            until: self.end(),
            queries: (0..self.sites.len())
                .flat_map(|site| [(site, false), (site, true)])
                .map(|stream| query(case, stream))
                .collect(),
            checks: Some(Checks {
                claims: Some(Vec::new()),
                counts: true,
                steps: 0,
                only_on_crashed: case.failure.lost_site().is_some(),
            }),
        };
        let (layout, own) = (self.clone(), cases.to_vec());
        Batch::computed(
            cases.iter().map(probe).collect(),
            Arc::new(move |point| layout.record(own[point])),
            seeds.clone(),
        )
    }

    /// A run without a failure, which names the protocol that all of them need.
    pub fn healthy_run(&self) -> Result<RunRecord, BadRun> {
        self.record(self.cases(Failure::None)[0])
    }

    /// The link that opens a run just before its failure.
    pub fn link_to(&self, witness: Witness) -> Result<Fragment, BadRun> {
        let layout = self.renamed(witness.exchange);
        let mut record = layout.record(witness.case)?;
        record.set_seed(witness.seed);
        record.scenario.title = layout.title_of(witness.case);
        if let Some(says) = self.remark_on(witness) {
            let moments = serde_json::from_value(json!([{ "at": FAILURE, "says": says }]));
            record.scenario.extension.moments = moments.map_err(|error| BadRun(error.to_string()))?;
        }
        Ok(link::share(&record, &Position::default(), &[]))
    }

    /// What the table knows about a run, and no verdict on the stage says.
    fn remark_on(&self, witness: Witness) -> Option<&'static str> {
        if witness.loses_write {
            // For the stage, the crashed servers might come back.
            return Some(say!(
                "Only the servers that are lost now have a write that was acknowledged a moment ago."
            ));
        }
        (!self.unknown_readers(witness.case.failure).is_empty()).then(|| {
            say!("Here the two sites will count each other as down. In Cassandra they would not, and reads may keep failing.")
        })
    }

    fn record(&self, case: Case) -> Result<RunRecord, BadRun> {
        let protocol = self.system.protocol();
        let mut params = match self.system {
            System::Etcd => json!({
                "client_routing": "local_round_robin",
                "first_leader": case.leader.map(|site| self.first_server_of(site)),
            }),
            System::Cassandra { write, read } => {
                json!({ "write_level": write.name(), "read_level": read.name() })
            }
        };
        params[presets::PARAMETER] = presets::current(protocol).into();
        let sites = 0..self.sites.len();
        let document = json!({
            "protocol": protocol,
            "params": params,
            "nodes": self.servers(),
            "until": self.end(),
            "opens": OPENS,
            "speed": 250_000,
            "warm_up": LOAD_STARTS + SimDuration::from_secs(1),
            "network": { "link": { "fifo": true } },
            "clients": vec![json!({}); sites.len()],
            "load": Vec::from_iter(sites.map(|site| self.load(site, case))),
            "script": self.script(case),
        });
        // As a file, it gets the current versions, so that its link opens without a warning.
        let mut record = link::load_text(&Fragment::default(), &document.to_string())
            .map_err(|error| BadRun(error.to_string()))?
            .record;
        self.place(&mut record);
        record.change_extension(|extension| extension.faults = self.rules(case));
        Ok(record)
    }

    /// All requests are for one key, so that a stale read shows soon.
    fn load(&self, site: usize, case: Case) -> Value {
        let rate = match (self.system, case.failure) {
            // The model has no pipelining, so busier clients would see a latency that etcd does not have.
            (System::Etcd, Failure::None) => 1,
            (System::Etcd, _) => 6,
            // Each coordinator learns only from its own requests who is down.
            (System::Cassandra { .. }, _) => 4 * self.sites[site].servers.max(2),
        };
        let mut load =
            json!({ "client": NodeId::client(site as u16), "rate": rate, "start": LOAD_STARTS, "keys": 1 });
        if case.failure.lost_site() == Some(site) {
            load["ramp"] = json!({ "to": 0, "at": OPENS, "for": "1ms" });
        }
        load
    }

    fn script(&self, case: Case) -> Vec<Value> {
        let members = |site: usize| {
            let all = self.servers_of(site).chain([NodeId::client(site as u16)]);
            Vec::from_iter(all.map(|id| id.to_string())).join(",")
        };
        let request = |at: SimTime, site: usize, op: Value| {
            let (client, via) = (NodeId::client(site as u16), self.first_server_of(site));
            json!({ "at": at, "do": { "request": { "client": client, "via": via, "op": op } } })
        };
        match (case.failure, case.failure.lost_site()) {
            (Failure::LinkCut(one, other), _) => {
                let cuts = [format!("{}|{}", members(one), members(other))];
                vec![json!({ "at": FAILURE, "do": { "wall": { "id": 1, "cuts": cuts } } })]
            }
            // The last write has a key of its own, which no later write hides. Another site then looks for it.
            (_, Some(lost)) => {
                let reader = (0..self.sites.len()).find(|site| *site != lost);
                let read = reader.map(|site| request(FIRST_READ, site, json!({ "read": { "key": 1 } })));
                let write = request(LAST_WRITE, lost, json!({ "write": { "key": 1, "value": 1 } }));
                [write].into_iter().chain(read).collect()
            }
            _ => Vec::new(),
        }
    }

    fn rules(&self, case: Case) -> Vec<FaultRule> {
        let of_site = |action, site: usize| (action, Target::Region(self.sites[site].name.clone()));
        let mut all = match (case.failure, case.failure.lost_site()) {
            (Failure::CutOff(site), _) => vec![of_site(Action::Cut, site)],
            (_, Some(site)) if self.sites.len() == 1 => vec![of_site(Action::Crash, site)],
            // A crash alone would let the messages in flight arrive.
            (_, Some(site)) => vec![of_site(Action::Crash, site), of_site(Action::Cut, site)],
            _ => Vec::new(),
        };
        all.extend(case.server.map(|id| (Action::Crash, Target::Node(id))));
        all.into_iter().map(|(action, target)| FaultRule::new(action, target, FAILURE)).collect()
    }
}
