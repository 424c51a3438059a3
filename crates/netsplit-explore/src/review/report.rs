//! The result of a review, in the words of both the page and the terminal.

use std::collections::BTreeMap;

use netsplit_map::{Kind, Part};
use netsplit_scenarios::measure::Recovery;
use netsplit_scenarios::warnings::ignored_in_map;
use netsplit_sim::time::SimDuration;
use netsplit_words::{grouped, say};

use super::case::{self, AFTERWARDS, SLOW};
use super::findings::{Findings, worst_of_each};
use super::{Capacity, Impact, Remedy, Review, RouteImpact};

/// The result of a review.
#[derive(Clone, Debug)]
pub struct Report {
    /// The worst that the runs of each fault have shown, the worst fault first.
    pub impacts: Vec<Impact>,
    /// The parts of which one crashed server keeps a route failing.
    pub single_points: Vec<String>,
    /// Whether nothing goes wrong without a fault.
    pub is_healthy: bool,
    /// Whether faults were tried, and every route has enough requests for its failures to show.
    pub is_conclusive: bool,
    /// The settings of the map that its runs do not use, in sentences.
    pub ignored: Vec<String>,
    /// What it comes to, a sentence each.
    pub conclusions: Vec<String>,
    /// For each route, the single points of failure that it has; why redundancy did not help, and what does.
    pub details: Vec<String>,
    /// The numbers that nobody gave, a line for each part.
    pub assumptions: Vec<String>,
    /// What was tried.
    pub method: String,
    pub(super) findings: Findings,
}

impl Report {
    /// Every run of every fault.
    pub fn runs(&self) -> &[Impact] {
        &self.findings.runs
    }

    /// The number of seeds that it covers.
    pub fn seeds(&self) -> u64 {
        self.findings.seeds
    }

    /// The remedies that runs have confirmed.
    pub fn remedies(&self) -> &[Remedy] {
        &self.findings.remedies
    }

    /// `None` if no part with a limit gets requests.
    pub fn capacity(&self) -> Option<&Capacity> {
        self.findings.capacity.as_ref()
    }
}

impl Review {
    /// Puts the runs so far into words.
    pub(super) fn report_of(&self, findings: Findings) -> Report {
        let runs = &findings.runs;
        let ignored = ignored_in_map(&self.map);
        let is_conclusive = findings.doubt.is_none();
        let mut conclusions = [&ignored[..], &findings.problems, findings.doubt.as_slice()].concat();

        let singles = findings.single_points();
        let single_points = Vec::from_iter(singles.iter().map(|impact| impact.case.name.clone()));
        if single_points.is_empty() && is_conclusive {
            conclusions.push(say!("No crash of a single server keeps requests failing.").to_owned());
        }
        conclusions.extend(self.name_single_points(&single_points));
        conclusions.extend(other_harm(runs, &single_points));
        let rows = findings.rows();
        conclusions.extend(lasting_damage(&rows));
        conclusions.extend(self.map.caveats(&single_points).into_iter().filter(|_| !runs.is_empty()));
        conclusions.extend(findings.capacity.as_ref().map(Capacity::sentence));
        conclusions.extend(self.unknown_limits());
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
        Report {
            details: self.details(runs, &singles, &findings.remedies),
            assumptions: assumed.collect(),
            method: if runs.is_empty() { String::new() } else { self.method(findings.seeds) },
            impacts: rows,
            is_healthy: findings.problems.is_empty(),
            single_points,
            is_conclusive,
            ignored,
            conclusions,
            findings,
        }
    }

    /// Names the parts that handle any rate in a run, but not in reality.
    pub fn unknown_limits(&self) -> Option<String> {
        let clusters = self.map.parts.iter().filter(|part| part.is_cluster());
        let names = Vec::from_iter(clusters.map(|part| part.name.as_str())).join(", ");
        (!names.is_empty()).then(|| {
            say!(
                "The capacity may be lower, since that of a Raft or quorum cluster is not modelled: {names}.",
                names
            )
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
        let has_writes = self.base.scenario.extension.load.iter().any(|users| users.reads_ppm < 1_000_000);
        // The servers of a cluster do not count their requests.
        let is_used = |(at, part): (usize, &Part)| {
            part.is_cluster()
                || self.servers(at, &report.findings.survey.healthy.usage).any(|it| it.received > 0)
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

    fn details(&self, runs: &[Impact], singles: &[&Impact], remedies: &[Remedy]) -> Vec<String> {
        let routes =
            self.graph.named_routes().filter(|_| self.graph.routes.len() > 1).filter_map(|(_, route)| {
                let is_hit = |run: &Impact| run.routes.iter().any(|hit| hit.persists && hit.name == route);
                let needed = singles
                    .iter()
                    .filter(|it| runs.iter().any(|run| run.case.is_like(&it.case) && is_hit(run)));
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

    fn method(&self, seeds: u64) -> String {
        let load = &self.base.scenario.extension.load;
        let reads: f64 =
            load.iter().map(|users| users.rate.per_second() * f64::from(users.reads_ppm) / 1e6).sum();
        say!(
            "Each fault was run with {seeds, plural, one {# seed} other {# seeds}}, for {seconds} s, at {rate} requests a second, of which {reads} % are reads. Each cell shows the worst of those runs. A crash hits each instance, or the leader of each shard; other faults hit the busiest. Slow means that messages take {slow}. Rare damage may not show in these runs; a search looks for it.",
            seeds,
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
            Recovery::Slower(_) => say!("stays slow").to_owned(),
            _ if self.routes.is_empty() => "–".to_owned(),
            Recovery::After(time) => say!("recovers within {seconds} s", seconds = seconds(time)),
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
fn other_harm(runs: &[Impact], single_points: &[String]) -> impl Iterator<Item = String> + use<> {
    let names = |holds: &dyn Fn(&Impact) -> bool| {
        let crashes = worst_of_each(runs.iter().filter(|it| it.case.is_single_crash() && holds(it)));
        let names = Vec::from_iter(crashes.iter().map(|it| it.case.name.as_str())).join(", ");
        Some(names).filter(|it| !it.is_empty())
    };
    let lost = names(&Impact::loses_data)
        .map(|names| say!("A failover has lost acknowledged writes: {names}.", names));
    let delayed = names(&|it| it.delays_jobs && !single_points.contains(&it.case.name))
        .map(|names| say!("Jobs are delayed while any one of these is down: {names}.", names));
    lost.into_iter().chain(delayed)
}

/// Each kind of damage that outlasts a fault, with the number of rows that report it.
fn lasting_damage(rows: &[Impact]) -> impl Iterator<Item = String> + use<> {
    let mut counts = BTreeMap::<String, usize>::new();
    for row in rows {
        let others = [
            (row.never_recovers(), say!("requests do not recover")),
            (row.jobs.dead > 0, say!("jobs are given up")),
        ];
        let others = others.into_iter().filter(|(holds, _)| *holds).map(|(_, damage)| damage.to_owned());
        for damage in row.violated.iter().map(|name| violation(name)).chain(others) {
            *counts.entry(damage).or_default() += 1;
        }
    }
    counts.into_iter().map(|(damage, count)| say!("With {count} of the faults, {damage}.", count, damage))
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

pub(super) fn violation(property: &str) -> String {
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
