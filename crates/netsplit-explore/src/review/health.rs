//! Whether the map works without a fault, and has enough requests for the effect of one to show.

use netsplit_map::Choice;
use netsplit_words::{grouped, say};

use super::impact::LAST_SECONDS;
use super::report::{percent, violation};
use super::survey::Survey;
use super::{Bottleneck, Review};
use crate::batch::PointResults;

/// With fewer requests in the last seconds of a fault, a route that is down may show no failure.
const FEWEST_REQUESTS: f64 = 5.0;
/// If a higher share of a route fails anyway, a fault could hide in it.
const BROKEN: f64 = 0.1;

impl Review {
    /// What is wrong without any fault, and whether that would hide the effect of one.
    pub(super) fn health(&self, survey: &Survey) -> (Vec<String>, bool) {
        let mut problems = self.baseline_problems(&survey.healthy);
        let overloaded = self.overloaded(survey);
        let routes = &survey.healthy.aggregates;
        let hides_faults =
            overloaded.is_some() || routes.iter().any(|route| route.pooled.failed_share() > Some(BROKEN));
        problems.extend(
            overloaded.map(|it| say!("Even without a fault, {name} is overloaded.", name = it.title())),
        );
        (problems, hides_faults)
    }

    fn overloaded(&self, survey: &Survey) -> Option<Bottleneck> {
        self.bottleneck(&survey.roomy.usage)
            .filter(|it| it.utilization >= 1.0 || !self.keeps_up(&survey.healthy, survey))
    }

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
}
