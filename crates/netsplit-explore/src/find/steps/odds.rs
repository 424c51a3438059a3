//! The styles of random walks.

use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes};
use netsplit_sim::random::Draw;

use crate::find::random::Choose;

/// What decides the styles that suit a protocol.
#[derive(Clone, Copy)]
pub(in crate::find) struct Traits {
    pub(in crate::find) has_leaders: bool,
    /// Whether it is an exercise whose history must be consistent.
    pub(in crate::find) has_graded_reads: bool,
}

/// The probabilities of one walk, in percent. Each walk has its own, and many are zero (swarm testing).
pub(super) struct Odds {
    /// The number of exchanges.
    pub(super) exchanges: u64,
    /// That an exchange ends early.
    pub(super) interruption: u64,
    /// After how many hops it does: each of these is equally likely.
    pub(super) hops: [u64; 4],
    /// That it ends when a message to several servers has reached one more of them.
    pub(super) abandon: u64,
    /// That it starts with an old message.
    pub(super) old_message: u64,
    /// That it starts with a request rather than a timer, and that this is a read.
    pub(super) request: u64,
    pub(super) read: u64,
    /// That it is at the same server as the last one.
    pub(super) same_server: u64,
    /// That its group has all servers rather than a bare majority.
    pub(super) everybody: u64,
    /// That its group changes when a reply returns to its first server.
    pub(super) regroup: u64,
    /// That another one starts before its next step.
    pub(super) overlap: u64,
    /// That an old message reaches a server that has taken part in it, before its next step.
    pub(super) straggler: u64,
    /// That its group shares as few servers as possible with the last one.
    pub(super) rotate: u64,
    /// That a restart follows it.
    pub(super) restart: u64,
    /// That a delivered message can arrive again.
    pub(super) duplicate: u64,
}

impl Odds {
    pub(super) fn new(draw: &mut Draw, faults: &FaultTypes, traits: Traits) -> Self {
        let Traits { has_leaders, has_graded_reads } = traits;
        let mut odds = match draw.below(if has_leaders { 4 } else { 8 }) {
            3..=5 if has_graded_reads => Self::half_done(draw),
            0 => Self::turns(draw),
            1 if has_leaders => Self::turns(draw),
            2 | 4 | 6 => Self::rounds(draw),
            _ => Self::race(draw),
        };
        odds.restart *= u64::from(faults.contains(&FaultType::Crash) && faults.contains(&FaultType::Restart));
        odds.duplicate *= u64::from(faults.contains(&FaultType::Duplication));
        odds
    }

    /// Each server stays in charge for a while, and leaves work unfinished.
    fn turns(draw: &mut Draw) -> Self {
        Self {
            exchanges: draw.pick([8, 12, 24, 40]),
            interruption: draw.pick([30, 50, 70]),
            hops: draw.pick([[0, 0, 1, 2], [0, 1, 2, 3]]),
            old_message: draw.pick([0, 0, 15, 40, 70]),
            request: draw.pick([50, 80]),
            read: draw.pick([0, 0, 40]),
            same_server: draw.pick([20, 50, 70]),
            everybody: draw.pick([0, 0, 30]),
            regroup: 0,
            abandon: 0,
            overlap: 0,
            straggler: draw.pick([0, 0, 0, 30]),
            rotate: 0,
            restart: draw.pick([0, 0, 10, 30]),
            duplicate: draw.pick([0, 0, 0, 25]),
        }
    }

    /// One server after the other makes a round trip or two, each with another majority.
    fn rounds(draw: &mut Draw) -> Self {
        Self {
            exchanges: draw.pick([6, 8, 12]),
            interruption: 60,
            hops: [2, 2, 2, 4],
            old_message: draw.pick([0, 30]),
            same_server: draw.pick([0, 0, 30]),
            everybody: 0,
            regroup: 70,
            straggler: draw.pick([0, 10, 25]),
            rotate: draw.pick([50, 100]),
            ..Self::turns(draw)
        }
    }

    /// Some writes reach only a minority, and reads then ask one majority after the other.
    fn half_done(draw: &mut Draw) -> Self {
        Self { interruption: 0, old_message: 0, abandon: 15, request: 100, read: 70, ..Self::rounds(draw) }
    }

    /// A few exchanges run at the same time.
    fn race(draw: &mut Draw) -> Self {
        Self {
            exchanges: draw.pick([2, 3, 4, 6]),
            interruption: 0,
            old_message: 0,
            request: 90,
            same_server: draw.pick([0, 0, 30]),
            regroup: draw.pick([0, 70]),
            overlap: draw.pick([15, 15, 40]),
            rotate: draw.pick([0, 90]),
            restart: draw.pick([0, 50]),
            ..Self::turns(draw)
        }
    }
}
