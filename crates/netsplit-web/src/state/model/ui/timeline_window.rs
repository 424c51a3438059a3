//! The time range that the timeline shows.

use netsplit_sim::time::SimTime;
use netsplit_view::timeline::Window;

use crate::state::session::Session;

/// The visible range: the zoomed window if set, otherwise the relevant part of the run so far plus a margin.
pub(crate) fn timeline_window(session: &Session, zoom: Option<Window>) -> Window {
    let run = session.run();
    match zoom {
        Some(window) => window.following(run.now(), run.until()),
        None => Window { from: SimTime::ZERO, to: horizon(session.furthest(), run.until()) },
    }
}

/// A round time well after the furthest moment: 1, 1.5, 2, 3, 5, 7, 10, … seconds.
fn horizon(furthest: SimTime, until: SimTime) -> SimTime {
    const STEPS: [u64; 6] = [10, 15, 20, 30, 50, 70];
    let wanted = furthest.0 / 10 * 12;
    let mut unit = 100_000_000_u64;
    loop {
        let found = STEPS.iter().map(|step| step * unit).find(|end| *end >= wanted);
        if let Some(end) = found {
            return SimTime(end.min(until.0).max(1));
        }
        unit = unit.saturating_mul(10);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_timeline_keeps_room_ahead_and_ends_with_the_run() {
        let ends = |millis: u64| horizon(SimTime::from_millis(millis), SimTime::from_millis(60_000));
        assert_eq!(ends(0), SimTime::from_millis(1_000));
        assert_eq!(ends(1_000), SimTime::from_millis(1_500));
        assert_eq!(ends(8_000), SimTime::from_millis(10_000));
        assert_eq!(ends(59_000), SimTime::from_millis(60_000));
    }
}
