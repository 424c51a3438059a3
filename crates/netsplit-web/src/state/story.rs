//! A scenario with moments: which one applies at a time, and how fast playback gets to the next.

use netsplit_scenarios::document::{Scenario, Speed};
use netsplit_sim::extension::StoryMoment;
use netsplit_sim::time::{SimDuration, SimTime};

use super::session::end_of_micro;

/// After a moment, the run plays at its own speed for this long, while the sentence is read.
const CALM_MS: f64 = 3_000.0;
/// The rest of the way to the next moment takes at most this long.
const HURRY_MS: f64 = 1_500.0;
/// The longest wait between two moments.
pub(crate) const WAIT_MS: f64 = CALM_MS + HURRY_MS;

/// The moments of a scenario that has some.
pub(crate) struct Story {
    moments: Vec<StoryMoment>,
    opens: SimTime,
    speed: Speed,
}

/// The virtual time that plays in so many milliseconds. A speed's parts per million are nanoseconds per millisecond.
pub(crate) fn played_in(millis: f64, speed: Speed) -> SimDuration {
    SimDuration((millis * f64::from(speed.0)) as u64)
}

impl Story {
    pub(crate) fn of(scenario: &Scenario) -> Option<Self> {
        let moments = scenario.extension.story().to_vec();
        (!moments.is_empty()).then_some(Self { moments, opens: scenario.opens, speed: scenario.speed })
    }

    /// The longest time for which it plays, in milliseconds.
    pub(crate) fn length_ms(&self) -> f64 {
        (self.moments.len() + 1) as f64 * WAIT_MS
    }

    fn times(&self) -> impl Iterator<Item = SimTime> {
        self.moments.iter().map(|moment| moment.at)
    }

    /// The first moment after this time.
    pub(crate) fn next(&self, now: SimTime) -> Option<SimTime> {
        self.times().find(|at| *at > now)
    }

    /// The last moment before this time, or else the opening.
    pub(crate) fn previous(&self, now: SimTime) -> SimTime {
        self.times().filter(|at| end_of_micro(*at) < now).last().unwrap_or(self.opens)
    }

    /// Whether a presenter's remote stops at this time.
    pub(crate) fn is_stop(&self, now: SimTime) -> bool {
        self.times().chain([self.opens]).any(|at| end_of_micro(at) == end_of_micro(now))
    }

    /// When the last sentence has been read.
    fn end(&self) -> SimTime {
        self.times().last().unwrap_or(self.opens) + played_in(WAIT_MS, self.speed)
    }

    /// The sentence of the latest moment. The first comes early if there is no time to read another before it.
    pub(crate) fn sentence(&self, now: SimTime) -> Option<&str> {
        let soon = now + played_in(CALM_MS, self.speed);
        let latest = self.moments.iter().rfind(|moment| moment.at <= now);
        let moment = latest.or(self.moments.first().filter(|first| first.at <= soon))?;
        (now < self.end()).then_some(&moment.says)
    }

    /// How far virtual time advances in `elapsed` milliseconds; `None` once the story is over.
    pub(crate) fn advance(&self, now: SimTime, elapsed: f64) -> Option<SimDuration> {
        let to = self.next(now).or(Some(self.end()).filter(|end| *end > now))?;
        let from = [self.opens].into_iter().chain(self.times()).filter(|at| *at <= now).last();
        let calm_until = from.unwrap_or_default() + played_in(CALM_MS, self.speed);
        let own = played_in(elapsed, self.speed);
        if now < calm_until {
            return Some(own);
        }
        let hurried = SimDuration((to.since(calm_until).0 as f64 * elapsed / HURRY_MS) as u64);
        Some(hurried.min(to.since(now)).max(own))
    }
}
