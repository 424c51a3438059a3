//! What the end of a run leaves open. A cluster that has died shortly before has not failed any request yet.

use netsplit_sim::availability::{Service, StreamReport};
use netsplit_sim::telemetry::Group;
use netsplit_sim::time::{SimDuration, SimTime};

use super::{FaultPeriod, Measurements, Period, Selection};

/// A shorter fault cannot cause an outage by itself, and may well fall between two requests.
pub const SHORTEST_FAULT: SimDuration = SimDuration::from_millis(100);

impl Measurements {
    /// The start of the latest fault that lasts. One that begins as the run ends is no part of it.
    fn lasting_fault(&self) -> Option<SimTime> {
        self.faults.iter().rfind(|fault| fault.to.is_none() && fault.from < self.now).map(|fault| fault.from)
    }

    /// The streams whose waiting requests cannot be expected to get an answer.
    pub(super) fn stalled_streams(&self) -> Vec<Group> {
        let fault = self.lasting_fault();
        let is_stalled = |stream: &&StreamReport| {
            stream.open.is_some()
                || matches!(stream.verdict, Service::Straggling(_))
                || stream.latest_served < fault
        };
        self.availability.streams.iter().filter(is_stalled).map(|stream| stream.group).collect()
    }

    /// Whether a fault lasts, and none of the selected requests that arrived since has been served.
    fn is_unserved_since_fault(&self, selection: &Selection) -> bool {
        self.lasting_fault()
            .is_some_and(|from| self.streams(selection).all(|it| it.latest_served < Some(from)))
    }

    /// Whether the period's result says nothing about its faults.
    pub(super) fn has_untested_fault(&self, selection: &Selection, period: Period) -> bool {
        let counts = |fault: &FaultPeriod| fault.to.unwrap_or(self.now).since(fault.from) >= SHORTEST_FAULT;
        let mut begun = (0..self.faults.len()).filter(|fault| counts(&self.faults[*fault])).peekable();
        let has_faults = period == Period::Whole && begun.peek().is_some();
        has_faults && begun.all(|fault| self.summary(selection, Period::During(fault)).asked() == 0)
            || self.ends_with_untested_fault(selection, period)
    }

    /// Whether a fault that lasts is part of the period, and has not even stalled or failed a request.
    pub(super) fn ends_with_untested_fault(&self, selection: &Selection, period: Period) -> bool {
        let is_included = match period {
            Period::Whole => true,
            Period::During(fault) => self.faults[fault].to.is_none(),
            _ => false,
        };
        is_included
            && self.is_unserved_since_fault(selection)
            && self.streams(selection).all(|stream| stream.open.is_none())
            && !self.in_flight.iter().any(|request| selection.has(request.group))
    }
}
