//! Load as a rate: users who arrive independently and never wait for each other.

use serde::{Deserialize, Deserializer, Serialize};

use super::Rate;
use crate::bounded::{Whole, or_default};
use crate::id::NodeId;
use crate::latency::Delay;
use crate::limits;
use crate::random::Draw;
use crate::time::{SimDuration, SimTime};
use crate::workload::{KeyChoice, Mix, Update};

/// The users that one client stands for. Their requests are a Poisson process, and each starts at once, on an
/// instance of the protocol's client of its own. They share the client's links and retry policy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Users {
    /// The client that stands for them.
    pub client: NodeId,
    /// Their rate, until a ramp, a spike or a daily wave changes it.
    pub rate: Rate,
    /// No request arrives before this time.
    #[serde(default, deserialize_with = "or_default")]
    pub start: SimTime,
    /// A gradual change to another rate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ramp: Option<Ramp>,
    /// Another rate for a while.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub spike: Option<Spike>,
    /// A rate that rises and falls again and again. It takes the place of a ramp.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub daily: Option<Daily>,
    /// The number of keys.
    #[serde(default = "usual_keys", deserialize_with = "keys")]
    pub keys: u32,
    /// The exponent of Zipf's law for the choice of keys, in thousandths; `None` if all are equally likely.
    #[serde(rename = "zipf", default, deserialize_with = "zipf", skip_serializing_if = "Option::is_none")]
    pub zipf_milli: Option<u32>,
    /// The share of reads, in parts per million.
    #[serde(rename = "reads", default = "usual_reads", deserialize_with = "reads")]
    pub reads_ppm: u32,
    /// The kind of the other requests.
    #[serde(default, deserialize_with = "or_default")]
    pub update: Update,
    /// Retries per request, in parts per million; `None` if only the retry policy limits them.
    #[serde(rename = "retry_budget", default, deserialize_with = "share")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retry_budget_ppm: Option<u32>,
}

/// A linear change of the rate, which then stays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ramp {
    /// The final rate.
    pub to: Rate,
    /// When the change begins.
    #[serde(default, deserialize_with = "or_default")]
    pub at: SimTime,
    /// How long it takes.
    #[serde(rename = "for")]
    pub lasts: SimDuration,
}

/// A period with another rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Spike {
    /// The rate in that period.
    pub to: Rate,
    /// When it begins.
    pub at: SimTime,
    /// How long it lasts.
    #[serde(rename = "for")]
    pub lasts: SimDuration,
}

/// A triangular wave: from the users' start, the rate moves linearly to a peak and back in each period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Daily {
    /// The rate in the middle of a period.
    pub to: Rate,
    /// The period.
    pub every: SimDuration,
}

impl Daily {
    /// A wave that peaks at the rate `to` once in `every` period.
    pub const fn new(to: Rate, every: SimDuration) -> Self {
        Self { to, every }
    }

    /// The nanoseconds from a trough to the next peak.
    fn half(self) -> u64 {
        (self.every.0 / 2).max(1)
    }
}

impl Ramp {
    /// A change to the rate `to` that begins `at` this time.
    pub const fn new(to: Rate, at: SimTime, lasts: SimDuration) -> Self {
        Self { to, at, lasts }
    }
}

impl Spike {
    /// A period with the rate `to` that begins `at` this time.
    pub const fn new(to: Rate, at: SimTime, lasts: SimDuration) -> Self {
        Self { to, at, lasts }
    }
}

impl Users {
    /// A constant rate from the start of the run.
    pub fn new(client: NodeId, rate: Rate, mix: &Mix) -> Self {
        let zipf_milli = match mix.choice {
            KeyChoice::Uniform => None,
            KeyChoice::Zipf { exponent_milli } => Some(exponent_milli),
        };
        Self {
            client,
            rate,
            start: SimTime::ZERO,
            ramp: None,
            spike: None,
            daily: None,
            keys: mix.keys,
            zipf_milli,
            reads_ppm: mix.reads_ppm,
            update: mix.update,
            retry_budget_ppm: None,
        }
    }

    /// What they request.
    pub fn mix(&self) -> Mix {
        let choice =
            self.zipf_milli.map_or(KeyChoice::Uniform, |exponent_milli| KeyChoice::Zipf { exponent_milli });
        Mix { keys: self.keys, choice, reads_ppm: self.reads_ppm, update: self.update }
    }

    /// Their rate at this time.
    pub fn rate_at(&self, time: SimTime) -> Rate {
        match (self.spike, self.daily, self.ramp) {
            _ if time < self.start => Rate::default(),
            (Some(spike), ..) if (spike.at..spike.at + spike.lasts).contains(&time) => spike.to,
            (_, Some(daily), _) => {
                let (half, phase) = (daily.half(), time.since(self.start).0 % (2 * daily.half()));
                self.rate_toward(daily.to, half - half.abs_diff(phase), half)
            }
            (.., Some(ramp)) if time >= ramp.at + ramp.lasts => ramp.to,
            (.., Some(ramp)) if time >= ramp.at => {
                self.rate_toward(ramp.to, time.since(ramp.at).0, ramp.lasts.0)
            }
            _ => self.rate,
        }
    }

    /// The rate after `done` of the `whole` way from their own rate to another.
    fn rate_toward(&self, to: Rate, done: u64, whole: u64) -> Rate {
        let [from, to, done, whole] = [self.rate.thousandths, to.thousandths, done, whole].map(u128::from);
        Rate { thousandths: ((from * (whole - done) + to * done) / whole) as u64 }
    }

    /// The first arrival after `time` and before `until`, drawn by thinning (Lewis and Shedler 1979).
    pub(crate) fn next_arrival(&self, mut time: SimTime, until: SimTime, draw: &mut Draw) -> Option<SimTime> {
        while time < until {
            // The rate is linear up to `end`, so its peak is at one of the ends.
            let end = self.bends(time).filter(|bend| *bend > time).fold(until, SimTime::min);
            let peak = self.rate_at(time).max(self.rate_at(SimTime(end.0 - 1))).thousandths;
            let Some(mean) = 1_000_000_000_000_u64.checked_div(peak).map(SimDuration) else {
                time = end;
                continue;
            };
            let gap = Delay::ShiftedExponential { min: SimDuration(1), mean }.sample(draw);
            time = end.min(time + gap);
            if time < end && draw.below(peak) < self.rate_at(time).thousandths {
                return Some(time);
            }
        }
        None
    }

    /// The times at which the rate jumps or changes its slope; of a daily wave, only the first after `time`.
    fn bends(&self, time: SimTime) -> impl Iterator<Item = SimTime> {
        let ramp = self.ramp.map(|ramp| [ramp.at, ramp.at + ramp.lasts]);
        let spike = self.spike.map(|spike| [spike.at, spike.at + spike.lasts]);
        let elapsed = time.0.saturating_sub(self.start.0);
        let turn =
            self.daily.map(|daily| self.start + SimDuration((elapsed / daily.half() + 1) * daily.half()));
        ramp.into_iter().chain(spike).flatten().chain(turn).chain([self.start])
    }
}

const fn usual_keys() -> u32 {
    100
}

const fn usual_reads() -> u32 {
    500_000
}

fn keys<'de, D: Deserializer<'de>>(from: D) -> Result<u32, D::Error> {
    Ok(Whole { of: "", min: 1, max: limits::KEYS }.read_or_null(from)?.unwrap_or(usual_keys()))
}

fn zipf<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
    Whole { of: "of thousandths ", min: 0, max: limits::EXPONENT }.read_or_null(from)
}

fn reads<'de, D: Deserializer<'de>>(from: D) -> Result<u32, D::Error> {
    Ok(share(from)?.unwrap_or(usual_reads()))
}

fn share<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
    Whole { of: "of parts per million ", min: 0, max: limits::PPM }.read_or_null(from)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Purpose, Stream};

    #[test]
    fn arrivals_follow_the_start_the_ramp_and_the_spike() {
        let (rate, at) =
            (|rate| Rate::new(rate).unwrap(), |seconds: u64| SimTime::from_millis(1_000 * seconds));
        let mut users = Users::new(NodeId::client(0), rate(1_000.0), &Mix::uniform(1, 0));
        users.start = at(1);
        users.ramp = Some(Ramp::new(rate(5_000.0), at(2), SimDuration::from_secs(2)));
        users.spike = Some(Spike::new(rate(0.0), at(5), SimDuration::from_secs(1)));
        check(&users, [0.0, 1_000.0, 2_000.0, 4_000.0, 5_000.0, 0.0, 5_000.0]);
    }

    #[test]
    fn a_daily_wave_rises_and_falls_from_the_start() {
        let mut users = Users::new(NodeId::client(0), Rate::default(), &Mix::uniform(1, 0));
        users.start = SimTime::from_millis(1_000);
        users.daily = Some(Daily::new(Rate::new(4_000.0).unwrap(), SimDuration::from_secs(4)));
        check(&users, [0.0, 1_000.0, 3_000.0, 3_000.0, 1_000.0, 1_000.0, 3_000.0]);
    }

    /// Compares the arrivals in each second with their expected number.
    fn check(users: &Users, expected: [f64; 7]) {
        let mut draw = Draw::keyed(1, Stream::Node(users.client), Purpose::Arrival, 0);
        let mut each_second = [0.0_f64; 7];
        let mut time = SimTime::ZERO;
        while let Some(next) = users.next_arrival(time, SimTime::from_millis(7_000), &mut draw) {
            each_second[(next.0 / 1_000_000_000) as usize] += 1.0;
            time = next;
        }
        for (found, expected) in each_second.into_iter().zip(expected) {
            assert!((found - expected).abs() <= 4.0 * libm::sqrt(expected), "{each_second:?}");
        }
    }
}
