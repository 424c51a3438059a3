//! A design review of a service map. Every claim in it comes from a run, or is confirmed by one.
//!
//! | step | file |
//! |---|---|
//! | the map without faults, and how much work each part has | `survey.rs`, `demand.rs` |
//! | whether it works well enough to be broken | `health.rs` |
//! | the faults, and their runs | `case.rs` |
//! | what each did to each route | `impact.rs` |
//! | all of that for one seed, and then for the others | `findings.rs` |
//! | what removes a single point of failure | `advice.rs` |
//! | the highest rate that the map carries | `capacity.rs` |
//! | the ranked table and its conclusions, in words | `report.rs` |
//! | how many instances another rate needs | `sizing.rs` |

mod advice;
mod capacity;
mod case;
mod demand;
mod findings;
mod health;
mod impact;
mod report;
mod sizing;
mod survey;

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_map::{Map, Part, Problem};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::service_map::settings_at;
use netsplit_scenarios::measure::Selection;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::graph::{Graph, MapRun};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::batch::{BadRun, Batch, Probe, Runner};
use crate::sweep::Seeds;
pub use advice::Remedy;
pub use capacity::Capacity;
pub use case::{Case, Fault};
pub use demand::Bottleneck;
pub use impact::{Impact, RouteImpact};
pub use report::Report;
pub use sizing::{Candidate, Recommendation, Sizing};

/// Caches fill and clusters elect their leaders until then. Then each fault begins.
const START: SimTime = SimTime::from_millis(3_000);

/// A map to review.
#[derive(Clone, Debug)]
pub struct Review {
    /// The scenario without its faults and later changes, and with constant rates.
    base: RunRecord,
    /// The first is that of `base`.
    seeds: Seeds,
    map: Map,
    graph: Graph,
    /// Those later changes, in words.
    left_out: BTreeSet<String>,
}

impl Review {
    /// Reviews the settings at the start. Fails unless the record runs a map under a load.
    pub fn new(record: &RunRecord) -> Result<Self, BadRun> {
        Self::at_cursor(record, &*open(record)?)
    }

    /// Reviews the settings that the parts have at the cursor of the record's run.
    pub fn at_cursor(record: &RunRecord, run: &dyn Run) -> Result<Self, BadRun> {
        let (Some(stored), Some(graph)) = (record.scenario.map().transpose()?, run.map().map(MapRun::graph))
        else {
            return Err(BadRun(
                say!("only a service map can be reviewed; open a flowchart, or services/shop").to_owned(),
            ));
        };
        if record.rate() == 0.0 {
            return Err(BadRun(say!("this run has no load; set a rate first").to_owned()));
        }
        let current = |part: &Part| settings_at(&stored, run, &part.name);
        let map = Map { parts: stored.parts.iter().filter_map(current).collect(), changes: Vec::new() };
        let left_out = run.fault_schedule().iter().skip(run.applied()).filter_map(|entry| match entry.what {
            Intervention::Order(_, order) => Some(stored.describe_change(order.0.into())),
            _ => None,
        });
        let mut base = steady(record);
        base.set_map(&map, &[])?;
        // A change may have given the routes other shares.
        let graph = open(&base)?.map().map(MapRun::graph).unwrap_or(graph);
        let seeds = Seeds::usual(base.scenario.seed);
        Ok(Self { left_out: left_out.collect(), graph: Graph::clone(&graph), base, seeds, map })
    }

    /// The same review with other seeds than the [usual](Seeds::usual) ones.
    #[must_use]
    pub fn with_seeds(mut self, seeds: Seeds) -> Self {
        self.base.set_seed(seeds.nth(0).unwrap_or(self.base.scenario.seed));
        Self { seeds, ..self }
    }

    /// The seeds that each fault is run with.
    pub fn seeds(&self) -> &Seeds {
        &self.seeds
    }

    /// The run without a fault.
    pub fn base(&self) -> &RunRecord {
        &self.base
    }

    /// Whether its report holds for `other` too, as it does for the review of any of its own runs.
    pub fn covers(&self, other: &Self) -> bool {
        let mut base = other.base.clone();
        base.set_seed(self.base.scenario.seed);
        self.base == base
            && self.seeds.starting_at(0).any(|seed| seed == other.base.scenario.seed)
            && self.left_out.is_superset(&other.left_out)
    }

    /// The requests a second of all users.
    pub fn rate(&self) -> f64 {
        self.base.rate()
    }

    fn base_with(&self, map: &Map) -> Result<RunRecord, Problem> {
        let mut record = self.base.clone();
        record.set_map(map, &[])?;
        Ok(record)
    }

    fn batch_of_cases(&self, cases: Vec<Case>) -> Batch {
        let probes: Vec<Probe> = cases.iter().map(|case| self.probe(case)).collect();
        let review = self.clone();
        let record_of = move |point: usize| Ok(review.record(&cases[point]));
        Batch::computed_once(probes, Arc::new(record_of))
    }

    /// A map without routes has one for all its requests.
    fn routes(&self) -> Vec<(&str, Selection)> {
        let named =
            self.graph.named_routes().map(|(route, name)| (name, Selection::default().on_route(Some(route))));
        named
            .chain(self.graph.routes.is_empty().then(|| (say!("All requests"), Selection::default())))
            .collect()
    }
}

impl From<Problem> for BadRun {
    fn from(problem: Problem) -> Self {
        Self(problem.to_string())
    }
}

fn steady(record: &RunRecord) -> RunRecord {
    let mut base = record.clone();
    base.script.retain(|entry| {
        let is_set_up = matches!(
            entry.what,
            Intervention::Set(_)
                | Intervention::SetLink(..)
                | Intervention::ChangeLinks(_)
                | Intervention::SetDisk(..)
        );
        is_set_up && entry.at == SimTime::ZERO && !entry.muted
    });
    base.change_extension(|extension| {
        extension.faults.clear();
        extension.warm_up = Some(SimTime::from_millis(1_000));
        for users in &mut extension.load {
            (users.start, users.ramp, users.spike, users.daily) = (SimTime::ZERO, None, None, None);
        }
    });
    base.scenario.summary.clear();
    base.forget_claims();
    (base.scenario.opens, base.scenario.point) = (SimTime::ZERO, None);
    base.set_until(measurable(base.rate()));
    base
}

/// The length of a run that has enough requests for a percentile and a utilization.
fn measurable(rate: f64) -> SimTime {
    SimTime::ZERO + SimDuration::from_secs(((10_000.0 / rate) as u64).clamp(15, 300))
}
