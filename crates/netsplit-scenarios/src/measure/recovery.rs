//! When requests fared normally again after a fault.

use netsplit_checkers::measures::Quantile;
use netsplit_sim::availability::{Outage, Service};
use netsplit_sim::telemetry::InFlight;
use netsplit_sim::time::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use super::{FaultPeriod, Measurements, NEVER, Selection, Summary};

/// The share of bad requests, beyond the normal one, that counts as trouble.
const TOLERANCE: f64 = 0.05;
/// A recovery is believed if the good requests after it are less likely than this to be luck.
const LUCK: f64 = 0.01;
/// This many failed or slow requests beyond the tolerance can be chance.
const STRAY: f64 = 2.0;
/// The chance that a kind of request is common, and yet is missing among those that show what is normal.
const MISSED: f64 = 5e-5;
/// A system has become slower if most requests take this many times the normal median.
const SLOWER: u64 = 3;
/// A difference between two shares is believed if it is this many standard errors.
const CERTAIN: f64 = 4.5;
/// Below this many standard errors, it may well be chance.
const LIKELY: f64 = 2.3;
/// How soon an outage must begin to count as the effect of a fault, in a system that stays slow.
const ONSET: SimDuration = SimDuration::from_secs(1);
/// No request counts as slow below this.
const NEVER_SLOW: SimDuration = SimDuration::from_millis(50);
/// What counts as slow if no request was answered before the first fault.
const SLOW_WITHOUT_BASELINE: SimDuration = SimDuration::from_secs(1);

/// How a system came out of a fault. Times count from the end of the fault, or from its start if it has not ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recovery {
    /// From then on, requests neither failed nor were slow more often than before the first fault.
    After(SimDuration),
    /// From then on they did not fail, but they stayed slow.
    Slower(SimDuration),
    /// They were still failing at the cursor or at the next fault.
    Never,
    /// No request has ended since, a client that was not served has not tried again, or too few requests came before.
    Unknown,
}

impl Recovery {
    /// The worst of those that are known.
    pub fn worst(all: impl Iterator<Item = Self>) -> Self {
        let severity = |recovery: &Self| match *recovery {
            Self::Never => Some((2, SimDuration::ZERO)),
            Self::Slower(time) => Some((1, time)),
            Self::After(time) => Some((0, time)),
            Self::Unknown => None,
        };
        all.max_by_key(severity).unwrap_or(Self::Unknown)
    }
}

/// The ended requests that belong to one interval.
#[derive(Clone, Copy)]
struct Outcomes {
    end: SimTime,
    all: u64,
    failed: u64,
    slow: u64,
    /// Those that took several times the normal median.
    above_median: u64,
}

impl Measurements {
    /// How the selected requests recovered from a fault.
    pub fn recovery(&self, selection: &Selection, fault: usize) -> Recovery {
        let from = |fault| self.recovery_to(&self.normal(selection), selection, fault);
        self.faults.get(fault).map_or(Recovery::Unknown, from)
    }

    pub(super) fn recovery_to(
        &self,
        normal: &Summary,
        selection: &Selection,
        fault: &FaultPeriod,
    ) -> Recovery {
        let origin = fault.to.unwrap_or(fault.from);
        let next = self.next_fault(origin + SimDuration(1));
        let share = normal.failed_share().unwrap_or_default();
        // Where requests fail anyway, a client that asks rarely has outages that are not the fault's.
        // Nor is a stray timeout, which looks like a lasting outage if the run ends just then.
        let is_stray = |outage: &Outage| !outage.is_over && (1..=STRAY as u64).contains(&outage.failures);
        let own = self
            .outages(selection, Some(fault))
            .filter(|(_, it)| it.from <= origin + ONSET || share == 0.0 && !is_stray(it));
        let (lasting, ended): (Vec<_>, Vec<_>) = own.partition(|(_, it)| !it.is_over || it.to > next);
        if !lasting.is_empty() {
            let is_untried =
                lasting.iter().all(|(stream, it)| stream.verdict == Service::NotTriedAgain || it.to < origin);
            return if is_untried { Recovery::Unknown } else { Recovery::Never };
        }
        // After a long pause, the answer says little about when the system was back.
        let outages = Vec::from_iter(ended.into_iter().map(|(_, it)| it).filter(|it| it.unobserved.0 == 0));
        let outcomes = self.outcomes(selection, origin, next, normal);
        if outcomes.is_empty() {
            return Recovery::Unknown;
        }
        let answers_again = outages.iter().max_by_key(|it| it.length()).map_or(origin, |it| it.to);
        let allowed = share + TOLERANCE * (1.0 - share);
        let failures_end = end_of_trouble(&outcomes, |it| it.failed, allowed);
        let allowed = allowed.max(unseen_share(normal));
        let slowness_end = end_of_trouble(&outcomes, |it| it.failed + it.slow, allowed)
            .or_else(|| end_of_stray_slowness(&outcomes, failures_end?, allowed))
            .filter(|_| !has_higher_median(&outcomes, normal));
        match (failures_end, slowness_end) {
            (None, _) if may_be_usual(&outcomes, normal) => Recovery::Unknown,
            (None, _) => Recovery::Never,
            (Some(time), None) => {
                // Among slow answers, long gaps occur by chance.
                let own = outages.iter().filter(|it| it.from <= time.max(origin) + ONSET);
                Recovery::Slower(own.map(|it| it.to).fold(time, SimTime::max).since(origin))
            }
            (Some(one), Some(other)) => Recovery::After(one.max(other).max(answers_again).since(origin)),
        }
    }

    /// The intervals between two times in which all requests have ended. In later ones only the quick requests
    /// have, which would look like a recovery.
    fn outcomes(&self, selection: &Selection, from: SimTime, to: SimTime, normal: &Summary) -> Vec<Outcomes> {
        let limits = [slow(normal), far_above_median(normal)];
        let in_flight = self.in_flight.iter().filter(|request| selection.has(request.group));
        let (overdue, waiting): (Vec<_>, Vec<_>) = in_flight.partition(|request| request.is_overdue);
        let belongs = |request: &&InFlight| self.telemetry.belongs_at(request.arrived);
        let settled = waiting.iter().map(belongs).filter(|at| *at >= from).min().unwrap_or(NEVER);
        let to = to.min(self.load_stopped().unwrap_or(NEVER));
        let mut outcomes = Vec::new();
        for interval in self.telemetry.intervals().filter(|interval| (from..to).contains(&interval.start)) {
            let (summary, end) = (selection.summary(interval), self.telemetry.end_of(interval.start));
            let overdue =
                overdue.iter().map(belongs).filter(|at| (interval.start..end).contains(at)).count() as u64;
            let (all, failed) = (summary.ended() + overdue, summary.failed() + overdue);
            if end <= settled && all > 0 {
                let [slow, above_median] = limits.map(|limit| summary.latencies.count_above(limit));
                outcomes.push(Outcomes { end, all, failed, slow, above_median });
            }
        }
        outcomes
    }
}

/// The latency above which a request is slow: twice the normal p99.
fn slow(normal: &Summary) -> SimDuration {
    normal.percentile(Quantile(990_000)).map_or(SLOW_WITHOUT_BASELINE, |p99| (p99 + p99).max(NEVER_SLOW))
}

/// The greatest share of slow requests that the normal ones could have missed. With few of them, a rare long path
/// would otherwise seem to be the fault's doing.
fn unseen_share(normal: &Summary) -> f64 {
    if normal.answered() == 0 { 0.0 } else { 1.0 - libm::pow(MISSED, 1.0 / normal.answered() as f64) }
}

fn far_above_median(normal: &Summary) -> SimDuration {
    let median = normal.percentile(Quantile(500_000));
    median.map_or(SLOW_WITHOUT_BASELINE, |median| SimDuration(SLOWER * median.0).max(NEVER_SLOW))
}

/// Whether most requests take far longer than they did, in the later half of the time. A high normal p99, as behind a
/// cache, hides that from the count of slow requests.
fn has_higher_median(outcomes: &[Outcomes], normal: &Summary) -> bool {
    let later = Proportion::in_later_half(outcomes, |it| it.above_median);
    let usual =
        Proportion { part: normal.latencies.count_above(far_above_median(normal)), all: normal.answered() };
    2 * later.part > later.all && later.exceeds(usual, CERTAIN)
}

/// Whether a few requests go on failing, at a rate that those before the fault were too few to rule out.
fn may_be_usual(outcomes: &[Outcomes], normal: &Summary) -> bool {
    let later = Proportion::in_later_half(outcomes, |it| it.failed);
    let usual = Proportion { part: normal.failed(), all: normal.ended() };
    usual.all > 0 && 2 * later.part < later.all && !later.exceeds(usual, LIKELY)
}

/// Some of all requests.
#[derive(Clone, Copy)]
struct Proportion {
    part: u64,
    all: u64,
}

impl Proportion {
    fn in_later_half(outcomes: &[Outcomes], part: fn(&Outcomes) -> u64) -> Self {
        let later = &outcomes[outcomes.len() / 2..];
        Self { part: later.iter().map(part).sum(), all: later.iter().map(|it| it.all).sum() }
    }

    fn share(self) -> f64 {
        self.part as f64 / self.all as f64
    }

    /// Whether it is greater by so many standard errors: the z-test of two proportions.
    fn exceeds(self, other: Self, errors: f64) -> bool {
        let pooled = Self { part: self.part + other.part, all: self.all + other.all }.share();
        let error = (pooled * (1.0 - pooled) * (1.0 / self.all as f64 + 1.0 / other.all as f64)).sqrt();
        self.share() - other.share() > errors * error
    }
}

/// The change point of a CUSUM (Page 1954): the time before which bad requests most exceed the `allowed` share.
/// Unlike the first good interval, it is not fooled by a few answers before a collapse, and unlike the last bad
/// one, not by a stray failure. Zero if there was no trouble; `None` if it has not ended.
fn end_of_trouble(outcomes: &[Outcomes], bad: fn(&Outcomes) -> u64, allowed: f64) -> Option<SimTime> {
    let (mut all_so_far, mut bad_so_far) = (0, 0);
    let (mut most, mut trouble) = (0.0, None);
    for interval in outcomes {
        all_so_far += interval.all;
        bad_so_far += bad(interval);
        let excess = bad_so_far as f64 - allowed * all_so_far as f64;
        if excess > most {
            (most, trouble) = (excess, Some((interval.end, all_so_far, bad_so_far)));
        }
    }
    let Some((end, all, bad)) = trouble else { return Some(SimTime::ZERO) };
    let later = i32::try_from(all_so_far - all).unwrap_or(i32::MAX);
    ((1.0 - bad as f64 / all as f64).powi(later) < LUCK).then_some(end)
}

/// The end of the last slow interval, unless the requests after `from` show that the system stays slow. A route with
/// few requests has too few after a slow one to prove a recovery, but that is no evidence for the opposite.
fn end_of_stray_slowness(outcomes: &[Outcomes], from: SimTime, allowed: f64) -> Option<SimTime> {
    let later = || outcomes.iter().filter(|it| it.end > from);
    let (all, slow) = later().fold((0, 0), |(all, slow), it| (all + it.all, slow + it.slow));
    let is_stray = 2 * slow < all && slow as f64 <= allowed * all as f64 + STRAY;
    is_stray.then(|| later().rfind(|it| it.slow > 0).map_or(from, |it| it.end))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The end of the trouble, in intervals of ten requests with these numbers of failures.
    fn end(failures: &[u64]) -> Option<u64> {
        let interval = |(end, failed): (u64, &u64)| Outcomes {
            above_median: 0,
            end: SimTime(end),
            all: 10,
            failed: *failed,
            slow: 0,
        };
        let outcomes = Vec::from_iter((1..).zip(failures).map(interval));
        end_of_trouble(&outcomes, |it| it.failed, TOLERANCE).map(|end| end.0)
    }

    #[test]
    fn trouble_ends_with_its_last_bad_interval_but_not_with_a_stray_failure() {
        assert_eq!(end(&[0, 0, 0]), Some(0));
        assert_eq!(end(&[10, 10, 4, 0, 0]), Some(3));
        assert_eq!(end(&[10, 10, 0, 0, 0, 0, 1, 0]), Some(2));
    }

    #[test]
    fn neither_answers_before_a_collapse_nor_a_lucky_last_interval_are_a_recovery() {
        assert_eq!(end(&[0, 0, 10, 10, 10]), None);
        assert_eq!(end(&[3, 4, 2, 3, 0]), None);
    }
}
