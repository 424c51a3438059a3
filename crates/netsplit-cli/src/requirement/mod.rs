//! A threshold for a measure: `p99<50ms`.

mod checked;
mod group;
mod scope;

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_sim::time::SimDuration;
use netsplit_view::metrics::answers::Operations;

pub(crate) use checked::Checked;
pub(crate) use group::Group;
pub(crate) use scope::Scope;

/// A measure, a comparison and a limit.
#[derive(Clone, Debug)]
pub struct Requirement {
    pub(crate) measure: Measure,
    text: String,
    is_upper: bool,
    allows_equal: bool,
    limit: f64,
}

/// The verdict on one scope, for one seed or for all together.
struct Finding<'a> {
    scope: &'a Scope<'a>,
    seed: Option<u64>,
    value: Option<f64>,
    judgement: Judgement,
}

impl FromStr for Requirement {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text: String = text.split_whitespace().collect();
        let (name, rest) = text
            .split_once(['<', '>'])
            .ok_or("a requirement is a measure, then <, <=, > or >=, then a limit, in quotes: 'p99<50ms'")?;
        let measure = name.parse::<Measure>().map_err(|unknown| unknown.to_string())?;
        let written = rest.trim_prefix('=');
        let (limit, example) = match measure.unit() {
            Unit::Seconds => (
                written.parse::<SimDuration>().ok().map(|time| time.0 as f64 / 1e9),
                "a time such as 50ms or 2s",
            ),
            Unit::Share => {
                let percent = written.strip_suffix('%').and_then(number).filter(|it| *it <= 100.0);
                (percent.map(|percent| percent / 100.0), "a percentage such as 0.1%")
            }
            Unit::PerSecond => (number(written.trim_suffix("/s")), "a rate such as 500/s"),
            _ => (number(written), "a number such as 10"),
        };
        let limit = limit.or((written == "0").then_some(0.0));
        let limit = limit.ok_or_else(|| format!("the limit of {name} must be {example}"))?;
        let (is_upper, allows_equal) = (text[name.len()..].starts_with('<'), written != rest);
        Ok(Self { measure, text, is_upper, allows_equal, limit })
    }
}

fn number(text: &str) -> Option<f64> {
    text.parse::<f64>().ok().filter(|number| number.is_finite() && *number >= 0.0)
}

impl fmt::Display for Requirement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl Requirement {
    fn allows(&self, value: f64) -> bool {
        if value == self.limit { self.allows_equal } else { (value < self.limit) == self.is_upper }
    }

    /// Checks each scope, and unless one fails, each group. The worst decides.
    pub(crate) fn check(&self, scopes: &[Scope<'_>], groups: &[Group<'_>]) -> Checked {
        let of_scopes = self.check_scopes(scopes);
        let breaches = groups.iter().filter_map(|group| Some((self.breach_in(group.requests)?, group)));
        // Of equal ones, the first is the least specific.
        match breaches.rev().max_by(|(one, _), (other, _)| one.total_cmp(other)) {
            Some((value, group)) if of_scopes.judgement != Judgement::Fail => Checked {
                judgement: Judgement::Fail,
                value: Some(value),
                reason: format!("{} ({})", self.found(Some(value), Judgement::Fail), group.title),
            },
            _ => of_scopes,
        }
    }

    /// Checks the strict value of each seed in each scope.
    fn check_scopes(&self, scopes: &[Scope<'_>]) -> Checked {
        let scopes = self.relevant(scopes);
        let mut findings = Vec::from_iter(scopes.iter().flat_map(|scope| self.findings(scope)));
        if !scopes.iter().all(|scope| scope.is_brief()) {
            findings.retain(|it| it.judgement.doubt().is_none() || !it.scope.is_brief());
        }
        let badness = |it: &Finding<'_>| {
            (it.judgement.severity(), it.value.map(|value| if self.is_upper { value } else { -value }))
        };
        let Some(worst) =
            findings.iter().reduce(|one, other| if badness(other) > badness(one) { other } else { one })
        else {
            let judgement = Judgement::Inconclusive(Doubt::NothingToMeasure);
            return Checked::new(judgement, &self.found(None, judgement));
        };
        let seeds = |is_counted: fn(&Finding<'_>) -> bool| {
            BTreeSet::from_iter(findings.iter().filter(|it| is_counted(it)).filter_map(|it| it.seed)).len()
        };
        let (failing, all) = (seeds(|it| !it.judgement.is_pass()), seeds(|_| true));
        let of_seeds = worst
            .seed
            .filter(|_| all > 1)
            .map(|seed| format!("in the worst seed, {seed}; {failing} of {all} seeds fail"));
        let place = Vec::from_iter(worst.scope.title().into_iter().chain(of_seeds)).join("; ");
        let found = self.found(worst.value, worst.judgement);
        let reason = if place.is_empty() { found } else { format!("{found} ({place})") };
        Checked { judgement: worst.judgement, value: worst.value, reason }
    }

    /// The scopes that can add something for this measure.
    fn relevant<'a>(&self, scopes: &'a [Scope<'a>]) -> Vec<&'a Scope<'a>> {
        let has = |holds: &dyn Fn(&Scope<'_>) -> bool| scopes.iter().any(holds);
        // Half of a rate must not be held to a limit on all of it, and servers have one load for both kinds.
        let is_total = self.measure.unit() == Unit::PerSecond || self.measure.is_of_servers();
        let has_all = has(&|it| it.operations == Operations::All);
        // The longest outage of a run is that of its worst fault.
        let skips_periods = self.measure.is_outage() && has(&|it| it.period.is_none());
        let is_relevant = |scope: &&Scope<'_>| {
            let is_sent = || has(&|it| it.operations == scope.operations && it.has_requests());
            (scope.operations == Operations::All || !has_all || !is_total && is_sent())
                && (scope.period.is_none() || !skips_periods)
        };
        scopes.iter().filter(is_relevant).collect()
    }

    /// One for each run, except that `recovered` is itself a share of the runs.
    fn findings<'a>(&self, scope: &'a Scope<'a>) -> Vec<Finding<'a>> {
        let is_share = self.measure.name() == "recovered";
        let runs = scope.runs.iter().flat_map(|runs| {
            let each = runs.judge(self.measure, &|value| is_share || self.allows(value)).into_iter();
            each.map(move |(seed, value, judgement)| {
                let judgement = judgement.unless(runs.load_stopped.is_some(), Doubt::Unfinished);
                Finding { scope, seed: Some(seed), value, judgement }
            })
        });
        // By chance, one seed may have no such request in a part of its run. The other seeds test that part.
        let may_be_idle = scope.period.is_some() && scope.has_requests();
        let runs = Vec::from_iter(
            runs.filter(|it| !may_be_idle || it.judgement.doubt() != Some(Doubt::NothingSent)),
        );
        if !is_share {
            return runs;
        }
        let evidence = Judgement::of_all(runs.iter().map(|it| it.judgement));
        let recovered = runs.iter().filter(|it| it.value == Some(1.0)).count();
        let value = evidence.is_pass().then(|| recovered as f64 / runs.len() as f64);
        let is_violated = value.is_some_and(|share| !self.allows(share));
        vec![Finding {
            scope,
            seed: None,
            value,
            judgement: if is_violated { Judgement::Fail } else { evidence },
        }]
    }

    /// The value, and the doubt about it, as a clause.
    fn found(&self, value: Option<f64>, judgement: Judgement) -> String {
        let name = self.measure.name();
        let found = match value {
            None => format!("there is nothing to measure for {name}"),
            Some(value) if value.is_finite() => format!("{name} is {}", shown(value, self.measure.unit())),
            Some(_) if self.measure.is_latency() => format!("{name} is infinite, since requests failed"),
            Some(_) => format!("{name} is infinite, since the system has not recovered"),
        };
        match judgement.doubt() {
            None | Some(Doubt::NothingToMeasure) => found,
            Some(doubt) if value.is_none() => format!("{found}; {}", doubt.reason()),
            Some(doubt) => format!("{found}, but {}", doubt.reason()),
        }
    }
}

/// With enough digits to show why a close value fails.
fn shown(value: f64, unit: Unit) -> String {
    let (number, suffix) = match unit {
        Unit::Seconds if value < 1.0 => (value * 1e3, " ms"),
        Unit::Seconds => (value, " s"),
        Unit::Share => (value * 100.0, " %"),
        Unit::PerSecond => (value, "/s"),
        _ => (value, ""),
    };
    format!("{}{suffix}", (number * 1e4).round() / 1e4)
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::measure::aggregate::Aggregate;
    use netsplit_scenarios::measure::query::{Query, Reading, Value};

    use super::{Checked, Operations, Requirement, Scope, SimDuration};

    fn check(text: &str, values: &[Option<f64>]) -> Checked {
        let requirement: Requirement = text.parse().expect("a requirement");
        let mut runs = Aggregate::new(&Query::whole(&[requirement.measure]));
        for (seed, value) in (0..).zip(values) {
            let mut reading = Reading { values: vec![Value::new(*value, *value)], ..Reading::default() };
            reading.summary.latencies.record(SimDuration::from_millis(1));
            runs.add(seed, reading);
        }
        requirement.check(&[Scope { operations: Operations::All, period: None, runs: vec![&runs] }], &[])
    }

    #[test]
    fn limits_are_read_in_the_unit_of_their_measure() {
        for (text, value, is_met) in [
            ("p99<50ms", 0.05, false),
            ("p99 <= 50 ms", 0.05, true),
            ("p99.9<2s", 1.9, true),
            ("failed<1%", 0.02, false),
            ("failed<=0", 0.0, true),
            ("goodput>500/s", 499.0, false),
            ("goodput>=500", 500.0, true),
            ("dropped<10", 9.0, true),
            ("recovery<1h", f64::INFINITY, false),
        ] {
            assert_eq!(check(text, &[Some(value)]).is_met(), is_met, "{text}");
        }
    }

    #[test]
    fn a_limit_without_its_unit_is_refused() {
        for text in
            ["p99", "p99=50ms", "p98<1s", "p99<50", "failed<1", "failed<101%", "goodput>NaN", "queue<1s"]
        {
            assert!(text.parse::<Requirement>().is_err(), "{text}");
        }
    }

    #[test]
    fn the_worst_seed_decides_and_nothing_to_measure_fails() {
        assert_eq!(
            check("p99<50ms", &[Some(0.01), Some(0.079), Some(0.06)]).sentence("p99<50ms"),
            "p99<50ms is not met: p99 is 79 ms (in the worst seed, 1; 2 of 3 seeds fail)"
        );
        assert_eq!(check("goodput>5/s", &[Some(9.0), Some(6.0)]).value, Some(6.0));
        assert!(!check("goodput>5/s", &[Some(9.0), None]).is_met());
        assert!(check("recovered>=50%", &[Some(1.0), Some(0.0)]).is_met());
    }
}
