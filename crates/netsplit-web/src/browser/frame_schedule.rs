//! Decides what each frame draws during playback.
//!
//! Every frame paints the canvases. A DOM change triggers layout and paint, so the DOM changes only every
//! seventh frame, or less often if that drops frames. Each change updates the stage and the one part that has
//! waited longest. The drawer costs more than the stage, so it gets a frame of its own. No frame draws two
//! parts.

/// Minimum interval between stage updates, in milliseconds: seven frames at 60 per second, minus their jitter.
const SHORTEST_PAUSE_MS: f64 = 110.0;
/// Maximum interval between stage updates. Above this, the page would appear to hang.
const LONGEST_PAUSE_MS: f64 = 240.0;
/// The delay from the drawer's turn to its frame, which places that frame between two stage updates.
const DRAWER_DELAY_MS: f64 = 40.0;
/// A frame interval this many times longer than usual means that a frame was dropped.
const LATE: f64 = 1.5;

/// What a frame draws besides the canvases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Frame {
    /// Nothing.
    Canvas,
    /// The stage, and the part whose turn it is at the next [`FrameSchedule::look`].
    Stage,
    /// The drawer.
    Drawer,
}

/// Which revision of the run each part shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PartRevisions {
    /// The stage.
    pub stage: u64,
    /// The transport with its timeline.
    pub transport: u64,
    /// The drawer, or the sheet.
    pub drawer: u64,
    /// The side panel.
    pub side: u64,
    /// The text view of the state.
    pub words: u64,
}

/// Assigns frames to the parts of the page.
pub struct FrameSchedule {
    stage: u64,
    stage_at: f64,
    /// The current interval between stage updates.
    pause: f64,
    /// Transport, drawer, side panel and text view.
    parts: [ScheduledPanel; 4],
    /// When the drawer's frame is due, if it has had its turn and not yet its frame.
    drawer_at: Option<f64>,
    last: Frame,
    /// The frame interval when only canvases are drawn.
    usual: f64,
}

/// The index of the drawer among the parts.
const DRAWER: usize = 1;

struct ScheduledPanel {
    shows: u64,
    /// Minimum interval between two turns of this part, in milliseconds.
    interval: f64,
    /// The earliest time of the part's next turn.
    next: f64,
}

impl Default for FrameSchedule {
    /// The first frame draws the stage.
    fn default() -> Self {
        let every = |interval| ScheduledPanel { shows: 0, interval, next: 0.0 };
        Self {
            stage: 0,
            stage_at: f64::NEG_INFINITY,
            pause: SHORTEST_PAUSE_MS,
            // The text view is shown on request, and cannot be read as fast as it changes.
            parts: [every(200.0), every(200.0), every(200.0), every(1_000.0)],
            drawer_at: None,
            last: Frame::Canvas,
            usual: 1_000.0 / 60.0,
        }
    }
}

impl FrameSchedule {
    /// The revision that each part shows.
    pub fn revisions(&self) -> PartRevisions {
        let [transport, drawer, side, words] = self.parts.each_ref().map(|part| part.shows);
        PartRevisions { stage: self.stage, transport, drawer, side, words }
    }

    /// Decides what to draw in the frame at `now`, `elapsed` milliseconds after the previous one. If both are
    /// due, the drawer goes before the stage; otherwise a slow machine would never draw it.
    pub fn next(&mut self, now: f64, elapsed: f64) -> Frame {
        self.adapt(elapsed);
        self.last = if self.drawer_at.take_if(|due| *due <= now).is_some() {
            self.parts[DRAWER].shows = self.stage;
            Frame::Drawer
        } else if now - self.stage_at >= self.pause {
            self.stage_at = now;
            Frame::Stage
        } else {
            Frame::Canvas
        };
        self.last
    }

    /// Adapts the interval to the duration of the last frame.
    fn adapt(&mut self, elapsed: f64) {
        if elapsed == 0.0 {
            // The first frame has no predecessor.
        } else if self.last == Frame::Canvas {
            self.usual = elapsed;
        } else if elapsed > self.usual * LATE {
            self.pause = (self.pause * 1.05).min(LONGEST_PAUSE_MS);
        } else {
            self.pause = (self.pause * 0.98).max(SHORTEST_PAUSE_MS);
        }
    }

    /// Returns whether calling `look` with this revision would change anything.
    pub fn is_behind(&self, revision: u64, now: f64) -> bool {
        self.stage != revision || self.longest_waiting(revision, now).is_some()
    }

    /// Advances the stage to this revision. While paused, all parts advance too; during playback, one part
    /// has its turn.
    pub fn look(&mut self, revision: u64, playing: bool, now: f64) {
        self.stage = revision;
        if !playing {
            self.drawer_at = None;
            for part in self.parts.iter_mut().filter(|part| part.shows != revision) {
                (part.shows, part.next) = (revision, now + part.interval);
            }
        } else if let Some(place) = self.longest_waiting(revision, now) {
            let part = &mut self.parts[place];
            part.next = now + part.interval;
            if place == DRAWER {
                self.drawer_at.get_or_insert(now + DRAWER_DELAY_MS);
            } else {
                part.shows = revision;
            }
        }
    }

    /// The index of the part whose turn it is, if any part shows an older revision and is due.
    fn longest_waiting(&self, revision: u64, now: f64) -> Option<usize> {
        let waiting =
            self.parts.iter().enumerate().filter(|(_, part)| part.shows != revision && part.next <= now);
        waiting.min_by(|(_, left), (_, right)| left.next.total_cmp(&right.next)).map(|(place, _)| place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME: f64 = 1_000.0 / 60.0;

    fn parts(schedule: &FrameSchedule) -> [u64; 4] {
        let PartRevisions { transport, drawer, side, words, .. } = schedule.revisions();
        [transport, drawer, side, words]
    }

    /// Simulates ten seconds of a constantly changing run, with frame durations given by `cost`. Returns the
    /// kind of each frame and the parts that it draws.
    fn play(cost: impl Fn(Frame) -> f64) -> Vec<(Frame, Vec<usize>)> {
        let mut schedule = FrameSchedule::default();
        let (mut now, mut elapsed, mut frames) = (0.0, 0.0, Vec::new());
        while now < 9_990.0 {
            let before = parts(&schedule);
            let frame = schedule.next(now, elapsed);
            if frame == Frame::Stage {
                schedule.look(frames.len() as u64 + 1, true, now);
            }
            frames.push((frame, (0..4).filter(|part| parts(&schedule)[*part] != before[*part]).collect()));
            elapsed = cost(frame);
            now += elapsed;
        }
        frames
    }

    fn stages(cost: impl Fn(Frame) -> f64) -> usize {
        play(cost).iter().filter(|(frame, _)| *frame == Frame::Stage).count()
    }

    #[test]
    fn a_machine_that_follows_changes_the_stage_with_every_seventh_frame() {
        assert_eq!(stages(|_| FRAME), 86);
    }

    #[test]
    fn one_that_drops_a_frame_each_time_changes_it_less_often() {
        let stages = stages(|frame| if frame == Frame::Canvas { FRAME } else { 2.0 * FRAME });
        assert!((40..60).contains(&stages), "{stages}");
    }

    #[test]
    fn frames_that_the_drawer_drops_count_too() {
        let slow_stage = |frame| if frame == Frame::Stage { 2.0 * FRAME } else { FRAME };
        let slow_both = |frame| if frame == Frame::Canvas { FRAME } else { 2.0 * FRAME };
        assert!(stages(slow_both) < stages(slow_stage));
    }

    #[test]
    fn a_slow_screen_is_no_slow_machine() {
        assert_eq!(stages(|_| 2.0 * FRAME), 75);
    }

    #[test]
    fn however_slow_the_machine_no_frame_draws_two_parts_and_each_part_gets_frames() {
        for cost in [FRAME, 2.0 * FRAME, 100.0, 300.0] {
            let frames = play(|_| cost);
            for (frame, drawn) in &frames {
                assert!(drawn.len() <= 1, "{cost} ms: {drawn:?}");
                assert_eq!(*drawn == [DRAWER], *frame == Frame::Drawer, "{cost} ms");
            }
            for part in 0..4 {
                let turns = frames.iter().filter(|(_, drawn)| *drawn == [part]).count();
                assert!(turns >= 4, "{cost} ms: part {part} had {turns} frames");
            }
        }
    }

    #[test]
    fn at_rest_everybody_looks_at_once_and_the_drawer_waits_for_no_frame() {
        let mut schedule = FrameSchedule::default();
        schedule.look(1, true, 1_000.0);
        schedule.look(2, true, 1_001.0);
        schedule.look(3, false, 1_002.0);
        assert_eq!((schedule.revisions().stage, parts(&schedule)), (3, [3; 4]));
        assert_eq!(schedule.next(2_000.0, 0.0), Frame::Stage);
        assert!(!schedule.is_behind(3, 9_000.0));
    }

    #[test]
    fn a_part_that_has_just_looked_waits_and_is_not_forgotten() {
        let mut schedule = FrameSchedule::default();
        schedule.look(1, false, 1_000.0);
        schedule.look(2, true, 1_010.0);
        assert_eq!(parts(&schedule), [1; 4], "too soon");
        assert_eq!([1_199.0, 1_200.0].map(|now| schedule.is_behind(2, now)), [false, true]);
        schedule.look(2, true, 1_205.0);
        assert_eq!(parts(&schedule), [2, 1, 1, 1]);
    }
}
