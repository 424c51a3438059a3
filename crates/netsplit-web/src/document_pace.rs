//! How often the document changes while the run plays: as often as this machine can without dropping frames.

use crate::stage_contract::Redraw;

/// Between two changes, in milliseconds: seven frames at 60 a second, less what they vary by.
const SHORTEST_MS: f64 = 110.0;
/// Above this the page would seem to hang.
const LONGEST_MS: f64 = 240.0;
/// A frame that comes so much later than usual was dropped before.
const LATE: f64 = 1.5;

/// Says of each frame what it draws.
#[derive(Clone, Debug)]
pub struct DocumentPace {
    pause: f64,
    changed_at: f64,
    /// Between two frames when only canvases are drawn.
    usual: f64,
    has_changed: bool,
}

impl Default for DocumentPace {
    /// The first frame draws everything.
    fn default() -> Self {
        Self { pause: SHORTEST_MS, changed_at: f64::NEG_INFINITY, usual: 1_000.0 / 60.0, has_changed: false }
    }
}

impl DocumentPace {
    /// What the frame draws that comes `now`, so many milliseconds after the one before it.
    pub fn next(&mut self, now: f64, elapsed: f64) -> Redraw {
        if elapsed == 0.0 {
            // Nothing came before the first frame.
        } else if !self.has_changed {
            self.usual = elapsed;
        } else if elapsed > self.usual * LATE {
            self.pause = (self.pause * 1.05).min(LONGEST_MS);
        } else {
            self.pause = (self.pause * 0.98).max(SHORTEST_MS);
        }
        self.has_changed = now - self.changed_at >= self.pause;
        if !self.has_changed {
            return Redraw::Canvas;
        }
        self.changed_at = now;
        Redraw::Everything
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// How many of the frames of ten seconds change the document, if each such frame makes the next one late by `cost`.
    fn changes(frame: f64, cost: f64) -> usize {
        let mut pace = DocumentPace::default();
        let (mut now, mut elapsed, mut changes) = (0.0, 0.0, 0);
        while now < 9_990.0 {
            let redraw = pace.next(now, elapsed);
            changes += usize::from(redraw == Redraw::Everything);
            elapsed = if redraw == Redraw::Everything { frame + cost } else { frame };
            now += elapsed;
        }
        changes
    }

    #[test]
    fn a_machine_that_follows_changes_the_document_with_every_seventh_frame() {
        assert_eq!(changes(1_000.0 / 60.0, 0.0), 86);
    }

    #[test]
    fn one_that_drops_a_frame_each_time_changes_it_less_often() {
        let changes = changes(1_000.0 / 60.0, 1_000.0 / 60.0);
        assert!((40..60).contains(&changes), "{changes}");
    }

    #[test]
    fn a_slow_screen_is_no_slow_machine() {
        assert_eq!(changes(1_000.0 / 30.0, 0.0), 75);
    }
}
