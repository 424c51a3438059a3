//! A design review of a service map: one run for each way in which a part or a region can fail.
//!
//! | step | file |
//! |---|---|
//! | the faults, and their runs | `case.rs` |
//! | what each did to each route | `impact.rs` |
//! | how much work each part has, and the first bottleneck | `demand.rs` |
//! | the ranked table and its conclusions, in words | `report.rs` |
//! | how many instances another rate needs | `sizing.rs` |

mod case;
mod demand;
mod impact;
mod report;
mod sizing;

use std::sync::Arc;

use netsplit_map::{Map, Problem};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::Selection;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::graph::Graph;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use crate::batch::{BadRun, Batch, Probe};
use crate::sweep::Seeds;
pub use case::{Case, Fault};
pub use demand::Bottleneck;
pub use impact::{Impact, RouteImpact};
pub use report::Report;
pub use sizing::{Candidate, Sizing, Verdict};

/// Caches fill and clusters elect their leaders until then. Then each fault begins.
const START: SimTime = SimTime::from_millis(3_000);
/// The points of a batch before those of the cases: the map as it is, and with room to spare.
const HEALTHY: usize = 0;
const ROOMY: usize = 1;
const FIRST_CASE: usize = 2;

/// The runs of a review.
#[derive(Clone, Debug)]
pub struct Review {
    /// The scenario without its faults and later changes, and with constant rates.
    base: RunRecord,
    map: Map,
    graph: Graph,
    cases: Vec<Case>,
    /// The length of each fault, in seconds.
    lasts: u64,
}

impl Review {
    /// Fails unless the record runs a map under a load.
    pub fn new(record: &RunRecord) -> Result<Self, BadRun> {
        let base = steady(record);
        let (Some(map), Some(graph)) = (base.scenario.map().transpose()?, open(&base)?.graph()) else {
            return Err(BadRun(
                say!("only a service map can be reviewed; open a flowchart, or services/shop").to_owned(),
            ));
        };
        if base.rate() == 0.0 {
            return Err(BadRun(say!("this run has no load; set a rate first").to_owned()));
        }
        Ok(Self {
            cases: case::all(&base, &graph),
            lasts: case::seconds(&map),
            graph: Graph::clone(&graph),
            base,
            map,
        })
    }

    /// The run without a fault. The review of any of its own runs has the same one.
    pub fn base(&self) -> &RunRecord {
        &self.base
    }

    /// The requests a second of all users.
    pub fn rate(&self) -> f64 {
        self.base.rate()
    }

    /// When the faults end.
    pub fn end(&self) -> SimTime {
        START + SimDuration::from_secs(self.lasts)
    }

    /// Its runs.
    pub fn batch(&self) -> Batch {
        let routes = self.routes().into_iter().map(|(_, selection)| Query { selection, ..Query::whole(&[]) });
        let healthy = Probe { until: measurable(self.rate()), queries: routes.collect(), checks: None };
        let mut probes = vec![healthy; FIRST_CASE];
        probes.resize(
            FIRST_CASE + self.cases.len(),
            Probe { until: self.until(), queries: self.queries(), checks: None },
        );
        let review = self.clone();
        let record_of = move |point| match point {
            HEALTHY => Ok(review.base.clone()),
            ROOMY => Ok(review.roomy()?),
            _ => Ok(review.record(&review.cases[point - FIRST_CASE])),
        };
        Batch::computed(probes, Arc::new(record_of), Seeds::only(self.base.scenario.seed))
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
    (base.scenario.opens, base.scenario.point) = (SimTime::ZERO, None);
    base.set_until(measurable(base.rate()));
    base
}

/// The length of a run that has enough requests for a percentile and a utilization.
fn measurable(rate: f64) -> SimTime {
    SimTime::ZERO + SimDuration::from_secs(((10_000.0 / rate) as u64).clamp(15, 300))
}
