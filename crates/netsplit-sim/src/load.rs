//! Current and past load statistics for a server with limited capacity. They are only displayed and are not
//! part of any digest.

use crate::describe::graph::Usage;
use crate::time::{SimDuration, SimTime};

/// The load of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// The number of workers.
    pub workers: u32,
    /// The number of busy workers.
    pub busy: u32,
    /// The number of messages waiting for a worker.
    pub waiting: u32,
    /// The number of messages whose processing has started.
    pub begun: u64,
    /// How many of these had to wait.
    pub delayed: u64,
    /// Their total waiting time.
    pub waited: SimDuration,
    /// The number of messages dropped because the queue was full.
    pub dropped: u64,
    /// The run so far, in periods of equal length. The last one is still in progress.
    pub periods: Vec<Period>,
    /// The length of a period. It doubles whenever there would be too many periods.
    pub period: SimDuration,
    counted_until: SimTime,
}

/// One server's statistics for one period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Period {
    /// The average busy time per worker.
    pub busy: SimDuration,
    /// The peak queue length.
    pub longest_queue: u32,
}

const MOST_PERIODS: u64 = 64;
const SHORTEST_PERIOD: SimDuration = SimDuration::from_millis(25);

impl Load {
    /// The load of a server whose protocol has workers of its own, as one period.
    pub fn of_usage(usage: &Usage) -> Option<Self> {
        // A period of a million nanoseconds is busy for as many of them as the utilisation has parts.
        let (period, busy) = (SimDuration::from_millis(1), SimDuration(usage.utilization_ppm?.into()));
        Some(Self {
            begun: usage.received - usage.dropped,
            delayed: usage.delayed,
            waited: SimDuration(usage.waited),
            dropped: usage.dropped,
            periods: vec![Period { busy, longest_queue: 0 }],
            period,
            counted_until: SimTime::ZERO + period,
            ..Self::default()
        })
    }

    /// The fraction of the time so far that the workers were busy, in parts per million.
    pub fn utilisation_ppm(&self) -> u32 {
        self.utilisation_since(0)
    }

    /// The utilisation over the last eight periods, in parts per million.
    pub fn recent_utilisation_ppm(&self) -> u32 {
        self.utilisation_since(self.periods.len().saturating_sub(8))
    }

    fn utilisation_since(&self, first: usize) -> u32 {
        let busy: u64 = self.periods.iter().skip(first).map(|period| period.busy.0).sum();
        let time = self.counted_until.since(SimTime(first as u64 * self.period.0));
        (u128::from(busy) * 1_000_000 / u128::from(time.0.max(1))) as u32
    }

    /// Advances the statistics to `now`, assuming that the load has not changed.
    pub(crate) fn advance(&mut self, now: SimTime) {
        self.period = self.period.max(SHORTEST_PERIOD);
        while now.0 / self.period.0 >= MOST_PERIODS {
            self.halve();
        }
        while self.counted_until < now {
            let index = self.counted_until.0 / self.period.0;
            let end = now.min(SimTime((index + 1) * self.period.0));
            self.periods.resize(index as usize + 1, Period::default());
            let period = &mut self.periods[index as usize];
            let worked = end.since(self.counted_until).0 * u64::from(self.busy.min(self.workers));
            period.busy.0 += worked / u64::from(self.workers.max(1));
            period.longest_queue = period.longest_queue.max(self.waiting);
            self.counted_until = end;
        }
    }

    fn halve(&mut self) {
        let joined = |pair: &[Period]| Period {
            busy: SimDuration(pair.iter().map(|period| period.busy.0).sum()),
            longest_queue: pair.iter().map(|period| period.longest_queue).max().unwrap_or(0),
        };
        self.periods = self.periods.chunks(2).map(joined).collect();
        self.period.0 *= 2;
    }
}
