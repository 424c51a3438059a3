//! What a fault did, compared with the healthy run.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_scenarios::measure::query::Query;
use netsplit_scenarios::measure::{Measure, Period, Recovery, Selection, Summary};
use netsplit_sim::describe::graph::JobCounts;
use netsplit_sim::time::{SimDuration, SimTime};

use super::{Case, Fault, Review, START};
use crate::batch::{PointResults, Probe};

pub(super) const P99: Quantile = Quantile(990_000);
/// A route is down for good if it fails in this many last seconds of the fault.
pub(super) const LAST_SECONDS: usize = 5;
/// Requests fail only once their timeouts have expired.
const TIME_TO_SHOW: SimDuration = SimDuration::from_secs(3);
/// All requests, the writes and the reads.
const KINDS: [Option<bool>; 3] = [None, Some(false), Some(true)];

/// What one fault did in one run.
#[derive(Clone, Debug)]
pub struct Impact {
    /// The fault.
    pub case: Case,
    /// All measures of all requests while it lasted.
    pub during: Aggregate,
    /// Those of the writes alone.
    pub writes: Aggregate,
    /// Those of the reads alone.
    pub reads: Aggregate,
    /// The requests of each route while it lasted, with the name of the route.
    pub by_route: Vec<(String, Summary)>,
    /// The routes that failed or were slow.
    pub routes: Vec<RouteImpact>,
    /// How the requests came out of it.
    pub recovery: Recovery,
    /// The names of the properties that were violated.
    pub violated: Vec<String>,
    first_violation: Option<SimTime>,
    /// The jobs at the end of the run.
    pub jobs: JobCounts,
    /// Whether it hit all instances of a consumer, or of a part that one calls.
    pub delays_jobs: bool,
    trusts_one_disk: bool,
    /// Whether every route had enough requests for its failures to show.
    pub(super) is_conclusive: bool,
    /// Why the run has no full result.
    pub problem: Option<String>,
}

/// What a fault did to one route.
#[derive(Clone, Debug)]
pub struct RouteImpact {
    /// The route.
    pub name: String,
    /// The seconds from the start of the fault until its requests stopped failing; zero if they were only slow.
    pub seconds: usize,
    /// The share of its requests that failed in those seconds.
    pub failed: f64,
    /// Whether they failed until the fault ended.
    pub persists: bool,
    /// Whether they were slow when it ended.
    ends_slow: bool,
    /// The 99th percentile of those that were answered.
    pub p99: Option<SimDuration>,
    /// The length of its longest outage.
    pub outage: Option<SimDuration>,
}

impl Impact {
    /// Whether one crashed server keeps a route failing.
    pub fn is_single_point(&self) -> bool {
        self.case.is_single_crash() && self.routes.iter().any(|route| route.persists)
    }

    /// Whether an acknowledged write was lost.
    pub(crate) fn loses_data(&self) -> bool {
        self.violated.iter().any(|name| name == "nothing-lost")
    }

    /// Whether one was lost, or only lucky timing kept it from that.
    pub fn risks_data(&self) -> bool {
        self.loses_data() || self.case.fault == Fault::DiskLoss && self.trusts_one_disk
    }

    /// Whether a customer paid twice.
    pub fn charges_twice(&self) -> bool {
        self.violated.iter().any(|name| name == "charged-once")
    }

    /// Whether requests still failed, or were still slow, when the run ended.
    pub fn never_recovers(&self) -> bool {
        matches!(self.recovery, Recovery::Never | Recovery::Slower(_))
    }

    /// Whether its damage outlasts the fault.
    pub fn is_lasting(&self) -> bool {
        !self.violated.is_empty() || self.never_recovers() || self.jobs.dead > 0
    }

    /// Damage that outlasts the fault comes first, then what one server does to a route; then the share that failed.
    pub(super) fn severity(&self) -> impl Ord + use<> {
        (
            self.problem.is_some(),
            self.is_lasting(),
            self.is_single_point(),
            self.persists(),
            self.failed_percent(),
            self.routes.len(),
        )
    }

    fn persists(&self) -> bool {
        self.routes.iter().any(|route| route.persists)
    }

    fn failed_percent(&self) -> u8 {
        (100.0 * self.during.pooled.failed_share().unwrap_or_default()).ceil() as u8
    }

    /// Takes over what is worse in another run of its row. The run that loses data need not fail most requests.
    pub(super) fn add_worse(&mut self, other: &Self) {
        if (other.persists(), other.failed_percent()) > (self.persists(), self.failed_percent()) {
            self.routes.clone_from(&other.routes);
        }
        if other.failed_percent() > self.failed_percent() {
            self.during.clone_from(&other.during);
            self.writes.clone_from(&other.writes);
            self.reads.clone_from(&other.reads);
        }
        self.recovery = Recovery::worst([self.recovery, other.recovery].into_iter());
        for name in &other.violated {
            if !self.violated.contains(name) {
                self.violated.push(name.clone());
            }
        }
        self.jobs.dead = self.jobs.dead.max(other.jobs.dead);
        self.jobs.waiting = self.jobs.waiting.max(other.jobs.waiting);
    }

    /// Orders the runs of one row. Unlike [`severity`](Self::severity), it tells small differences apart.
    pub(super) fn harm(&self) -> impl Ord + use<> {
        (self.problem.is_some(), self.violated.len(), self.severity(), self.during.pooled.failed())
    }
}

impl Review {
    /// The moment of a case's run at which its impact begins to show.
    pub fn moment(&self, impact: &Impact) -> SimTime {
        impact.first_violation.unwrap_or(START + TIME_TO_SHOW)
    }

    /// Whether a longer crash might change the verdict. If the survivors are slightly too few, their queues take
    /// long to outgrow a timeout. And a caller that rarely needs a shard takes long to find its new primary.
    pub(super) fn is_unsettled(&self, impact: &Impact) -> bool {
        let has_spare = impact.case.part.is_some_and(|at| self.map.parts[at].copies() > 1);
        let ends_slow = impact.routes.iter().any(|route| route.ends_slow);
        impact.case.is_single_crash() && if impact.is_single_point() { has_spare } else { ends_slow }
    }

    fn serves_jobs(&self, at: usize, healthy: &PointResults) -> bool {
        let is_used = |broker| self.servers(broker, &healthy.usage).any(|server| server.received > 0);
        let mut brokers =
            (0..self.map.parts.len()).filter(|it| *it != at && self.map.parts[*it].kind.is_broker());
        !self.map.parts[at].is_cache_aside()
            && brokers.any(|broker| is_used(broker) && self.map.reach(broker).contains(&at))
    }

    /// All requests, the writes and the reads during the fault; and for each route, those of the fault and then of each of its seconds.
    pub(super) fn probe(&self, case: &Case) -> Probe {
        let second = |number| -> SimTime { START + SimDuration::from_secs(number) };
        let during = Query { period: Period::During(0), ..Query::whole(Measure::ALL) }
            .with_servers_during(START, case.end());
        let mut queries =
            Vec::from(KINDS.map(|reads| Query { selection: Selection::new(reads, None), ..during.clone() }));
        for (_, selection) in self.routes() {
            let of = |period| Query { selection: selection.clone(), period, ..Query::whole(&[]) };
            queries.push(Query { with_disruption: true, ..of(Period::During(0)) });
            queries.extend(
                (0..case.lasts).map(|number| of(Period::Between(second(number), second(number + 1)))),
            );
        }
        Probe { until: self.until(case), queries, checks: None }
    }

    pub(super) fn impact(&self, case: &Case, point: &PointResults, healthy: &PointResults) -> Impact {
        let of_routes = point.aggregates[KINDS.len()..].chunks(1 + case.lasts as usize);
        let recoveries =
            of_routes.clone().flat_map(|all| all[0].disruptions.values()).map(|(_, recovery)| *recovery);
        let routes = self.routes().into_iter().zip(of_routes).zip(&healthy.aggregates);
        Impact {
            case: case.clone(),
            during: point.aggregates[0].clone(),
            writes: point.aggregates[1].clone(),
            reads: point.aggregates[2].clone(),
            by_route: routes
                .clone()
                .map(|(((name, _), all), _)| (name.to_owned(), all[0].pooled.clone()))
                .collect(),
            routes: routes
                .filter_map(|(((name, _), all), normal)| of_route(name, &all[0], &all[1..], &normal.pooled))
                .collect(),
            recovery: Recovery::worst(recoveries),
            violated: point.verdicts.values().flat_map(|verdict| verdict.violated.clone()).collect(),
            first_violation: point.verdicts.values().find_map(|verdict| verdict.first_violation),
            jobs: JobCounts::total(&point.usage).unwrap_or_default(),
            delays_jobs: case.part.is_some_and(|at| {
                self.serves_jobs(at, healthy) && case.members.len() == self.graph.groups[at].members.len()
            }),
            trusts_one_disk: case.part.is_some_and(|at| self.trusts_one_disk(at)),
            is_conclusive: self.rare_routes(healthy).is_none(),
            problem: point.problem(),
        }
    }
}

/// The failures beyond those that a route has anyway, and four standard deviations of them.
pub(super) fn unusual_failures(summary: &Summary, normal: &Summary) -> f64 {
    let expected = normal.failed_share().unwrap_or_default() * summary.ended() as f64;
    summary.failed() as f64 - expected - 4.0 * expected.sqrt()
}

fn of_route(name: &str, whole: &Aggregate, each: &[Aggregate], normal: &Summary) -> Option<RouteImpact> {
    let outage = whole.disruptions.values().filter_map(|(outage, _)| outage.map(|it| it.length)).max();
    let during = &whole.pooled;
    let usual = normal.failed_share().unwrap_or_default();
    let fails = |summary: &Summary| unusual_failures(summary, normal) > 0.0;
    let end = pooled(&each[each.len() - LAST_SECONDS..]);
    let persists = fails(&end);
    let last = each.iter().rposition(|second| fails(&second.pooled));
    let seconds = if persists { each.len() } else { last.map_or(0, |last| last + 1) };
    let p99 = during.percentile(P99);
    let [is_slow, ends_slow] = [during, &end].map(|it| it.mean() > normal.mean().map(|mean| mean + mean));
    let failed = pooled(&each[..seconds]).failed_share().unwrap_or_default();
    // A route that fails anyway also has outages anyway.
    (seconds > 0 || is_slow || outage.is_some() && usual == 0.0).then(|| RouteImpact {
        name: name.to_owned(),
        seconds,
        failed,
        persists,
        ends_slow,
        p99,
        outage,
    })
}

fn pooled(seconds: &[Aggregate]) -> Summary {
    let mut all = Summary::default();
    seconds.iter().for_each(|second| all.merge(&second.pooled));
    all
}
