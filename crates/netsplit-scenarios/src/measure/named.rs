//! The measures by name, each a single number: for thresholds, sweeps and output that programs read.

use std::fmt;
use std::str::FromStr;

use netsplit_checkers::measures::Quantile;
use netsplit_sim::load::Load;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::{say, told, word};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::servers::{ServerLoads, Work};
use super::summary::seconds;
use super::{Measurements, Period, Recovery, Selection, Summary};

/// The unit of a measure's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Seconds.
    Seconds,
    /// Requests a second.
    PerSecond,
    /// A share, from 0 to 1.
    Share,
    /// A plain number.
    Count,
}

/// What a measure is computed from.
#[derive(Clone, Copy, Debug)]
enum Source {
    Percentile(Quantile),
    Mean,
    Requests(fn(&Summary) -> Option<f64>),
    Outage,
    Recovery(fn(Recovery) -> Option<f64>),
    /// The busiest server, and the nanoseconds that were measured.
    Server(fn(&Work, f64) -> Option<f64>),
    Dropped,
}

/// A number that a run can be measured by.
#[derive(Clone, Copy, Debug)]
pub struct Measure {
    name: &'static str,
    title: &'static str,
    unit: Unit,
    source: Source,
}

const fn measure(name: &'static str, title: &'static str, unit: Unit, source: Source) -> Measure {
    Measure { name, title, unit, source }
}

impl Measure {
    /// All measures.
    pub const ALL: &[Self] = {
        use Source::{Percentile, Requests, Server};
        use Unit::{Count, PerSecond, Seconds, Share};
        &[
            measure("p50", word!("p50 latency"), Seconds, Percentile(Quantile(500_000))),
            measure("p95", word!("p95 latency"), Seconds, Percentile(Quantile(950_000))),
            measure("p99", word!("p99 latency"), Seconds, Percentile(Quantile(990_000))),
            measure("p99.9", word!("p99.9 latency"), Seconds, Percentile(Quantile(999_000))),
            measure("mean", word!("mean latency"), Seconds, Source::Mean),
            measure("offered", word!("offered load"), PerSecond, Requests(Summary::offered)),
            measure("attempts", word!("attempts with retries"), PerSecond, Requests(Summary::attempted)),
            measure("goodput", word!("goodput"), PerSecond, Requests(Summary::goodput)),
            measure("failed", word!("failed requests"), Share, Requests(Summary::failed_share)),
            measure("outage", word!("length of the outage"), Seconds, Source::Outage),
            measure("recovery", word!("time to recover"), Seconds, Source::Recovery(time_to_recover)),
            measure("recovered", word!("runs that recover"), Share, Source::Recovery(has_recovered)),
            measure("utilisation", word!("utilisation"), Share, Server(utilisation)),
            measure("queue", word!("mean queue length"), Count, Server(queue_length)),
            measure("waited", word!("messages that wait"), Share, Server(share_waiting)),
            measure("wait", word!("mean wait in the queue"), Seconds, Server(mean_wait)),
            measure("dropped", word!("dropped messages"), Count, Source::Dropped),
        ]
    };

    /// Its name on the command line and in links: `p99`.
    pub fn name(self) -> &'static str {
        self.name
    }

    /// Its title in the user's language, in lower case: `p99 latency`.
    pub fn title(self) -> &'static str {
        told(self.title)
    }

    /// The unit of its values.
    pub fn unit(self) -> Unit {
        self.unit
    }

    /// Whether it is a latency of the answered requests, which must be shown with the share that failed.
    pub fn is_latency(self) -> bool {
        matches!(self.source, Source::Percentile(_) | Source::Mean)
    }

    /// Its value, if a summary is enough to compute it. For several runs, pass their merged summaries.
    pub fn of_summary(self, summary: &Summary) -> Option<f64> {
        match self.source {
            Source::Percentile(quantile) => summary.percentile(quantile).map(seconds),
            Source::Mean => summary.mean().map(seconds),
            Source::Requests(value) => value(summary),
            _ => None,
        }
    }

    /// Its value for one server's load up to `now`, if it is a measure of servers.
    pub fn of_server(self, load: &Load, now: SimTime) -> Option<f64> {
        match self.source {
            Source::Server(value) => value(&Work::new(load, now.since(SimTime::ZERO)), now.0 as f64),
            Source::Dropped => Some(load.dropped as f64),
            _ => None,
        }
    }

    /// Its value for the selected servers, if it is a measure of servers.
    pub(super) fn of_servers(self, loads: &ServerLoads, selection: &Selection) -> Option<f64> {
        let is_selected = |id| selection.servers.as_ref().is_none_or(|servers| servers.contains(id));
        let all = loads.servers.iter().filter(|(id, _)| is_selected(id)).map(|(_, work)| work);
        match self.source {
            Source::Server(value) => value(
                all.max_by(|one, other| one.utilisation.total_cmp(&other.utilisation))?,
                loads.span.0 as f64,
            ),
            Source::Dropped => all.map(|work| work.dropped as f64).reduce(|sum, own| sum + own),
            _ => None,
        }
    }

    /// Whether it is about servers. Those of a dead cluster are idle, and have no queue.
    pub fn is_of_servers(self) -> bool {
        matches!(self.source, Source::Server(_) | Source::Dropped)
    }

    /// Whether a summary is enough to compute it.
    pub fn is_of_summary(self) -> bool {
        self.is_latency() || matches!(self.source, Source::Requests(_))
    }

    /// Whether its value over many runs is their median. Latencies and rates are instead those of all requests
    /// together, and `recovered` is the share of the runs.
    pub fn is_median(self) -> bool {
        !self.is_of_summary() && self.name != "recovered"
    }

    /// For an upper limit on it: how many requests are beyond the limit, and the share that may be. `None` unless it
    /// counts requests in that way.
    pub fn excess(self, summary: &Summary, limit: f64) -> Option<(u64, f64)> {
        match self.source {
            Source::Percentile(Quantile(ppm)) => {
                let slow = summary.latencies.count_above(SimDuration((limit * 1e9) as u64));
                Some((slow + summary.failed(), 1.0 - f64::from(ppm) / 1e6))
            }
            Source::Requests(_) if self.unit == Unit::Share => Some((summary.failed(), limit)),
            _ => None,
        }
    }

    /// Like [`of_summary`](Self::of_summary), for a threshold: a failed request is infinitely slow.
    pub fn strict_of_summary(self, summary: &Summary) -> Option<f64> {
        match self.source {
            Source::Percentile(quantile) => summary.percentile_with_failures(quantile),
            Source::Mean if summary.failed() > 0 => Some(f64::INFINITY),
            _ => self.of_summary(summary),
        }
    }
}

impl PartialEq for Measure {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for Measure {}

impl Serialize for Measure {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.name)
    }
}

impl<'de> Deserialize<'de> for Measure {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        String::deserialize(from)?.parse().map_err(de::Error::custom)
    }
}

impl Measure {
    /// Whether it is the length of the longest outage.
    pub fn is_outage(self) -> bool {
        matches!(self.source, Source::Outage)
    }
}

impl Measurements {
    /// A measure's value; `None` if there is nothing to measure. Outage and recovery are those of the period's
    /// fault. For the whole run they are the longest outage and the recovery from the last fault. The time to
    /// recover is infinite if the system has not recovered.
    pub fn value(&self, measure: Measure, selection: &Selection, period: Period) -> Option<f64> {
        let fault = period.fault();
        match measure.source {
            Source::Outage => {
                let length = self.outage(selection, fault).map_or(0.0, |outage| seconds(outage.length));
                self.streams(selection).next().map(|_| length)
            }
            Source::Recovery(value) => value(self.recovery_in(selection, period)?),
            Source::Server(_) | Source::Dropped => measure.of_servers(&self.loads, selection),
            _ => measure.of_summary(&self.summary(selection, period)),
        }
    }

    /// The same for a threshold: a failed request is infinitely slow, an outage that is not over is infinitely
    /// long, and a system that stays slow has not recovered.
    pub fn strict_value(&self, measure: Measure, selection: &Selection, period: Period) -> Option<f64> {
        let is_down = || self.streams(selection).any(|stream| stream.open.is_some());
        match measure.source {
            _ if measure.is_latency() => measure.strict_of_summary(&self.summary(selection, period)),
            Source::Outage if is_down() => Some(f64::INFINITY),
            Source::Recovery(value) => match self.recovery_in(selection, period)? {
                Recovery::Slower(_) => value(Recovery::Never),
                recovery => value(recovery),
            },
            _ => self.value(measure, selection, period),
        }
    }

    /// The recovery from the period's fault, or else from the last one.
    pub(super) fn recovery_in(&self, selection: &Selection, period: Period) -> Option<Recovery> {
        Some(self.worst_recovery(selection, period.fault().or(self.faults.len().checked_sub(1))?))
    }
}

fn time_to_recover(recovery: Recovery) -> Option<f64> {
    match recovery {
        Recovery::After(time) | Recovery::Slower(time) => Some(seconds(time)),
        Recovery::Never => Some(f64::INFINITY),
        Recovery::Unknown => None,
    }
}

fn has_recovered(recovery: Recovery) -> Option<f64> {
    time_to_recover(recovery).map(|time| f64::from(u8::from(time.is_finite())))
}

fn utilisation(work: &Work, _: f64) -> Option<f64> {
    Some(work.utilisation)
}

/// Little's law, over this many nanoseconds.
fn queue_length(work: &Work, nanos: f64) -> Option<f64> {
    (nanos > 0.0).then(|| work.waited.0 as f64 / nanos)
}

fn share_waiting(work: &Work, _: f64) -> Option<f64> {
    (work.begun > 0).then(|| work.delayed as f64 / work.begun as f64)
}

fn mean_wait(work: &Work, _: f64) -> Option<f64> {
    (work.begun > 0).then(|| seconds(work.waited) / work.begun as f64)
}

/// A name that no measure has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownMeasure(String);

impl fmt::Display for UnknownMeasure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = Vec::from_iter(Measure::ALL.iter().map(|measure| measure.name)).join(", ");
        f.write_str(&say!("there is no measure “{name}”; the measures are {names}", name = self.0, names))
    }
}

impl std::error::Error for UnknownMeasure {}

impl FromStr for Measure {
    type Err = UnknownMeasure;

    fn from_str(name: &str) -> Result<Self, UnknownMeasure> {
        let found = Self::ALL.iter().find(|measure| measure.name == name);
        found.copied().ok_or_else(|| UnknownMeasure(crate::document::error::clip(name)))
    }
}
