//! The values of a variable as people type them: `50ms`, `10%`, `100..2000`, `1s..10s:3s`, `3,5,7`.

use std::iter::successors;

use netsplit_scenarios::measure::Unit;
use netsplit_sim::limits;
use netsplit_sim::time::SimDuration;
use netsplit_words::language;

use super::BadStudy;

/// The maximum number of values of one variable.
pub(super) const MOST: usize = 100;

/// The number of a variable's whole steps in one `unit`.
fn scale(unit: Unit) -> f64 {
    match unit {
        Unit::Seconds => 1e9,
        Unit::PerSecond => 1e3,
        Unit::Share => 1e6,
        _ => 1.0,
    }
}

/// A variable's value in seconds, requests a second, or as a share of 1.
pub(crate) fn in_unit(value: u64, unit: Unit) -> f64 {
    value as f64 / scale(unit)
}

/// Parses a limit for a measure, to a number in its unit.
pub fn limit(text: &str, unit: Unit) -> Result<f64, BadStudy> {
    steps(text, unit).map(|steps| steps / scale(unit)).ok_or_else(|| not_a_value(text, unit))
}

/// Parses one value of a variable.
pub fn one(text: &str, unit: Unit) -> Result<u64, BadStudy> {
    let whole = steps(text, unit).filter(|steps| (steps - steps.round()).abs() < 1e-6);
    whole.map(|steps| steps.round() as u64).ok_or_else(|| not_a_value(text, unit))
}

fn steps(text: &str, unit: Unit) -> Option<f64> {
    let text = text.replace(' ', "").replace(language().decimal, ".");
    let steps = match unit {
        _ if text == "0" => 0.0,
        Unit::Seconds => text.parse::<SimDuration>().ok()?.0 as f64,
        Unit::PerSecond => text.trim_end_matches("/s").parse::<f64>().ok()? * 1e3,
        Unit::Share => text.strip_suffix('%')?.parse::<f64>().ok().filter(|percent| *percent <= 100.0)? * 1e4,
        _ => text.parse::<f64>().ok()?,
    };
    (0.0..limits::NUMBER as f64).contains(&steps).then_some(steps)
}

fn not_a_value(text: &str, unit: Unit) -> BadStudy {
    let example = match unit {
        Unit::Seconds => "50ms",
        Unit::PerSecond => "500/s",
        Unit::Share => "10%",
        _ => "5",
    };
    BadStudy::NotAValue { text: text.chars().take(60).collect(), example }
}

/// Formats a value so that [`one`] parses it back.
pub fn typed(value: u64, unit: Unit) -> String {
    let (steps, suffix) = match unit {
        Unit::Seconds if value >= 1_000_000_000 => (1e9, "s"),
        Unit::Seconds => (1e6, "ms"),
        Unit::PerSecond => (1e3, "/s"),
        Unit::Share => (1e4, "%"),
        _ => (1.0, ""),
    };
    format!("{}{suffix}", value as f64 / steps).replace('.', &language().decimal.to_string())
}

/// Parses a range, a range with a step, or a list. A range without a step is divided into about `parts`.
pub(super) fn all(text: &str, unit: Unit, parts: u64) -> Result<Vec<u64>, BadStudy> {
    let values = match text.split_once("..") {
        // `1,000` is no list of 1 and 0.
        None if text
            .split(',')
            .skip(1)
            .any(|item| matches!(item.as_bytes(), [b'0', b'0'..=b'9', b'0'..=b'9', ..])) =>
        {
            return Err(not_a_value(text, unit));
        }
        None => {
            let mut list = text.split(',').map(|text| one(text, unit)).collect::<Result<Vec<_>, _>>()?;
            list.sort_unstable();
            list.dedup();
            list
        }
        Some((from, rest)) => match rest.split_once(':') {
            None => spread(one(from, unit)?, one(rest, unit)?, parts)?,
            Some((to, step)) => stepped(one(from, unit)?, one(to, unit)?, one(step, unit)?)?,
        },
    };
    if values.len() > MOST { Err(BadStudy::TooManyValues) } else { Ok(values) }
}

fn stepped(from: u64, to: u64, step: u64) -> Result<Vec<u64>, BadStudy> {
    if from >= to || step == 0 {
        return Err(BadStudy::EmptyRange);
    }
    let values = successors(Some(from), |value| Some(value + step));
    Ok(values.take_while(|value| *value <= to).take(MOST + 1).collect())
}

/// Both ends and the round values between them, which are logarithmic if the range spans two decades.
pub(super) fn spread(from: u64, to: u64, parts: u64) -> Result<Vec<u64>, BadStudy> {
    if from >= to {
        return Err(BadStudy::EmptyRange);
    }
    let between = if from > 0 && to / from >= 100 {
        let series = successors(Some(round_up(from + 1)), |value| Some(round_up(value + 1)));
        let series = Vec::from_iter(series.take_while(|value| *value < to));
        let is_sparse = series.len() as u64 <= parts;
        Vec::from_iter(series.into_iter().filter(|value| is_sparse || *value == 10_u64.pow(value.ilog10())))
    } else {
        let step = round_up((to - from).div_ceil(parts));
        // A value next to an end would cost runs and tell nothing new.
        let is_inside = |value: &u64| *value > from + step / 4 && value + step / 4 < to;
        Vec::from_iter((from / step..=to / step).map(|times| times * step).filter(is_inside))
    };
    Ok([from].into_iter().chain(between).chain([to]).collect())
}

/// The next number of the series 1, 2, 5, 10 … that is not less than `value`.
pub(super) fn round_up(value: u64) -> u64 {
    let power = 10_u64.pow(value.max(1).ilog10());
    [1, 2, 5].into_iter().map(|factor| factor * power).find(|round| *round >= value).unwrap_or(10 * power)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, unit: Unit) -> String {
        let values = all(text, unit, 12).unwrap();
        Vec::from_iter(values.into_iter().map(|value| typed(value, unit))).join(" ")
    }

    #[test]
    fn a_range_has_both_ends_and_round_values_between() {
        assert_eq!(read("100..2000", Unit::Count), "100 200 400 600 800 1000 1200 1400 1600 1800 2000");
        assert_eq!(read("3..7", Unit::Count), "3 4 5 6 7");
        assert_eq!(read("1ms..100ms", Unit::Seconds), "1ms 2ms 5ms 10ms 20ms 50ms 100ms");
        assert_eq!(read("1..1000000", Unit::Count), "1 10 100 1000 10000 100000 1000000");
    }

    #[test]
    fn steps_and_lists_are_taken_as_given() {
        assert_eq!(read("0..1.5s:500ms", Unit::Seconds), "0ms 500ms 1s 1.5s");
        assert_eq!(read("7, 0.5/s,7", Unit::PerSecond), "0.5/s 7/s");
        assert_eq!(read("10%,0.07 %", Unit::Share), "0.07% 10%");
    }

    #[test]
    fn what_is_no_value_is_refused() {
        for text in ["", "-1", "1.5", "NaN", "inf", "1e30", "5..5", "9..1", "1..9:0", "1..1000:1", "1..x"] {
            assert!(all(text, Unit::Count, 12).is_err(), "{text}");
        }
        assert!(one("50", Unit::Seconds).is_err() && one("10", Unit::Share).is_err());
        assert_eq!((limit("50 ms", Unit::Seconds), limit("0.5", Unit::Count)), (Ok(0.05), Ok(0.5)));
    }
}
