//! A sequence as an ordinary scenario. Its time is artificial, and chosen so that the page can be followed.

use netsplit_sim::describe::notation::Names;
use netsplit_sim::extension::StoryMoment;
use netsplit_sim::extension::sequence::{CommittedEntry, Sequence};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::word;
use serde_json::json;

use super::line::Plan;
use super::{LineResult, LineStatus, Played};
use crate::document::error::OpenError;
use crate::document::run_record::{Entry, RunRecord};
use crate::document::{Scenario, Speed, limits};
use crate::stepping::idle_client;

/// The delay of every message. It is far below any usual timeout, so a lease lasts for many lines.
pub(super) const HOP: SimDuration = SimDuration::from_millis(1);
/// The time between two lines, in which a result is read.
pub(super) const PAUSE: SimDuration = SimDuration::from_millis(4);
/// When a withheld message would arrive, which is after the end of the run.
pub(super) const NEVER: SimTime = SimTime(limits::UNTIL);

/// The title of a sequence whose author gives none.
pub(super) const UNTITLED: &str = word!("A sequence");

/// A run of this protocol in which nothing is scheduled.
pub(super) fn blank(protocol: &str) -> Result<RunRecord, OpenError> {
    let document = json!({
        "title": UNTITLED,
        "protocol": protocol,
        "until": NEVER.0 - 1,
        // Only withheld messages are under way when a wall goes up, and they survive it.
        "network": { "link": { "delay": { "constant": HOP } }, "under_way": "deliver" },
        "disk": { "constant": HOP.0 / 10 },
        // A hop takes two thirds of a second.
        "speed": 1_500,
    });
    RunRecord::from_file(&document.to_string())
}

/// A script describes itself differently in a sequence, so its lines are read against a run that is one.
pub(super) fn mark_as_sequence(scenario: &mut Scenario, servers: &[String]) {
    let names = Names { servers: servers.to_vec(), ..Names::default() };
    scenario.extension.sequence = Some(Box::new(Sequence { names, ..Sequence::default() }));
}

/// What playing adds to a plan.
pub(super) struct Recording<'a> {
    pub(super) schedule: Vec<Scheduled>,
    /// For each client, the server that it has asked first.
    pub(super) homes: &'a [Option<NodeId>],
    pub(super) waits: &'a [[SimTime; 2]],
    pub(super) commits: &'a [CommittedEntry],
    pub(super) results: &'a [LineResult],
}

impl Recording<'_> {
    pub(super) fn into_record(self, plan: &Plan) -> RunRecord {
        let of_servers = plan.facts.timers.iter().map(|(_, timer)| timer);
        let mut scenario = plan.scenario.clone();
        scenario.extension.sequence = Some(Box::new(Sequence {
            text: plan.text.clone(),
            names: plan.names.clone(),
            held_timers: of_servers.chain(plan.facts.client_timers).copied().collect(),
            waits: self.waits.to_vec(),
            moments: self
                .results
                .iter()
                .filter(|it| it.verdict != LineStatus::NotReached)
                .flat_map(moments)
                .collect(),
            logs_reached: self.results.first().filter(|_| plan.typed_logs().is_some()).map(|it| it.period[1]),
            commits: (!self.commits.is_empty()).then(|| self.commits.to_vec()),
            calls: (!plan.calls.is_empty()).then(|| plan.calls.clone()),
        }));
        scenario.clients = self.homes.iter().copied().map(idle_client).collect();
        RunRecord {
            scenario,
            script: self.schedule.into_iter().map(Entry::from).collect(),
            expect: Vec::new(),
        }
    }
}

/// The run of a transcript, in which nothing happens. Each line still gets a moment of its own, by which links name it.
pub(super) fn idle(plan: &Plan, mut lines: Vec<LineResult>) -> Played {
    let mut now = SimTime::ZERO;
    for line in &mut lines {
        now += PAUSE;
        line.period = [now, now];
    }
    let nothing = Recording { schedule: Vec::new(), homes: &[], waits: &[], commits: &[], results: &[] };
    let mut record = nothing.into_record(plan);
    record.scenario.until = now + PAUSE;
    Played { record, lines }
}

/// The run that goes on by itself after the last line.
pub(super) fn released(Played { mut record, lines }: Played) -> RunRecord {
    const LENGTH: SimDuration = SimDuration::from_secs(60);
    let scenario = &mut record.scenario;
    let from = lines.last().map_or(scenario.opens, LineResult::at_rest);
    (scenario.opens, scenario.until) = (from, from + LENGTH);
    // Heartbeats need less attention than the messages of a line.
    scenario.speed = Speed(2 * scenario.speed.0);
    scenario.forget_moments();
    if scenario.clients.is_empty() {
        scenario.clients.push(idle_client(None));
    }
    record.change_extension(|extension| {
        extension.sequence.iter_mut().for_each(|sequence| sequence.waits.push([from, from + LENGTH]));
    });
    record
}

/// The line while it plays, and then with its result. A caption replaces the result only if the line holds.
fn moments(result: &LineResult) -> impl Iterator<Item = StoryMoment> {
    let [from, to] = result.period;
    let line = if result.text.ends_with('?') { result.text.clone() } else { format!("{}.", result.text) };
    let end = match (result.verdict.heading(), &result.caption) {
        (Some(heading), _) => StoryMoment::fitting(to, &format!("{line} {heading}"), &result.gist_first()),
        (None, Some(caption)) => StoryMoment::fitting(to, &format!("{line} {caption}"), &[]),
        (None, None) => StoryMoment::fitting(to, &line, &result.gist_first()),
    };
    (from < to).then(|| StoryMoment::fitting(from, &line, &[])).into_iter().chain([end])
}
