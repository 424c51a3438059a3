//! The outages of some requests in some period. `netsplit_sim::availability` defines them.

use netsplit_sim::availability::{self, StreamReport};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use super::{FaultPeriod, Measurements, NEVER, Selection};

/// A period in which one client's reads, or its writes, were not served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    /// When the first request began to wait.
    pub from: SimTime,
    /// The time until the next answer. If there is none: until the cursor, or until the client stopped asking.
    pub length: SimDuration,
    /// Whether that answer has come.
    pub is_over: bool,
    /// A long part of `length` in which the client sent nothing, or zero.
    #[serde(default)]
    pub unobserved: SimDuration,
    /// The client, and whether the requests were reads.
    #[serde(default)]
    pub stream: Option<(NodeId, bool)>,
}

impl Measurements {
    /// The longest outage between the start of a fault and the next fault after it; without a fault, the longest of
    /// all.
    pub fn outage(&self, selection: &Selection, fault: Option<usize>) -> Option<Outage> {
        let outages = self.outages(selection, fault.and_then(|it| self.faults.get(it)));
        outages.max_by_key(|(_, outage)| outage.length()).map(|(stream, outage)| Outage {
            from: outage.from,
            length: outage.length(),
            is_over: outage.is_over,
            unobserved: outage.unobserved,
            stream: Some((stream.group.client, stream.group.is_read)),
        })
    }

    /// The end of the last interval in which a request arrived that failed. Failures among answers are no outage.
    pub(super) fn failures_until(&self, selection: &Selection) -> Option<SimTime> {
        let last = self.telemetry.intervals().rfind(|interval| selection.summary(interval).failed() > 0)?;
        Some(self.telemetry.end_of(last.start))
    }

    /// The outages of a fault, or of the whole run, each with its stream.
    pub(super) fn outages(
        &self,
        selection: &Selection,
        fault: Option<&FaultPeriod>,
    ) -> impl Iterator<Item = (&StreamReport, &availability::Outage)> {
        let period = fault.map_or(SimTime::ZERO..NEVER, |fault| {
            fault.from..self.next_fault(fault.to.unwrap_or(fault.from + SimDuration(1)))
        });
        self.streams(selection)
            .flat_map(move |stream| stream.outages_in(period.clone()).map(move |it| (stream, it)))
    }

    pub(super) fn streams(&self, selection: &Selection) -> impl Iterator<Item = &StreamReport> {
        self.availability.streams.iter().filter(|stream| selection.has(stream.group))
    }
}
