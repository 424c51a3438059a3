//! Who looks at the run when: while it plays, parts with much text are drawn anew only so often, and in turn.
//! The drawer costs more than the stage, so it gets a frame of its own. If the next look comes before that frame,
//! it is drawn together with whoever looks then.

use std::cell::Cell;
use std::rc::Rc;

/// Which revision of the run each part shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PartRevisions {
    /// The transport with its timeline.
    pub transport: u64,
    /// The drawer, or the sheet.
    pub drawer: u64,
    /// The side panel.
    pub side: u64,
    /// The state in words.
    pub words: u64,
}

/// Gives the parts their turns.
pub struct RenderThrottle {
    /// In the order of [`PartRevisions`].
    parts: [Part; 4],
    due: Rc<Cell<f64>>,
    stage: u64,
    /// What the drawer is drawn from: a little behind its turn.
    drawer: u64,
    drawer_due: Rc<Cell<f64>>,
}

/// So many milliseconds after its turn the drawer is drawn: between two changes of the stage.
const DRAWER_DELAY_MS: f64 = 40.0;

struct Part {
    shows: u64,
    /// Between two looks at a playing run, in milliseconds.
    calm: f64,
    /// When the next look may be.
    next: f64,
}

impl Part {
    const fn every(calm: f64) -> Self {
        Self { shows: 0, calm, next: 0.0 }
    }

    fn look(&mut self, revision: u64, now: f64) {
        self.shows = revision;
        self.next = now + self.calm;
    }
}

impl Default for RenderThrottle {
    /// Everybody still has to look for the first time.
    fn default() -> Self {
        let panel = || Part::every(200.0);
        // Words are there for those who ask for them, and nobody reads them as fast as they change.
        let words = Part::every(1_000.0);
        let never = || Rc::new(Cell::new(f64::INFINITY));
        Self {
            parts: [panel(), panel(), panel(), words],
            due: never(),
            stage: 0,
            drawer: 0,
            drawer_due: never(),
        }
    }
}

impl RenderThrottle {
    /// What each part shows.
    pub fn turns(&self) -> PartRevisions {
        let [transport, _, side, words] = self.parts.each_ref().map(|part| part.shows);
        PartRevisions { transport, drawer: self.drawer, side, words }
    }

    /// What the stage shows.
    pub fn stage(&self) -> u64 {
        self.stage
    }

    /// When the drawer wants a frame of its own: never, if it shows what it saw at its turn.
    pub fn drawer_due(&self) -> Rc<Cell<f64>> {
        Rc::clone(&self.drawer_due)
    }

    /// The drawer shows what it saw at its turn.
    pub fn show_drawer(&mut self) {
        self.drawer = self.seen_by_drawer();
        self.drawer_due.set(f64::INFINITY);
    }

    fn seen_by_drawer(&self) -> u64 {
        let [_, drawer, ..] = &self.parts;
        drawer.shows
    }

    /// When the next turn is, though nothing may have happened since: never, if every part shows the last revision.
    pub fn due(&self) -> Rc<Cell<f64>> {
        Rc::clone(&self.due)
    }

    /// The run is at this revision. At rest everybody looks; while it plays the one who has waited longest.
    pub fn look(&mut self, revision: u64, playing: bool, now: f64) {
        let mut late: Vec<_> = self.parts.iter_mut().filter(|part| part.shows != revision).collect();
        if !playing {
            late.drain(..).for_each(|part| part.look(revision, now));
        }
        let first = late.iter_mut().min_by(|left, right| left.next.total_cmp(&right.next));
        if let Some(part) = first.filter(|part| part.next <= now) {
            part.look(revision, now);
        }
        let waiting = late.iter().filter(|part| part.shows != revision);
        self.due.set(waiting.map(|part| part.next).fold(f64::INFINITY, f64::min));
        self.stage = revision;
        // A machine may be too slow to have a frame in between.
        if !playing || self.drawer_due.get().is_finite() {
            self.show_drawer();
        } else if self.drawer != self.seen_by_drawer() {
            self.drawer_due.set(now + DRAWER_DELAY_MS);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(throttle: &RenderThrottle) -> [u64; 4] {
        let PartRevisions { transport, drawer, side, words } = throttle.turns();
        [transport, drawer, side, words]
    }

    #[test]
    fn at_rest_everybody_looks_at_once() {
        let mut throttle = RenderThrottle::default();
        throttle.look(3, false, 1_000.0);
        assert_eq!(shown(&throttle), [3; 4]);
        assert_eq!(throttle.due().get(), f64::INFINITY);
    }

    #[test]
    fn while_it_plays_one_part_a_frame_looks_until_nobody_is_behind() {
        let mut throttle = RenderThrottle::default();
        let seen: Vec<usize> = (0..5)
            .map(|frame| {
                throttle.look(7, true, 1_000.0 + 16.0 * f64::from(frame));
                throttle.show_drawer();
                shown(&throttle).iter().filter(|part| **part == 7).count()
            })
            .collect();
        assert_eq!(seen, [1, 2, 3, 4, 4]);
        assert_eq!(throttle.due().get(), f64::INFINITY);
    }

    #[test]
    fn the_drawer_follows_in_a_frame_of_its_own_or_else_with_the_next_look() {
        for has_a_frame in [true, false] {
            let mut throttle = RenderThrottle::default();
            throttle.look(1, true, 1_000.0);
            throttle.look(2, true, 1_100.0);
            assert_eq!((throttle.stage(), throttle.turns().drawer), (2, 0));
            assert_eq!(throttle.drawer_due().get(), 1_140.0);
            if has_a_frame {
                throttle.show_drawer();
            } else {
                throttle.look(3, true, 1_200.0);
            }
            assert_eq!((throttle.turns().drawer, throttle.drawer_due().get()), (2, f64::INFINITY));
        }
    }

    #[test]
    fn a_part_that_has_just_looked_waits_and_is_not_forgotten() {
        let mut throttle = RenderThrottle::default();
        for frame in 0..4 {
            throttle.look(1, true, 1_000.0 + f64::from(frame));
        }
        throttle.look(2, true, 1_010.0);
        assert_eq!(shown(&throttle), [1; 4], "too soon");
        assert_eq!(throttle.due().get(), 1_200.0);
        throttle.look(2, true, 1_205.0);
        assert_eq!(shown(&throttle), [2, 1, 1, 1]);
    }
}
