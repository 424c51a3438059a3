//! Leases (dissertation §6.4.1): while a majority cannot elect another leader, reads need no confirmation.

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use std::collections::VecDeque;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::time::SimDuration;

use super::server::Context;
use super::types::Round;

/// The start times of recent broadcasts, and of the last one that a majority acknowledged, from which the
/// lease runs. All times are on the leader's clock.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Lease {
    /// Broadcasts not yet acknowledged by a majority, oldest first.
    begun: VecDeque<(Round, LocalTime)>,
    /// Start time of the latest broadcast that a majority acknowledged.
    confirmed: Option<LocalTime>,
}

/// The length of a lease: the minimum over all servers, since any of them may start an election or cast the
/// deciding vote.
pub(super) fn shortest_lease(ctx: &Context<'_>) -> SimDuration {
    ctx.server_configs().map(super::config::Config::lease).min().unwrap_or_default()
}

impl Lease {
    /// Records the start of a broadcast, and discards broadcasts that are too old to yield a lease.
    pub(super) fn begin(&mut self, round: Round, now: LocalTime, length: SimDuration) {
        while self.begun.front().is_some_and(|(_, at)| now.since(*at) >= length) {
            self.begun.pop_front();
        }
        self.begun.push_back((round, now));
    }

    /// Records that a majority has acknowledged this broadcast: each of its members heard from the leader
    /// after the broadcast started.
    pub(super) fn confirm(&mut self, round: Round) {
        while let Some(&(begun, at)) = self.begun.front()
            && begun <= round
        {
            self.confirmed = Some(at);
            self.begun.pop_front();
        }
    }

    /// Whether no other leader can have been elected by now.
    pub(super) fn holds(&self, now: LocalTime, length: SimDuration) -> bool {
        self.confirmed.is_some_and(|at| now.since(at) < length)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LENGTH: SimDuration = SimDuration(100);

    #[test]
    fn a_lease_counts_from_the_beginning_of_the_round_that_was_answered() {
        let mut lease = Lease::default();
        lease.begin(Round(1), LocalTime(0), LENGTH);
        lease.begin(Round(2), LocalTime(50), LENGTH);
        assert!(!lease.holds(LocalTime(50), LENGTH));
        lease.confirm(Round(1));
        assert!(lease.holds(LocalTime(99), LENGTH));
        assert!(!lease.holds(LocalTime(100), LENGTH));
        lease.confirm(Round(2));
        assert!(lease.holds(LocalTime(149), LENGTH));
    }

    #[test]
    fn an_answer_that_comes_too_late_gives_no_lease() {
        let mut lease = Lease::default();
        lease.begin(Round(1), LocalTime(0), LENGTH);
        lease.begin(Round(2), LocalTime(200), LENGTH);
        lease.confirm(Round(1));
        assert!(!lease.holds(LocalTime(200), LENGTH));
    }
}
