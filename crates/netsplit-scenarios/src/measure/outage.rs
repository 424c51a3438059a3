//! Outages: periods in which requests were waiting and none was answered.

use netsplit_checkers::measures::Quantile;
use netsplit_sim::telemetry::{Gap, Group};
use netsplit_sim::time::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use super::{FaultPeriod, Measurements, NEVER, Selection, Summary};

const P99: Quantile = Quantile(990_000);
/// A gap stands out if this many answers normally arrive in it.
const MISSED_ANSWERS: f64 = 8.0;
/// No request counts as slow below this.
const NEVER_SLOW: SimDuration = SimDuration::from_millis(50);
/// What counts as slow if no request was answered before the first fault.
const SLOW_WITHOUT_BASELINE: SimDuration = SimDuration::from_secs(1);

/// A period in which requests were waiting and none was answered, for unusually long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Outage {
    /// When the first request began to wait, but not before the fault.
    pub from: SimTime,
    /// The time until the next answer, or until the cursor.
    pub length: SimDuration,
    /// Whether that answer has come.
    pub is_over: bool,
}

/// A [`Gap`] that several groups share. [`NEVER`] stands for what has not happened.
#[derive(Clone, Copy)]
struct SharedGap {
    from: SimTime,
    asked: SimTime,
    to: SimTime,
}

/// The latency above which a request is slow: twice the normal p99.
pub(super) fn slow(normal: &Summary) -> SimDuration {
    normal.percentile(P99).map_or(SLOW_WITHOUT_BASELINE, |p99| (p99 + p99).max(NEVER_SLOW))
}

/// The shortest wait that is an outage. Where answers are frequent, a gap stands out before any request is slow.
fn shortest_outage(normal: &Summary) -> SimDuration {
    let gap = normal
        .goodput()
        .filter(|rate| *rate > 0.0)
        .map(|rate| SimDuration((MISSED_ANSWERS * 1e9 / rate) as u64));
    let stands_out = gap.zip(normal.percentile(P99)).map(|(gap, p99)| gap.max(p99).max(NEVER_SLOW));
    stands_out.into_iter().fold(slow(normal), SimDuration::min)
}

impl Measurements {
    /// The longest outage that began with a fault or before the next one; without a fault, the longest of all.
    pub fn outage(&self, selection: &Selection, fault: Option<usize>) -> Option<Outage> {
        let outages =
            self.outages(&self.normal(selection), selection, fault.and_then(|it| self.faults.get(it)));
        outages.into_iter().max_by_key(|outage| outage.length)
    }

    /// The outages of a fault, or of the whole run after its warm-up, in order.
    pub(super) fn outages(
        &self,
        normal: &Summary,
        selection: &Selection,
        fault: Option<&FaultPeriod>,
    ) -> Vec<Outage> {
        let (start, next) = match fault {
            Some(fault) => (fault.from, self.next_fault(fault.to.unwrap_or(fault.from + SimDuration(1)))),
            None => (self.end_of_warm_up(), NEVER),
        };
        let shortest = shortest_outage(normal);
        let outage = |gap: SharedGap| {
            let from = gap.asked.max(start);
            let length = gap.to.min(self.end()).since(from);
            (from < next && length > shortest).then_some(Outage { from, length, is_over: gap.to != NEVER })
        };
        self.shared_gaps(selection).into_iter().filter_map(outage).collect()
    }

    /// The periods in which no selected group got an answer, in order.
    fn shared_gaps(&self, selection: &Selection) -> Vec<SharedGap> {
        let of_groups = self.telemetry.open_gaps().filter(|(group, _)| selection.has(*group));
        let of_groups = of_groups.map(|(group, open)| self.gaps(group, open));
        of_groups.reduce(|one, other| overlaps(&one, &other)).unwrap_or_default()
    }

    fn gaps(&self, group: Group, open: Gap) -> Vec<SharedGap> {
        let counts = self.telemetry.intervals().flat_map(|interval| &interval.groups);
        let closed = counts.filter(|(own, _)| *own == group).flat_map(|(_, counts)| &counts.gaps);
        let mut gaps = Vec::from_iter(closed.chain([&open]).map(|gap| SharedGap {
            from: gap.from,
            asked: gap.asked.unwrap_or(NEVER),
            to: gap.to.unwrap_or(NEVER),
        }));
        gaps.sort_by_key(|gap| gap.from);
        gaps
    }
}

fn overlaps(mut ones: &[SharedGap], mut others: &[SharedGap]) -> Vec<SharedGap> {
    let mut shared = Vec::new();
    while let (Some(one), Some(other)) = (ones.first(), others.first()) {
        let (from, to) = (one.from.max(other.from), one.to.min(other.to));
        if from < to {
            shared.push(SharedGap { from, asked: one.asked.min(other.asked).max(from), to });
        }
        if one.to <= other.to {
            ones = &ones[1..];
        } else {
            others = &others[1..];
        }
    }
    shared
}
