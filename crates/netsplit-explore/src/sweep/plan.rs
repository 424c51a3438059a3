//! The definition of a sweep: a scenario, and the checks to apply to each run.

use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::expectation::Claim;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::Source;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Measure, Selection};
use netsplit_scenarios::open;
use netsplit_scenarios::registry::judge;
use netsplit_sim::encode::Digest;

use crate::batch::{Checks, Probe, Task};

/// A scenario and the checks to apply to each of its runs.
#[derive(Clone, Debug)]
pub struct Plan {
    record: RunRecord,
    name: String,
    judged: Vec<Consistency>,
    budget: Budget,
    reads: Option<bool>,
}

impl Plan {
    /// Validates the scenario. Each run's history is checked against `claims`, with `budget` steps per claim.
    pub fn new(record: &RunRecord, claims: &[Claim], budget: Budget) -> Result<Self, OpenError> {
        open::check(record)?;
        let mut record = record.clone();
        // Expectations apply only to the scenario's own seed.
        record.forget_claims();
        let model = judge::model(&record.scenario);
        let judged = claims.iter().filter_map(|claim| Some(claim.of(model?))).collect();
        Ok(Self { name: name(&record), record, judged, budget, reads: None })
    }

    /// Measures only reads (`Some(true)`), or only the other requests.
    pub fn of_reads(self, reads: Option<bool>) -> Self {
        Self { reads, ..self }
    }

    /// The scenario's name in the table: its gallery name, or one derived from its content. Shards of
    /// different scenarios cannot be merged.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The claims that each history is checked against.
    pub fn judged(&self) -> &[Consistency] {
        &self.judged
    }

    /// The step budget of each check.
    pub fn budget(&self) -> Budget {
        self.budget
    }

    /// The run of one seed.
    pub fn record(&self, seed: u64) -> RunRecord {
        let mut record = self.record.clone();
        record.set_seed(seed);
        record
    }

    /// That run with its checks, and with these measures of all its requests.
    pub fn task(&self, seed: u64, measures: &[Measure]) -> Task {
        let claims = self.judged.iter().map(|claim| Claim(claim.name())).collect();
        let checks =
            Some(Checks { claims: Some(claims), counts: true, steps: self.budget.0, only_on_crashed: false });
        let mut queries = vec![Query::whole(measures)];
        if self.reads.is_some() {
            // The fixed columns of a row are always about all requests.
            queries.push(Query { selection: Selection::new(self.reads, None), ..Query::whole(measures) });
        }
        let probe = Probe { until: self.record.scenario.until, queries, checks };
        Task { record: self.record(seed), probe }
    }

    /// The fragment of the link that opens the run of one seed.
    pub fn link(&self, seed: u64) -> String {
        link::share(&self.record(seed), &Position::default(), &[]).to_string()
    }
}

fn name(record: &RunRecord) -> String {
    match link::share(record, &Position::default(), &[]).source {
        Source::Gallery { path, revision: Some(revision) } => format!("{path}@{revision}"),
        Source::Gallery { path, revision: None } => path,
        _ => {
            let mut record = record.clone();
            record.set_seed(0);
            format!("document-{}", Digest::of_bytes(record.to_json().as_bytes()))
        }
    }
}
