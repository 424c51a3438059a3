//! From what was observed of a run to its outcome, by the same code for both sides.

use std::collections::BTreeMap;

use anyhow::Result;
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_formats::history;
use netsplit_scenarios::document::Scenario;
use netsplit_sim::availability::{self, Circumstances, Tracker};
use netsplit_sim::history::{Moment, Operation, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::telemetry::Group;
use netsplit_sim::time::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

/// A later request may be unanswered only because the run ends.
const TIME_TO_ANSWER: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Copy)]
pub(crate) struct Request {
    pub client: NodeId,
    pub operation: Operation,
    pub sent: SimTime,
    pub ended: Option<(SimTime, Ending)>,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Ending {
    Served(Value),
    Refused,
    /// A timeout, or a connection that failed.
    Unanswered,
}

/// The cluster at one of the [`sample_times`].
#[derive(Clone, Copy)]
pub(crate) struct Sample {
    /// The latest term that has a leader.
    pub term: Option<u64>,
    /// How much the first leader has sent to its peers, in any unit.
    pub sent: f64,
}

/// The scenario's `warm_up` is where the comparison starts.
pub(crate) fn sample_times(scenario: &Scenario) -> [SimTime; 3] {
    let start = scenario.extension.warm_up.unwrap_or(SimTime::from_millis(1_500)).min(scenario.until);
    [SimTime(start.0 / 2), start, scenario.until]
}

pub(crate) struct Observed {
    pub requests: Vec<Request>,
    /// Whether each order was carried out.
    pub orders: Vec<bool>,
    pub samples: Vec<Sample>,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Figure {
    None,
    /// The longest outage of c1's writes, in seconds.
    Failover,
    /// The median latency, in seconds.
    Latency,
    /// The leader's traffic after the warm-up, as a multiple of that before.
    Traffic,
    /// The percentage of requests after the warm-up that are not served within [`TIME_TO_ANSWER`].
    Unserved,
}

/// In words, and as the situation's figure.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Outcome(pub String, pub Option<f64>);

impl Observed {
    pub(crate) fn outcome(&self, scenario: &Scenario, figure: Figure) -> Result<Outcome> {
        let times @ [_, start, end] = sample_times(scenario);
        let mut words = self.service(end);
        if !self.orders.is_empty() {
            let each =
                Vec::from_iter(self.orders.iter().map(|is_done| if *is_done { "done" } else { "not done" }));
            words.push(format!("orders: {}", each.join(", ")));
        }
        let leader = match self.samples[2].term {
            None => "no leader",
            term if term == self.samples[1].term => "no election",
            _ => "an election",
        };
        words.extend([leader].into_iter().chain(self.inconsistency()?).map(str::to_owned));
        let rate = |to: usize| {
            (self.samples[to].sent - self.samples[to - 1].sent) / seconds(times[to].since(times[to - 1]))
        };
        let figure = match figure {
            Figure::None => None,
            Figure::Failover => Some(self.longest_outage(start, end)),
            Figure::Latency => {
                median(self.requests.iter().filter_map(|it| Some(seconds(it.ended?.0.since(it.sent)))))
            }
            Figure::Traffic => Some(rate(2) / rate(1)),
            Figure::Unserved => Some(self.unserved(start, end)),
        };
        Ok(Outcome(words.join("; "), figure.map(|figure| (figure * 1e3).round() / 1e3)))
    }

    /// What became of each client's last write and last read.
    fn service(&self, end: SimTime) -> Vec<String> {
        let mut last = BTreeMap::<_, [Option<&str>; 2]>::new();
        let early = self.requests.iter().filter(|it| it.sent + TIME_TO_ANSWER <= end);
        // A client whose answers are slow is still served.
        let just_served = self
            .requests
            .iter()
            .filter(|it| matches!(it.ended, Some((at, Ending::Served(_))) if at + TIME_TO_ANSWER > end));
        for request in early.chain(just_served) {
            last.entry(request.client).or_default()[usize::from(request.operation.is_read())] =
                Some(match request.ended {
                    Some((_, Ending::Served(_))) => "served",
                    Some((_, Ending::Refused)) => "refused",
                    Some((_, Ending::Unanswered)) | None => "unanswered",
                });
        }
        let told = |(client, [write, read]): (NodeId, [Option<&str>; 2])| match write.zip(read) {
            Some((write, read)) if write != read => format!("{client}'s writes {write}, reads {read}"),
            _ => format!("{client} {}", write.or(read).unwrap_or_default()),
        };
        last.into_iter().map(told).collect()
    }

    fn unserved(&self, start: SimTime, end: SimTime) -> f64 {
        let all = self.requests.iter().filter(|it| it.sent >= start && it.sent + TIME_TO_ANSWER <= end);
        let is_served = |it: &&Request| matches!(it.ended, Some((at, Ending::Served(_))) if at <= it.sent + TIME_TO_ANSWER);
        100.0 * (1.0 - all.clone().filter(is_served).count() as f64 / all.count() as f64)
    }

    fn inconsistency(&self) -> Result<Option<&'static str>> {
        let history = history::find(&self.history())?.imported.history;
        Ok(match judge(Consistency::Linearizable(Model::Register), &history, Budget::USUAL) {
            Verdict::Ok(_) => None,
            Verdict::Violation(_) => Some("not linearizable"),
            Verdict::Unknown(_) => Some("linearizability not checked"),
        })
    }

    fn longest_outage(&self, start: SimTime, now: SimTime) -> f64 {
        let (group, moment) =
            (Group::new(NodeId::client(0), false, None), |time| Moment { step: Step(0), time });
        let writes = self.requests.iter().filter(|it| it.client == group.client && !it.operation.is_read());
        let ended = |(at, ending)| match ending {
            Ending::Served(_) => (moment(at), availability::Outcome::Served),
            Ending::Refused | Ending::Unanswered => (moment(at), availability::Outcome::Failed),
        };
        let requests = writes.map(|it| availability::Request {
            group,
            arrived: moment(it.sent),
            ended: it.ended.map(ended),
        });
        let report = Tracker::of_requests(&Vec::from_iter(requests)).report(&Circumstances {
            now,
            warm_up: Some(start),
            ..Circumstances::default()
        });
        report.longest().map_or(0.0, |(_, outage)| seconds(outage.length()))
    }

    /// As Jepsen writes it. A process is used again once its request has a known outcome.
    pub(crate) fn history(&self) -> String {
        let (mut lines, mut free_at) = (Vec::new(), Vec::new());
        for Request { operation, sent, ended, .. } in &self.requests {
            let process = free_at.iter().position(|at| at < sent).unwrap_or(free_at.len());
            free_at.resize(free_at.len().max(process + 1), SimTime::MAX);
            free_at[process] =
                ended.filter(|(_, how)| *how != Ending::Unanswered).map_or(SimTime::MAX, |(at, _)| at);
            let line = |SimTime(time), kind: &str, value: Value| {
                let (function, key) = (if operation.is_read() { "read" } else { "write" }, operation.key);
                let value =
                    if let Value::Number(number) = value { number.to_string() } else { "nil".to_owned() };
                (
                    time,
                    format!(
                        "{{:process {process}, :type :{kind}, :f :{function}, :value [{key} {value}], :time {time}}}\n"
                    ),
                )
            };
            lines.push(line(*sent, "invoke", operation.value));
            lines.extend(ended.map(|(at, ending)| match ending {
                Ending::Served(value) => line(at, "ok", value),
                Ending::Refused => line(at, "fail", operation.value),
                Ending::Unanswered => line(at, "info", operation.value),
            }));
        }
        lines.sort_by_key(|(time, _)| *time);
        lines.into_iter().map(|(_, line)| line).collect()
    }
}

fn seconds(time: SimDuration) -> f64 {
    time.0 as f64 / 1e9
}

pub(crate) fn median(values: impl Iterator<Item = f64>) -> Option<f64> {
    let mut values = Vec::from_iter(values);
    values.sort_by(f64::total_cmp);
    Some(values.get(values.len() / 2)?.midpoint(values[(values.len() - 1) / 2]))
}
