//! What an exhaustive search covers.

use netsplit_scenarios::registry::tolerance::FaultType;
use netsplit_words::say;

use crate::find::search::Search;

/// The most that may happen in one schedule. Messages are reordered and lost without limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct Bounds {
    /// Requests of clients, each to any server.
    pub requests: u8,
    /// Crashes, each followed by a restart.
    pub restarts: u8,
    /// Firings of timers.
    pub timers: u8,
    /// Messages that arrive once more.
    pub duplicates: u8,
}

impl Bounds {
    /// The highest value of each bound.
    pub const MOST: u8 = 20;

    /// The highest bounds that the clients and the faults of a search allow.
    pub fn allowed(search: &Search) -> Self {
        let most = |faults: &[FaultType]| {
            if faults.iter().all(|it| search.faults.contains(it)) { Self::MOST } else { 0 }
        };
        Self {
            requests: if search.operations.is_empty() { 0 } else { Self::MOST },
            restarts: most(&[FaultType::Crash, FaultType::Restart]),
            timers: most(&[FaultType::Timer]),
            duplicates: most(&[FaultType::Duplication]),
        }
    }

    /// Lowers each bound to that of `other`.
    pub fn within(self, other: Self) -> Self {
        Self {
            requests: self.requests.min(other.requests),
            restarts: self.restarts.min(other.restarts),
            timers: self.timers.min(other.timers),
            duplicates: self.duplicates.min(other.duplicates),
        }
    }

    /// `3 servers and at most 2 requests, 1 restart, 0 timer firings and 0 duplicates`
    pub(super) fn words(self, servers: u16) -> String {
        let Self { requests, restarts, timers, duplicates } = self;
        say!(
            "{servers, plural, one {# server} other {# servers}} and at most {requests, plural, one {# request} other {# requests}}, \
             {restarts, plural, one {# restart} other {# restarts}}, {timers, plural, one {# timer firing} other {# timer firings}} \
             and {duplicates, plural, one {# duplicate} other {# duplicates}}",
            servers,
            requests,
            restarts,
            timers,
            duplicates
        )
    }

    pub(super) fn packed(self) -> u32 {
        u32::from_le_bytes([self.requests, self.restarts, self.timers, self.duplicates])
    }

    pub(super) fn unpacked(word: u32) -> Self {
        let [requests, restarts, timers, duplicates] = word.to_le_bytes();
        Self { requests, restarts, timers, duplicates }
    }
}
