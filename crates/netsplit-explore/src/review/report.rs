//! The result of a review, in the words of both the page and the terminal.

use std::cmp::Reverse;

use netsplit_map::{Choice, Kind, Part};
use netsplit_scenarios::measure::Recovery;
use netsplit_sim::time::SimDuration;
use netsplit_words::{grouped, say};

use super::case::{self, AFTERWARDS, SLOW};
use super::impact::LAST_SECONDS;
use super::survey::Survey;
use super::{Bottleneck, Capacity, Impact, Remedy, Review, RouteImpact, Runner};
use crate::batch::{BadRun, PointResults};

/// With fewer requests in the last seconds of a fault, a route that is down may show no failure.
const FEWEST_REQUESTS: f64 = 5.0;
/// If a higher share of a route fails anyway, a fault could hide in it.
const BROKEN: f64 = 0.1;

/// The result of a review.
#[derive(Clone, Debug)]
pub struct Report {
    /// The worst first.
    pub impacts: Vec<Impact>,
    /// The parts of which one crashed server keeps a route failing.
    pub single_points: Vec<String>,
    /// Those that runs have confirmed.
    pub remedies: Vec<Remedy>,
    /// `None` if no part with a limit gets requests.
    pub capacity: Option<Capacity>,
    /// Whether nothing goes wrong without a fault.
    pub is_healthy: bool,
    /// Whether faults were tried, and every route has enough requests for its failures to show.
    pub is_conclusive: bool,
    /// What it comes to, a sentence each.
    pub conclusions: Vec<String>,
    /// For each route, the single points of failure that it has; why redundancy did not help, and what does.
    pub details: Vec<String>,
    /// The numbers that nobody gave, a line for each part.
    pub assumptions: Vec<String>,
    /// What was tried.
    pub method: String,
    pub(super) survey: Survey,
}

impl Review {
    /// Makes all runs. Fails if the map does not run without a fault.
    pub async fn report(&self, runner: &impl Runner) -> Result<Report, BadRun> {
        let survey = self.survey(runner).await?;
        let mut conclusions = self.baseline_problems(&survey.healthy);
        let overloaded = self.overloaded(&survey);
        conclusions.extend(
            overloaded
                .as_ref()
                .map(|it| say!("Even without a fault, {name} is overloaded.", name = it.title())),
        );
        let is_healthy = conclusions.is_empty();
        let is_broken =
            survey.healthy.aggregates.iter().any(|route| route.pooled.failed_share() > Some(BROKEN));
        let (impacts, doubt) = if overloaded.is_some() || is_broken {
            let reason = say!(
                "No fault was tried, since its effect would not show. Lower the rate, or change the map."
            );
            (Vec::new(), Some(reason.to_owned()))
        } else {
            (self.impacts(&survey, runner).await, self.rare_routes(&survey.healthy))
        };
        let is_conclusive = doubt.is_none();
        conclusions.extend(doubt);

        let singles = Vec::from_iter(impacts.iter().filter(|impact| impact.is_single_point()));
        let single_points = Vec::from_iter(singles.iter().map(|impact| impact.case.name.clone()));
        if single_points.is_empty() && is_conclusive {
            conclusions.push(say!("No crash of a single server keeps requests failing.").to_owned());
        }
        conclusions.extend(self.name_single_points(&single_points));
        conclusions.extend(other_harm(&impacts));
        conclusions.extend(self.map.caveats(&single_points).into_iter().filter(|_| !impacts.is_empty()));
        let curable = Vec::from_iter(singles.iter().map(|impact| &impact.case).filter(|_| is_conclusive));
        let remedies = self.remedies(&curable, &survey, runner).await;
        let capacity = self.capacity(&survey, runner).await?;
        conclusions.extend(capacity.as_ref().map(Capacity::sentence));
        let scaled = self.map.parts.iter().filter(|part| part.autoscale.is_some());
        conclusions.extend(scaled.map(|it| {
            say!("This assumes that the autoscaler has started all instances of {name}.", name = it.name)
        }));
        conclusions
            .extend(self.left_out.iter().map(|change| say!("A later change is left out: {change}.", change)));
        let assumed = self
            .map
            .assumptions()
            .into_iter()
            .map(|(name, settings)| format!("{name}: {}", settings.join(", ")));
        Ok(Report {
            details: self.details(&singles, &remedies),
            assumptions: assumed.collect(),
            method: if impacts.is_empty() { String::new() } else { self.method() },
            impacts,
            single_points,
            remedies,
            capacity,
            is_healthy,
            is_conclusive,
            conclusions,
            survey,
        })
    }

    /// Whether the runs could have lost a write.
    pub fn stores_writes(&self, report: &Report) -> bool {
        self.gets_writes(report, |part| match part.kind {
            Kind::Topic => !part.calls.is_empty(),
            kind => kind == Kind::Database || kind.is_asynchronous(),
        })
    }

    /// Whether they could have charged anybody.
    pub fn charges(&self, report: &Report) -> bool {
        self.gets_writes(report, |part| part.charges)
    }

    fn gets_writes(&self, report: &Report, is_meant: fn(&Part) -> bool) -> bool {
        let has_writes = self.base.scenario.extension().load.iter().any(|users| users.reads_ppm < 1_000_000);
        // The servers of a cluster do not count their requests.
        let is_used = |(at, part): (usize, &Part)| {
            part.is_cluster() || self.servers(at, &report.survey.healthy.usage).any(|it| it.received > 0)
        };
        has_writes && self.map.parts.iter().enumerate().filter(|(_, part)| is_meant(part)).any(is_used)
    }

    /// Those that rest on an open question of the import are set apart.
    fn name_single_points(&self, names: &[String]) -> impl Iterator<Item = String> + use<> {
        let listed = |is_guess: bool| {
            let names = names
                .iter()
                .filter(|name| self.map.part(name).is_some_and(Part::is_need_assumed) == is_guess);
            Some(Vec::from_iter(names.map(String::as_str)).join(", ")).filter(|names| !names.is_empty())
        };
        let certain = listed(false).map(|names| say!("Single points of failure: {names}.", names));
        let guessed = listed(true).map(|names| {
            say!("Single points only if requests need them, which the flowchart leaves open: {names}.", names)
        });
        certain.into_iter().chain(guessed)
    }

    async fn impacts(&self, survey: &Survey, runner: &impl Runner) -> Vec<Impact> {
        let cases = self.cases(survey);
        let results =
            runner(say!("Trying each fault on each part…"), self.batch_of_cases(cases.clone())).await;
        let points = cases.iter().zip(&results.points);
        let mut impacts =
            Vec::from_iter(points.map(|(case, point)| self.impact(case, point, &survey.healthy)));
        self.prolong(&mut impacts, survey, runner).await;
        impacts.sort_by_key(|impact| Reverse(impact.severity()));
        impacts
    }

    /// If the survivors of a crash are slightly too few, their queues take long to outgrow a timeout. So a crash
    /// that ends with slow answers is run again for longer.
    pub(super) async fn prolong(&self, impacts: &mut [Impact], survey: &Survey, runner: &impl Runner) {
        let unsettled = Vec::from_iter(impacts.iter_mut().filter(|impact| impact.is_unsettled()));
        if unsettled.is_empty() {
            return;
        }
        let cases = Vec::from_iter(unsettled.iter().map(|impact| impact.case.prolonged()));
        let results =
            runner(say!("Trying each fault on each part…"), self.batch_of_cases(cases.clone())).await;
        for ((impact, case), point) in unsettled.into_iter().zip(&cases).zip(&results.points) {
            *impact = self.impact(case, point, &survey.healthy);
        }
    }

    fn overloaded(&self, survey: &Survey) -> Option<Bottleneck> {
        self.bottleneck(&survey.roomy.usage)
            .filter(|it| it.utilization >= 1.0 || !self.keeps_up(&survey.healthy, survey))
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
        let routes = Vec::from_iter(rare.map(|((name, _), _)| name));
        let names = if routes.is_empty() { self.rare_parts(healthy) } else { routes }.join(", ");
        (!names.is_empty())
            .then(|| say!("Too few requests to judge: {names}. Raise the rate or the share.", names))
    }

    /// The parts that requests need, but so few that their failures could be missed.
    fn rare_parts(&self, healthy: &PointResults) -> Vec<&str> {
        let mut rare = Vec::new();
        for at in self.map.needed_parts() {
            let (part, servers) = (&self.map.parts[at], self.servers(at, &healthy.usage));
            let rates = servers.map(|it| it.received as f64 * 1e9 / it.uptime.max(1) as f64);
            let mut calls = self.map.parts.iter().flat_map(|caller| &caller.calls);
            // The servers of a cluster do not count their requests.
            let is_chosen =
                !part.is_cluster() && calls.any(|it| it.to == part.name && it.choice == Choice::OneOf);
            let requests = LAST_SECONDS as f64 * rates.sum::<f64>();
            if requests < FEWEST_REQUESTS && (requests > 0.0 || is_chosen) {
                rare.push(part.name.as_str());
            }
        }
        rare
    }

    fn details(&self, singles: &[&Impact], remedies: &[Remedy]) -> Vec<String> {
        let routes =
            self.graph.named_routes().filter(|_| self.graph.routes.len() > 1).filter_map(|(_, route)| {
                let needed =
                    singles.iter().filter(|it| it.routes.iter().any(|hit| hit.persists && hit.name == route));
                let names = Vec::from_iter(needed.map(|impact| impact.case.name.as_str())).join(", ");
                (!names.is_empty())
                    .then(|| say!("The route {route} fails with any one of: {names}.", route, names))
            });
        let causes = singles.iter().filter_map(|it| Some(self.map.weakness(it.case.part?)?.cause));
        let advice = remedies.iter().map(|Remedy { name, changes, .. }| {
            say!(
                "In a run, {name} was no single point with these settings. {changes}.",
                name,
                changes = changes.join("; ")
            )
        });
        let is_async = |part: &&Part| part.kind == Kind::Database && !part.is_cluster();
        let databases = remedies.iter().filter_map(|remedy| self.map.part(&remedy.name)).filter(is_async);
        let risks =
            databases.map(|it| say!("But a failover of {name} can lose its latest writes.", name = it.name));
        routes.chain(causes).chain(advice).chain(risks).collect()
    }

    fn method(&self) -> String {
        let load = self.base.scenario.extension().load;
        let reads: f64 =
            load.iter().map(|users| users.rate.per_second() * f64::from(users.reads_ppm) / 1e6).sum();
        say!(
            "Each fault was run once, for {seconds} s, at {rate} requests a second, of which {reads} % are reads. Of several servers, it hits the leader or the busiest. Slow means that messages take {slow}. Rare damage may not show in one run; a search looks for it.",
            seconds = case::seconds(&self.map),
            rate = grouped(self.rate().ceil() as u64),
            reads = (100.0 * reads / self.rate()).round() as u8,
            slow = SLOW
        )
    }
}

impl Capacity {
    /// It in words.
    pub fn sentence(&self) -> String {
        let (name, rate) = (self.bottleneck.title(), rounded(self.rate));
        match (self.carried.map(rounded), self.too_much.map(rounded)) {
            (None, _) => say!("No rate was found that the map carries.").to_owned(),
            (Some(carried), None) => say!(
                "A run carried {carried} requests a second, the highest rate that is tried. The busiest was {name}.",
                carried,
                name
            ),
            (Some(carried), Some(too_much)) => {
                let claim = if self.is_at_bottleneck {
                    say!(
                        "The first bottleneck is {name}: it saturates at about {rate} requests a second.",
                        name,
                        rate
                    )
                } else {
                    say!(
                        "The map carries about {rate} requests a second. Its busiest part, {name}, still has room on average, so look for short timeouts or queues, retries, or a cold cache.",
                        rate,
                        name
                    )
                };
                [claim, say!("Runs kept up with {carried}, but not with {too_much}.", carried, too_much)]
                    .join(" ")
            }
        }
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
            (self.risks_data() && !self.loses_data())
                .then(|| say!("none seen, but it acknowledges writes that only this disk has").to_owned()),
        );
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
        all.extend(self.delays_jobs.then(|| say!("jobs are delayed").to_owned()));
        match all[..] {
            [] if self.is_conclusive => say!("users notice nothing").to_owned(),
            [] => say!("too few requests to tell").to_owned(),
            _ => all.join("; "),
        }
    }
}

/// What the crash of one server does although requests go on.
fn other_harm(impacts: &[Impact]) -> impl Iterator<Item = String> {
    let names = |holds: fn(&Impact) -> bool| {
        let crashes = impacts.iter().filter(|it| it.case.is_single_crash() && holds(it));
        Some(Vec::from_iter(crashes.map(|it| it.case.name.as_str())).join(", ")).filter(|it| !it.is_empty())
    };
    let lost = names(Impact::loses_data)
        .map(|names| say!("A failover has lost acknowledged writes: {names}.", names));
    let delayed = names(|it| it.delays_jobs && !it.is_single_point())
        .map(|names| say!("Jobs are delayed while any one of these is down: {names}.", names));
    lost.into_iter().chain(delayed)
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
    if rate < 10.0 {
        return format!("{rate:.*}", if rate < 1.0 { 2 } else { 1 });
    }
    let step = 10_u64.pow((rate as u64).ilog10() - 1);
    grouped((rate / step as f64).round() as u64 * step)
}
