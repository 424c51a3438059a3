//! What a run keeps of the sequence that it was played from.

use serde::{Deserialize, Serialize};

use super::StoryMoment;
use crate::bounded::{list, text};
use crate::describe::notation::Names;
use crate::history::Operation;
use crate::id::{OrderName, TimerName};
use crate::limits;
use crate::time::{SimDuration, SimTime};

/// The most characters of a sequence.
pub const MOST_CHARACTERS: usize = 50_000;
/// The most lines that it plays.
pub const MOST_LINES: usize = 500;
/// A protocol sets a timer of this length to continue its work in the next event, so such a timer is never held.
const INSTANT: SimDuration = SimDuration(1);

/// A sequence's part of a scenario. `held_timers`, `waits` and `calls` affect the run, and a script sees the `names`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sequence {
    /// The lines as their author wrote them.
    #[serde(deserialize_with = "text::<MOST_CHARACTERS, _>")]
    pub text: String,
    /// The author's names.
    pub names: Names,
    /// The timers that stand still, except during `waits`.
    #[serde(deserialize_with = "list::<256, _, _>")]
    pub held_timers: Vec<TimerName>,
    /// The start and the end of each period in which all timers run, in order.
    #[serde(deserialize_with = "list::<MOST_LINES, _, _>")]
    pub waits: Vec<[SimTime; 2]>,
    /// What the page says at the start and at the end of each line.
    #[serde(deserialize_with = "list::<{ 2 * MOST_LINES }, _, _>")]
    pub moments: Vec<StoryMoment>,
    /// If the text begins with typed logs, when the run has reached them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub logs_reached: Option<SimTime>,
    /// The entries that any server has counted as committed. The servers themselves forget that when they crash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commits: Option<Vec<CommittedEntry>>,
    /// The actions of a script that orders stand for, by number: each one's name and arguments, as in `offers 4 Ben`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub calls: Option<Vec<String>>,
}

/// An entry of a log, with the time at which a server first counted it as committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommittedEntry {
    /// That time.
    pub at: SimTime,
    /// Its index.
    pub index: u64,
    /// Its term or ballot at that server.
    pub epoch: u64,
    /// What it does, unless it is a no-op or a change of members.
    pub operation: Option<Operation>,
}

impl Sequence {
    /// Whether a request that began then has only served to reach the typed logs, which are there by now. The author has
    /// not asked for it, so its outcome is not reported.
    pub fn has_led_to_logs(&self, invoked: SimTime, now: SimTime) -> bool {
        self.logs_reached.is_some_and(|reached| invoked <= reached && reached <= now)
    }

    /// The action that an order stands for, if it is no operator's.
    pub fn call(&self, order: OrderName) -> Option<&str> {
        Some(self.calls.as_ref()?.get(usize::from(order.0))?)
    }

    /// When a timer expires that is set now. If the waits are too short for it, that is after the end of any run.
    #[cold]
    pub(crate) fn expiry(&self, timer: TimerName, now: SimTime, after: SimDuration) -> SimTime {
        if after <= INSTANT || !self.held_timers.contains(&timer) {
            return now + after;
        }
        let mut left = after;
        let past = self.waits.partition_point(|[_, to]| *to < now);
        for &[from, to] in &self.waits[past..] {
            let due = from.max(now) + left;
            if due <= to {
                return due;
            }
            left = left.min(due.since(to));
        }
        SimTime(limits::UNTIL) + left
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_held_timer_runs_on_with_the_time_that_it_had_left() {
        let waits = vec![[10, 20].map(SimTime), [50, 60].map(SimTime)];
        let sequence = Sequence { held_timers: vec![TimerName(0)], waits, ..Sequence::default() };
        for (timer, now, after, due) in [
            (0, 0, 4, 14),
            (0, 0, 13, 53),
            (0, 18, 5, 53),
            (0, 30, 10, 60),
            (0, 30, 11, limits::UNTIL + 1),
            (0, 30, 1, 31),
            (1, 0, 4, 4),
        ] {
            assert_eq!(sequence.expiry(TimerName(timer), SimTime(now), SimDuration(after)), SimTime(due));
        }
    }
}
