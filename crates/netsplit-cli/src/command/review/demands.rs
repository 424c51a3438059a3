//! Judges the requirements of a review.

use anyhow::Result;
use netsplit_checkers::evidence::{Evidence, Judgement};
use netsplit_explore::batch::Runner;
use netsplit_explore::review::{Impact, Report, Review};
use netsplit_scenarios::measure::Recovery;
use netsplit_scenarios::measure::Summary;
use netsplit_scenarios::pausing::finish;
use netsplit_view::metrics::answers::Operations;

use crate::arguments::Demand;
use crate::requirement::{Checked, Group, Scope};

const NO_FAULT: &str = "no fault was tried";

pub(super) fn judge(
    demand: &Demand,
    review: &Review,
    report: &Report,
    runner: &impl Runner,
) -> Result<Checked> {
    let own = by_itself(demand, review, report, runner)?;
    Ok(if own.judgement == Judgement::Fail {
        own
    } else if !report.is_healthy {
        failed("the map fails even without a fault")
    } else if !report.is_conclusive {
        unviolated(0, "a route has too few requests; raise --rate")
    } else {
        let unfinished = report.runs().iter().find_map(|run| run.problem.as_deref());
        own.unless(report.ignored.first().map(|_| "the runs have ignored a setting")).unless(unfinished)
    })
}

fn by_itself(demand: &Demand, review: &Review, report: &Report, runner: &impl Runner) -> Result<Checked> {
    let see = |is_meant: fn(&Impact) -> bool| {
        let run = report.runs().iter().find(|run| is_meant(run))?;
        Some(format!("see “{}” with the seed {}", run.case.title(), run.case.seed))
    };
    let none_is = |is_bad: fn(&Impact) -> bool, is_possible: bool, lack: &str| match see(is_bad) {
        Some(place) => failed(&place),
        None => unviolated(if is_possible { report.runs().len() } else { 0 }, lack),
    };
    Ok(match demand {
        Demand::NoSinglePoint => none_is(Impact::is_single_point, true, NO_FAULT),
        Demand::NoDataLoss => none_is(
            Impact::risks_data,
            review.stores_writes(report),
            "no write reaches a part that stores it",
        ),
        Demand::NoDoubleCharge => {
            none_is(Impact::charges_twice, review.charges(report), "no write reaches a part that charges")
        }
        Demand::Recovers => {
            let unknown = see(|run| run.recovery == Recovery::Unknown)
                .map(|place| format!("a run cannot tell whether the map recovered; {place}"));
            none_is(Impact::never_recovers, true, NO_FAULT).unless(unknown.as_deref())
        }
        Demand::Threshold(limit) => match &scopes(report)[..] {
            [] => unviolated(0, "no fault of a single server was tried"),
            scopes => {
                let routes = routes(report);
                let groups = routes.iter().map(|(title, requests)| Group { title: title.clone(), requests });
                limit.check(scopes, &Vec::from_iter(groups))
            }
        },
        Demand::Capacity(rate) => match report.capacity() {
            None => {
                unviolated(0, "no part has a limit, so the capacity is unknown; add a service with workers")
            }
            Some(_) if finish(review.carries(rate.per_second(), report, runner))? => unviolated(1, "").unless(
                review.unknown_limits().map(|_| {
                    "the capacity of a Raft or quorum cluster is not modelled; check the map with asynchronous \
                     replication instead"
                }),
            ),
            Some(capacity) => failed(&format!(
                "not every run has carried that rate; the busiest is {}",
                capacity.bottleneck.title()
            )),
        },
    })
}

/// For each fault of a single server: all requests, the writes and the reads.
fn scopes(report: &Report) -> Vec<Scope<'_>> {
    let mut scopes = Vec::new();
    for row in report.impacts.iter().filter(|row| row.case.is_single()) {
        let runs = report.runs().iter().filter(|run| run.case.is_like(&row.case));
        scopes.extend([Operations::All, Operations::Writes, Operations::Reads].map(|operations| {
            let requests = runs.clone().map(|run| match operations {
                Operations::All => &run.during,
                Operations::Writes => &run.writes,
                Operations::Reads => &run.reads,
            });
            Scope {
                operations,
                period: Some(format!("while “{}”", row.case.title())),
                runs: requests.collect(),
            }
        }));
    }
    scopes
}

/// For each fault of a single server: the requests of each route, with a title.
fn routes(report: &Report) -> Vec<(String, Summary)> {
    let mut routes = Vec::new();
    for row in report.impacts.iter().filter(|row| row.case.is_single() && row.by_route.len() > 1) {
        for (place, (name, _)) in row.by_route.iter().enumerate() {
            let mut pooled = Summary::default();
            let runs = report.runs().iter().filter(|run| run.case.is_like(&row.case));
            runs.for_each(|run| pooled.merge(&run.by_route[place].1));
            routes.push((format!("the route {name} while “{}”", row.case.title()), pooled));
        }
    }
    routes
}

fn failed(reason: &str) -> Checked {
    Checked::new(Judgement::Fail, reason)
}

/// It passes if so many runs could have violated it; `lack` says why there may be none.
fn unviolated(runs: usize, lack: &str) -> Checked {
    Checked::new(Judgement::unviolated(Evidence::Checks(runs as u64)), lack)
}
