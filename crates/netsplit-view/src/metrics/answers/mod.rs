//! Answers to questions such as “what happened to writes while Frankfurt was cut off?”: failures, latency, outage
//! and recovery by operation, client and region, before, during and after a fault. The page and the terminal show
//! the same numbers and text.
//!
//! This module selects requests and finds the words. [`netsplit_scenarios::measure`] defines every number.

mod disruption;
mod faults;
mod figures;
mod question;
mod report;
mod sentence;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Measurements, Period, Selection, experiment};
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::stage::{graph, regions};

pub use faults::Fault;
pub use figures::Figures;
pub use question::{BadQuestion, Clients, Operations, Phase, Question, Split};
pub use report::Report;

/// The median.
pub const P50: Quantile = Quantile(500_000);
/// The 99th percentile.
pub const P99: Quantile = Quantile(990_000);

/// The data needed to answer questions about a run, up to its cursor.
#[derive(Clone, Debug)]
pub struct Answers {
    measurements: Measurements,
    faults: Vec<Fault>,
    regions: Regions,
    topology: Topology,
    client_names: BTreeMap<NodeId, String>,
    /// The names of the routes, and why redundancy has not helped, in a service map.
    routes: Vec<String>,
    weaknesses: Vec<String>,
    shortfalls: Vec<String>,
    /// The setting that keeps requests waiting, if any.
    reached_limit: Option<String>,
    now: SimTime,
    is_at_end: bool,
}

impl Answers {
    /// Collects the data from a run at its cursor.
    pub fn of(run: &dyn Run) -> Self {
        let _names = run.use_names();
        let regions = regions::of(run).cloned().unwrap_or_default();
        let measurements = Measurements::of(run);
        Self {
            faults: measurements.faults().iter().map(|period| Fault::of(period, run, &regions)).collect(),
            measurements,
            regions,
            topology: run.topology(),
            reached_limit: run.state_facts().reached_limit(),
            client_names: run.topology().clients().map(|id| (id, format!("{id:#}"))).collect(),
            routes: run
                .map()
                .map(MapRun::graph)
                .iter()
                .flat_map(|graph| graph.named_routes())
                .map(|(_, name)| name.to_owned())
                .collect(),
            weaknesses: graph::weaknesses(run),
            shortfalls: experiment::shortfalls(run),
            now: run.now(),
            is_at_end: run.now() >= run.until(),
        }
    }

    /// The faults that have started, in order.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// The index of the fault that a question refers to: the one it names, or else the last.
    pub fn fault_of(&self, question: &Question) -> Option<usize> {
        question.fault.filter(|named| *named < self.faults.len()).or(self.faults.len().checked_sub(1))
    }

    /// The phases available for a question.
    pub fn phases(&self, question: &Question) -> &'static [Phase] {
        match self.fault_of(question).map(|fault| self.faults[fault].to) {
            None => &[Phase::Whole],
            Some(None) => &[Phase::Before, Phase::During, Phase::Whole],
            Some(Some(_)) => &[Phase::Before, Phase::During, Phase::After, Phase::Whole],
        }
    }

    /// All clients together, followed by each group of the split.
    pub fn groups(&self, split: Split) -> Vec<Clients> {
        let mut groups = vec![Clients::All];
        match split {
            Split::Region => groups.extend((0..self.regions.0.len()).map(Clients::Region)),
            Split::Client => groups.extend(self.topology.clients().map(Clients::One)),
        }
        groups
    }

    /// The closest question that is valid for this run.
    pub fn nearest(&self, question: &Question) -> Question {
        let split = if self.regions.0.is_empty() { Split::Client } else { question.split };
        let exists = [Split::Region, Split::Client]
            .iter()
            .any(|split| self.groups(*split).contains(&question.clients));
        Question {
            split,
            clients: if exists { question.clients } else { Clients::All },
            phase: if self.phases(question).contains(&question.phase) {
                question.phase
            } else {
                Phase::Whole
            },
            ..*question
        }
    }

    /// The display name of a group of clients.
    pub fn name(&self, clients: Clients) -> String {
        match clients {
            Clients::All => say!("All clients").to_owned(),
            Clients::Region(position) => {
                self.regions.0.get(position).map(|region| region.name.clone()).unwrap_or_default()
            }
            Clients::One(id) => self.client_names.get(&id).map_or_else(|| id.to_string(), String::clone),
        }
    }

    /// The statistics for the requests that a question selects.
    pub fn figures(&self, question: &Question) -> Figures {
        let query = Query { with_disruption: false, ..self.query(question) };
        Figures::of(self.measurements.read(&query).summary)
    }

    /// What must be measured to answer a question, in this run or with another seed.
    pub fn query(&self, question: &Question) -> Query {
        let fault = question.fault.unwrap_or(usize::MAX);
        let period = match question.phase {
            Phase::Before => Period::Before(fault),
            Phase::During => Period::During(fault),
            Phase::After => Period::After(fault),
            Phase::Whole => Period::Whole,
        };
        // The phases before and after a fault share the disruption of the one during it.
        let with_disruption = matches!(question.phase, Phase::During | Phase::Whole);
        Query { selection: self.selection(question), period, with_disruption, ..Query::whole(&[]) }
    }

    fn selection(&self, question: &Question) -> Selection {
        let reads =
            (question.operations != Operations::All).then_some(question.operations == Operations::Reads);
        let clients = match question.clients {
            Clients::All => None,
            Clients::Region(position) => Some(self.regions.members(position, self.topology)),
            Clients::One(id) => Some(BTreeSet::from([id])),
        };
        Selection::new(reads, clients)
    }
}
