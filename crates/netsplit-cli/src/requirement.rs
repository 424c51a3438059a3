//! A threshold for a measure: `p99<50ms`.

use std::fmt;
use std::str::FromStr;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_sim::time::SimDuration;

/// A measure, a comparison and a limit.
#[derive(Clone, Debug)]
pub struct Requirement {
    pub(crate) measure: Measure,
    text: String,
    is_upper: bool,
    allows_equal: bool,
    limit: f64,
}

/// Whether some runs meet a requirement.
#[derive(Debug, PartialEq)]
pub(crate) struct Checked {
    pub(crate) judgement: Judgement,
    /// The worst value.
    pub(crate) value: Option<f64>,
    pub(crate) sentence: String,
}

impl Checked {
    pub(crate) fn is_met(&self) -> bool {
        self.judgement.is_pass()
    }
}

impl FromStr for Requirement {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text: String = text.split_whitespace().collect();
        let (name, rest) = text
            .split_once(['<', '>'])
            .ok_or("a requirement is a measure, then <, <=, > or >=, then a limit, in quotes: 'p99<50ms'")?;
        let measure = name.parse::<Measure>().map_err(|unknown| unknown.to_string())?;
        let written = rest.strip_prefix('=').unwrap_or(rest);
        let (limit, example) = match measure.unit() {
            Unit::Seconds => (
                written.parse::<SimDuration>().ok().map(|time| time.0 as f64 / 1e9),
                "a time such as 50ms or 2s",
            ),
            Unit::Share => {
                let percent = written.strip_suffix('%').and_then(number).filter(|it| *it <= 100.0);
                (percent.map(|percent| percent / 100.0), "a percentage such as 0.1%")
            }
            Unit::PerSecond => {
                (number(written.strip_suffix("/s").unwrap_or(written)), "a rate such as 500/s")
            }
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

    /// Checks the strict value of each seed. All of them must meet the requirement, except that `recovered` is
    /// itself a share of the seeds.
    pub(crate) fn check(&self, runs: &Aggregate) -> Checked {
        if self.measure.name() == "recovered" {
            let seeds = runs.judge(self.measure, &|_| true);
            let evidence = Judgement::of_all(seeds.iter().map(|(.., judgement)| *judgement));
            let share = runs.estimate(self.measure).strict.filter(|_| evidence.is_pass());
            let is_violated = share.is_some_and(|share| !self.allows(share));
            return self.checked(share, if is_violated { Judgement::Fail } else { evidence }, "");
        }
        let seeds = runs.judge(self.measure, &|value| self.allows(value));
        let badness = |(_, value, judgement): &(u64, Option<f64>, Judgement)| {
            (judgement.severity(), value.map(|value| if self.is_upper { value } else { -value }))
        };
        let Some(&(seed, value, judgement)) =
            seeds.iter().reduce(|one, other| if badness(other) > badness(one) { other } else { one })
        else {
            return self.checked(None, Judgement::Inconclusive(Doubt::NothingToMeasure), "");
        };
        let failing = seeds.iter().filter(|(.., judgement)| !judgement.is_pass()).count();
        let detail = match seeds.len() {
            1 => String::new(),
            all => format!(" (in the worst seed, {seed}; {failing} of {all} seeds fail)"),
        };
        self.checked(value, judgement, &detail)
    }

    fn checked(&self, value: Option<f64>, judgement: Judgement, detail: &str) -> Checked {
        let name = self.measure.name();
        let found = match value {
            None => format!("there is nothing to measure for {name}"),
            Some(value) if value.is_finite() => format!("{name} is {}", shown(value, self.measure.unit())),
            Some(_) if self.measure.is_latency() => format!("{name} is infinite, since requests failed"),
            Some(_) => format!("{name} is infinite, since the system has not recovered"),
        };
        let verdict = match judgement {
            Judgement::Pass(_) => format!("is met: {found}"),
            Judgement::Fail => format!("is not met: {found}"),
            Judgement::Inconclusive(Doubt::NothingToMeasure) => format!("is inconclusive: {found}"),
            Judgement::Inconclusive(doubt) if value.is_none() => {
                format!("is inconclusive: {found}; {}", doubt.reason())
            }
            Judgement::Inconclusive(doubt) => format!("is inconclusive: {found}, but {}", doubt.reason()),
        };
        Checked { judgement, value, sentence: format!("{self} {verdict}{detail}") }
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
    use netsplit_scenarios::measure::query::{Query, Reading, Value};

    use super::{Aggregate, Checked, Requirement, SimDuration};

    fn check(text: &str, values: &[Option<f64>]) -> Checked {
        let requirement: Requirement = text.parse().expect("a requirement");
        let mut runs = Aggregate::new(&Query::whole(&[requirement.measure]));
        for (seed, value) in (0..).zip(values) {
            let mut reading = Reading { values: vec![Value::new(*value, *value)], ..Reading::default() };
            reading.summary.latencies.record(SimDuration::from_millis(1));
            runs.add(seed, reading);
        }
        requirement.check(&runs)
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
            check("p99<50ms", &[Some(0.01), Some(0.079), Some(0.06)]).sentence,
            "p99<50ms is not met: p99 is 79 ms (in the worst seed, 1; 2 of 3 seeds fail)"
        );
        assert_eq!(check("goodput>5/s", &[Some(9.0), Some(6.0)]).value, Some(6.0));
        assert!(!check("goodput>5/s", &[Some(9.0), None]).is_met());
        assert!(check("recovered>=50%", &[Some(1.0), Some(0.0)]).is_met());
    }
}
