//! A situation in the simulator.

use std::fs;

use anyhow::{Context, Result, ensure};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::input::text;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::presets;
use netsplit_sim::history::{self, OpRow};
use netsplit_sim::order::OrderState;
use netsplit_sim::run::Run;

use super::outcome::{Ending, Figure, Observed, Outcome, Request, Sample, sample_times};
use super::{RUNS, Situation};

/// As in a real run, n1 leads first, and a client repeats nothing. Unless it rotates, it talks only to its home.
const AS_REAL: [&str; 3] = ["first_leader=1", "client_retry=60s", "client_moves_on=false"];

impl Situation {
    /// `changes` are parameters, as `NAME=VALUE`.
    pub(crate) fn record(&self, seed: u64, changes: &[String]) -> Result<RunRecord> {
        let name = || self.path.display().to_string();
        let mut record =
            RunRecord::from_json(&text::clean(&fs::read_to_string(&self.path).with_context(name)?))
                .with_context(name)?;
        ensure!(record.scenario.protocol == "raft", "{} is no scenario of Raft", name());
        record.set_seed(seed);
        for change in AS_REAL.into_iter().chain(changes.iter().map(String::as_str)) {
            let (name, value) = change.split_once('=').context("a parameter is set as NAME=VALUE")?;
            presets::set(&mut record.scenario, name, presets::parse(value));
        }
        Ok(record)
    }

    pub(crate) fn in_model(&self, changes: &[String]) -> Result<Vec<Outcome>> {
        let outcome = |seed| {
            let record = self.record(seed, changes)?;
            let (observed, run) = observe(&record)?;
            let mut outcome = observed.outcome(&record.scenario, self.figure)?;
            if !run.violations().is_empty() {
                outcome.0 += "; a property is violated";
            }
            Ok(outcome)
        };
        // The median of twenty outages varies by a tenth, and further runs of the model cost little.
        let runs = if self.figure == Figure::Failover { 5 * RUNS } else { RUNS };
        (0..runs).map(outcome).collect()
    }
}

/// Runs a record to its end.
pub(crate) fn observe(record: &RunRecord) -> Result<(Observed, Box<dyn Run>)> {
    let mut run = open(record)?;
    let mut samples = Vec::new();
    for time in sample_times(&record.scenario) {
        run.seek(time)?;
        samples.push(sample(&*run));
    }
    ensure!(
        run.early_history().is_none() && !run.history().is_empty(),
        "a situation needs 1 to 10,000 requests"
    );
    let orders = run.operator().orders().iter().map(|order| order.state == OrderState::Done).collect();
    Ok((Observed { requests: run.history().iter().map(request).collect(), orders, samples }, run))
}

fn sample(run: &dyn Run) -> Sample {
    let views = run.topology().servers().map(|id| run.node(id));
    let leaders = views.filter(|view| run.about().roles[usize::from(view.role)].name == "leader");
    let terms = leaders
        .filter_map(|view| view.fields.iter().find(|it| it.name == "current_term")?.value.parse().ok());
    let kinds = run.about().messages.iter().zip(run.sent_by_kind());
    let sent = kinds.filter(|(kind, _)| ["heartbeat", "AppendEntries"].contains(&kind.name));
    Sample { term: terms.max(), sent: sent.map(|(_, count)| f64::from(*count)).sum() }
}

fn request(row: &OpRow) -> Request {
    let ended = row.returned.as_ref().map(|(moment, outcome)| match outcome {
        history::Outcome::Ok(value) => (moment.time, Ending::Served(*value)),
        history::Outcome::Fail => (moment.time, Ending::Refused),
        _ => (moment.time, Ending::Unanswered),
    });
    Request { client: row.client, operation: row.operation, sent: row.invoked.time, ended }
}
