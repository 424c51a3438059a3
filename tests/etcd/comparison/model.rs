//! A situation in the simulator.

use std::fs;

use anyhow::{Context, Result, ensure};
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::input::text;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::presets;
use netsplit_sim::history::{self, OpRow};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::order::OrderState;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::outcome::{Ending, Figure, Observed, Outcome, Request, Sample, sample_times};
use super::{RUNS, Situation};

/// Like the real ones, each client talks only to its home, and repeats nothing.
const CLIENTS: [&str; 2] = ["client_retry=60s", "client_moves_on=false"];

impl Situation {
    /// `changes` are parameters, as `NAME=VALUE`.
    pub fn record(&self, seed: u64, changes: &[String]) -> Result<RunRecord> {
        let name = || self.path.display().to_string();
        let mut record = RunRecord::from_json(&text::decode(&fs::read(&self.path).with_context(name)?)?)
            .with_context(name)?;
        ensure!(record.scenario.protocol == "raft", "{} is no scenario of Raft", name());
        record.set_seed(seed);
        for change in CLIENTS.into_iter().chain(changes.iter().map(String::as_str)) {
            let (name, value) = change.split_once('=').context("a parameter is set as NAME=VALUE")?;
            presets::set(&mut record.scenario, name, presets::parse(value));
        }
        Ok(record)
    }

    pub fn in_model(&self, changes: &[String]) -> Result<Vec<Outcome>> {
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

/// Makes n1 the first leader.
fn led_by_first(record: &RunRecord) -> Result<RunRecord> {
    let timers = open(record)?.about().timers;
    let timer =
        |name| timers.iter().position(|it| it.name == name).map(|at| TimerName(at as u8)).context(name);
    let (leader_is_near, election) = (timer("leader-is-near timer")?, timer("election timer")?);
    // A server that has just started would disregard the candidate.
    let fired = record
        .scenario
        .topology()
        .servers()
        .map(|id| (id, leader_is_near))
        .chain([(NodeId::server(0), election)]);
    let mut record = record.clone();
    record.script.extend(fired.map(|(id, timer)| Entry::new(SimTime(1), Intervention::FireTimer(id, timer))));
    record.script.sort_by_key(|entry| entry.at);
    Ok(record)
}

/// Runs a record to its end.
pub fn observe(record: &RunRecord) -> Result<(Observed, Box<dyn Run>)> {
    let mut run = open(&led_by_first(record)?)?;
    let mut samples = Vec::new();
    for time in sample_times(&record.scenario) {
        run.seek(time)?;
        samples.push(sample(&*run));
    }
    ensure!(
        run.early_history().is_none() && !run.history().is_empty(),
        "a situation needs 1 to 10,000 requests"
    );
    let orders = run.orders().iter().map(|order| order.state == OrderState::Done).collect();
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
