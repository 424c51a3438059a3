//! Counts of the requests that ended in a stream's last second. They do not expire while the stream is silent.

use crate::time::SimTime;

const TENTH: u64 = 100_000_000;
/// With fewer requests a share means little, and each failure counts by itself.
const BUSY: u64 = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LastSecond {
    /// The numbers of failed and of all ended requests: a ring, by tenth of a second.
    tenths: [(u32, u32); 10],
    latest: u64,
    /// The end of the last long outage. Its requests go on timing out after it, which says nothing about now.
    since: SimTime,
}

impl LastSecond {
    pub(super) fn after_outage(since: SimTime) -> Self {
        Self { since, ..Self::default() }
    }

    pub(super) fn add(&mut self, arrived: SimTime, now: SimTime, has_failed: bool) {
        if arrived < self.since {
            return;
        }
        let (tenth, slots) = (now.0 / TENTH, self.tenths.len());
        for passed in (self.latest + 1..=tenth).take(slots) {
            self.tenths[passed as usize % slots] = (0, 0);
        }
        self.latest = tenth;
        let (failed, ended) = &mut self.tenths[tenth as usize % slots];
        *failed += u32::from(has_failed);
        *ended += 1;
    }

    /// The numbers of failed and of all ended requests, if the stream is busy.
    pub(super) fn if_busy(&self) -> Option<(u64, u64)> {
        let failed = self.tenths.iter().map(|(failed, _)| u64::from(*failed)).sum();
        let ended = self.tenths.iter().map(|(_, ended)| u64::from(*ended)).sum();
        (ended >= BUSY).then_some((failed, ended))
    }
}
