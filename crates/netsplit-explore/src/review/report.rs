//! The result of a review, in the words of both the page and the terminal.

use std::cmp::Reverse;

use netsplit_scenarios::measure::Recovery;
use netsplit_sim::time::SimDuration;
use netsplit_words::{grouped, say};

use super::case::{AFTERWARDS, SLOW};
use super::impact::{LAST_SECONDS, problem};
use super::{Bottleneck, FIRST_CASE, HEALTHY, Impact, ROOMY, Review, RouteImpact};
use crate::batch::{BadRun, PointResults, Results};

/// With fewer requests in the last seconds of a fault, a route that is down may show no failure.
const FEWEST_REQUESTS: f64 = 5.0;

/// The result of a review.
#[derive(Clone, Debug)]
pub struct Report {
    /// The worst first.
    pub impacts: Vec<Impact>,
    /// The parts of which one crashed server keeps a route failing.
    pub single_points: Vec<String>,
    /// `None` if no part with a limit gets requests.
    pub bottleneck: Option<Bottleneck>,
    /// Whether nothing goes wrong without a fault.
    pub is_healthy: bool,
    /// Whether every route has enough requests for its failures to show.
    pub is_conclusive: bool,
    /// What it comes to, a sentence each.
    pub conclusions: Vec<String>,
    /// For each route, the single points of failure that it has; and why redundancy did not help.
    pub details: Vec<String>,
    /// The numbers that nobody gave, a line for each part.
    pub assumptions: Vec<String>,
    /// What was tried.
    pub method: String,
}

impl Review {
    /// `results` must have all runs of the [batch](Self::batch). Fails if the map does not run without a fault.
    pub fn report(&self, results: &Results) -> Result<Report, BadRun> {
        if let Some(problem) = results.points[..FIRST_CASE].iter().find_map(problem) {
            return Err(BadRun(problem));
        }
        let healthy = &results.points[HEALTHY];
        let points = self.cases.iter().zip(&results.points[FIRST_CASE..]);
        let mut impacts = Vec::from_iter(points.map(|(case, point)| self.impact(case, point, healthy)));
        impacts.sort_by_key(|impact| Reverse(impact.severity()));
        let singles = Vec::from_iter(impacts.iter().filter(|impact| impact.is_single_point()));
        let single_points = Vec::from_iter(singles.iter().map(|impact| impact.case.name.clone()));
        let bottleneck = self.bottleneck(&results.points[ROOMY].usage);

        let mut conclusions = self.baseline_problems(healthy);
        let overloaded = bottleneck.iter().filter(|it| it.rate <= self.rate());
        conclusions
            .extend(overloaded.map(|it| say!("Even without a fault, {name} is overloaded.", name = it.name)));
        let is_healthy = conclusions.is_empty();
        let rare_routes = self.rare_routes(healthy);
        let is_conclusive = rare_routes.is_none();
        conclusions.extend(rare_routes);
        conclusions.extend(match &single_points[..] {
            [] => {
                is_conclusive.then(|| say!("No crash of a single server keeps requests failing.").to_owned())
            }
            names => Some(say!("Single points of failure: {names}.", names = names.join(", "))),
        });
        conclusions.extend(bottleneck.as_ref().map(|Bottleneck { name, rate }| {
            say!(
                "The first bottleneck is {name}: it saturates at about {rate} requests a second.",
                name,
                rate = rounded(*rate)
            )
        }));
        let assumed = self
            .map
            .assumptions()
            .into_iter()
            .map(|(name, settings)| format!("{name}: {}", settings.join(", ")));
        Ok(Report {
            details: self.details(&singles),
            assumptions: assumed.collect(),
            method: self.method(),
            impacts,
            single_points,
            bottleneck,
            is_healthy,
            is_conclusive,
            conclusions,
        })
    }

    /// What is wrong without any fault.
    fn baseline_problems(&self, healthy: &PointResults) -> Vec<String> {
        let routes = self.routes().into_iter().zip(&healthy.aggregates).filter_map(|((route, _), all)| {
            let share = all.pooled.failed_share().filter(|share| *share >= 0.01)?;
            Some(say!("{route}: {share} fail", route, share = percent(share)))
        });
        let violated =
            healthy.verdicts.values().flat_map(|verdict| &verdict.violated).map(|name| violation(name));
        let dead: u64 = healthy.usage.iter().filter_map(|server| Some(server.jobs?.dead)).sum();
        let all = routes
            .chain(violated)
            .chain((dead > 0).then(|| say!("dead jobs: {count}", count = grouped(dead))));
        all.map(|what| say!("Even without a fault: {what}.", what)).collect()
    }

    /// Names the routes whose failures the runs could miss.
    pub(super) fn rare_routes(&self, healthy: &PointResults) -> Option<String> {
        let counts = healthy.aggregates.iter().map(|all| all.pooled.ended() as f64);
        let scale = LAST_SECONDS as f64 * self.rate() / counts.clone().sum::<f64>().max(1.0);
        let rare = self.routes().into_iter().zip(counts).filter(|(_, count)| count * scale < FEWEST_REQUESTS);
        let names = Vec::from_iter(rare.map(|((name, _), _)| name)).join(", ");
        (!names.is_empty())
            .then(|| say!("Too few requests to judge: {names}. Raise the rate or the share.", names))
    }

    fn details(&self, singles: &[&Impact]) -> Vec<String> {
        let routes =
            self.graph.named_routes().filter(|_| self.graph.routes.len() > 1).filter_map(|(_, route)| {
                let needed =
                    singles.iter().filter(|it| it.routes.iter().any(|hit| hit.persists && hit.name == route));
                let names = Vec::from_iter(needed.map(|impact| impact.case.name.as_str())).join(", ");
                (!names.is_empty())
                    .then(|| say!("The route {route} fails with any one of: {names}.", route, names))
            });
        let weaknesses =
            self.graph.weaknesses.iter().filter(|(at, _)| singles.iter().any(|it| it.case.part == Some(*at)));
        routes.chain(weaknesses.map(|(_, why)| why.clone())).collect()
    }

    fn method(&self) -> String {
        let load = self.base.scenario.extension().load;
        let reads: f64 =
            load.iter().map(|users| users.rate.per_second() * f64::from(users.reads_ppm) / 1e6).sum();
        say!(
            "Each fault was run once, for {seconds} s, at {rate} requests a second, of which {reads} % are reads. Slow means that messages take {slow}. Rare damage may not show in one run; a search looks for it.",
            seconds = self.lasts,
            rate = grouped(self.rate().ceil() as u64),
            reads = (100.0 * reads / self.rate()).round() as u8,
            slow = SLOW
        )
    }
}

impl Impact {
    /// The headings of the [cells](Self::cells).
    pub fn headings() -> [&'static str; 4] {
        [say!("If"), say!("Meanwhile"), say!("Afterwards"), say!("Damage")]
    }

    /// Its row of the table.
    pub fn cells(&self) -> [String; 4] {
        if let Some(problem) = &self.problem {
            return [self.case.title(), problem.clone(), "?".to_owned(), "?".to_owned()];
        }
        let afterwards = match self.recovery {
            Recovery::Never => say!("still failing after {seconds} s", seconds = seconds(AFTERWARDS)),
            _ if self.routes.is_empty() => "–".to_owned(),
            Recovery::After(time) => say!("recovers within {seconds} s", seconds = seconds(time)),
            Recovery::Slower(_) => say!("stays slow").to_owned(),
            _ => "?".to_owned(),
        };
        let mut damage = Vec::from_iter(self.violated.iter().map(|name| violation(name)));
        damage.extend(
            (self.jobs.dead > 0).then(|| say!("dead jobs: {count}", count = grouped(self.jobs.dead))),
        );
        damage.extend(
            (self.jobs.waiting > 0)
                .then(|| say!("unfinished jobs: {count}", count = grouped(self.jobs.waiting))),
        );
        [
            self.case.title(),
            self.meanwhile(),
            afterwards,
            if damage.is_empty() { "–".to_owned() } else { damage.join("; ") },
        ]
    }

    /// Routes that fare alike are named together.
    fn meanwhile(&self) -> String {
        let of_kind = |kind: &(bool, bool)| {
            let routes = Vec::from_iter(
                self.routes.iter().filter(|route| (route.persists, route.seconds > 0) == *kind),
            );
            let names = Vec::from_iter(routes.iter().map(|route| route.name.as_str())).join(", ");
            Some(format!("{names}: {}", fate(&routes)?))
        };
        let mut all =
            Vec::from_iter([(true, true), (false, true), (false, false)].iter().filter_map(of_kind));
        all.extend(self.delays_jobs.then(|| say!("its jobs are delayed").to_owned()));
        match all[..] {
            [] if self.is_conclusive => say!("users notice nothing").to_owned(),
            [] => say!("too few requests to tell").to_owned(),
            _ => all.join("; "),
        }
    }
}

fn fate(routes: &[&RouteImpact]) -> Option<String> {
    let shares = routes.iter().map(|route| route.failed);
    let (least, most) = (percent(shares.clone().reduce(f64::min)?), percent(shares.reduce(f64::max)?));
    let share = if least == most { most } else { format!("{least} – {most}") };
    let outage = routes.iter().filter_map(|route| route.outage).max().filter(|_| !routes[0].persists);
    let p99 = routes.iter().filter_map(|route| route.p99).max();
    let fate = match routes.iter().map(|route| route.seconds).max()? {
        0 => p99.map_or_else(|| say!("No answer yet").to_owned(), |time| say!("slow, p99 {time}", time)),
        _ if routes[0].persists => say!("{share} fail throughout", share),
        seconds => say!("{share} fail for {seconds} s", share, seconds),
    };
    Some(outage.map(|time| say!("{fate} (outage {time})", fate, time)).unwrap_or(fate))
}

fn violation(property: &str) -> String {
    match property {
        "nothing-lost" => say!("data is lost").to_owned(),
        "charged-once" => say!("a customer is charged twice").to_owned(),
        _ => say!("{property} is violated", property),
    }
}

fn seconds(time: SimDuration) -> u64 {
    time.0.div_ceil(1_000_000_000).max(1)
}

/// Rounded up, so that no failure looks like none.
pub(super) fn percent(share: f64) -> String {
    format!("{} %", (100.0 * share).ceil() as u8)
}

/// To two digits, since it is an estimate.
fn rounded(rate: f64) -> String {
    let step = 10_u64.pow((rate as u64).max(10).ilog10() - 1);
    grouped((rate / step as f64).round() as u64 * step)
}
