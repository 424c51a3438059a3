//! Requests a second.

use std::fmt;
use std::str::FromStr;

use netsplit_words::say;
use serde::de::{self, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

use crate::limits;

/// Requests a second, to three decimal places.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate {
    pub(super) thousandths: u64,
}

/// A number or text that is not a rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", say!("a rate is a number of requests a second, from 0.001 to {most}, or 0", most = limits::RATE))]
pub struct BadRate;

impl Rate {
    /// The nearest rate.
    pub fn new(per_second: f64) -> Result<Self, BadRate> {
        let is_valid = per_second == 0.0 || (0.001..=limits::RATE as f64).contains(&per_second);
        is_valid.then(|| Self { thousandths: libm::round(per_second * 1_000.0) as u64 }).ok_or(BadRate)
    }

    /// The number of requests a second.
    pub fn per_second(self) -> f64 {
        self.thousandths as f64 / 1_000.0
    }
}

/// `500`, `0.5` or `500/s`.
impl FromStr for Rate {
    type Err = BadRate;

    fn from_str(text: &str) -> Result<Self, BadRate> {
        // Parsing an `f64` would add 13 kB of tables to the page's first download.
        let number = text.trim().trim_end_matches("/s").trim_end();
        let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
        let digits = [whole, decimals].concat().parse::<u32>().map_err(|_| BadRate)?;
        Self::new(decimals.chars().fold(f64::from(digits), |number, _| number / 10.0))
    }
}

/// The bare number.
impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:03}", self.thousandths / 1_000, self.thousandths % 1_000);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// A fraction is written as a string, since documents contain no floating-point numbers.
impl Serialize for Rate {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self.thousandths % 1_000 {
            0 => to.serialize_u64(self.thousandths / 1_000),
            _ => to.collect_str(self),
        }
    }
}

impl<'de> Deserialize<'de> for Rate {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(AnyRate)
    }
}

struct AnyRate;

impl Visitor<'_> for AnyRate {
    type Value = Rate;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a number of requests a second from 0.001 to {}, or 0", limits::RATE)
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<Rate, E> {
        self.visit_f64(number as f64)
    }

    fn visit_f64<E: de::Error>(self, number: f64) -> Result<Rate, E> {
        Rate::new(number).map_err(|_| E::invalid_value(Unexpected::Other("a number"), &self))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Rate, E> {
        text.parse().map_err(|_| E::invalid_value(Unexpected::Str(text), &self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_reads_back_as_written() {
        for text in ["0", "0.001", "0.5", "10", "100000"] {
            assert_eq!(text.parse::<Rate>().map(|rate| rate.to_string()), Ok(text.to_owned()));
        }
        assert_eq!(" 500 /s".parse(), Rate::new(500.0));
    }

    #[test]
    fn what_is_no_rate_is_refused() {
        for text in ["", "-1", "0.0001", "100001", "NaN", "inf", "5/m"] {
            assert_eq!(text.parse::<Rate>(), Err(BadRate), "{text}");
        }
    }
}
