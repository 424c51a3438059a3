//! Which frame draws what while a run plays.
//!
//! Every frame paints the canvases. A change of the document makes the browser lay it out and paint it, so it comes only
//! in every seventh frame, or less often where that drops frames: the stage, and with it the one part that has waited
//! longest. The drawer costs more than the stage, so its turn is a frame of its own. No frame draws two parts.

/// Between two changes of the stage, in milliseconds: seven frames at 60 a second, less what they vary by.
const SHORTEST_PAUSE_MS: f64 = 110.0;
/// Above this the page would seem to hang.
const LONGEST_PAUSE_MS: f64 = 240.0;
/// The drawer's frame comes so long after its turn: between two changes of the stage.
const DRAWER_DELAY_MS: f64 = 40.0;
/// A frame that comes so much later than usual was dropped before.
const LATE: f64 = 1.5;

/// What a frame draws beside the canvases.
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
    /// The state in words.
    pub words: u64,
}

/// Gives every part of the page its frames.
pub struct FrameSchedule {
    stage: u64,
    stage_at: f64,
    /// Between two changes of the stage.
    pause: f64,
    /// Transport, drawer, side panel and words.
    parts: [Part; 4],
    /// When the drawer's frame is due, if it has had its turn and not yet its frame.
    drawer_at: Option<f64>,
    last: Frame,
    /// Between two frames when only canvases are drawn.
    usual: f64,
}

/// Its place among the parts.
const DRAWER: usize = 1;

struct Part {
    shows: u64,
    /// At least so many milliseconds lie between two of its turns.
    interval: f64,
    /// When its next turn may be.
    next: f64,
}

impl Default for FrameSchedule {
    /// The first frame draws the stage.
    fn default() -> Self {
        let every = |interval| Part { shows: 0, interval, next: 0.0 };
        Self {
            stage: 0,
            stage_at: f64::NEG_INFINITY,
            pause: SHORTEST_PAUSE_MS,
            // Words are there for those who ask for them, and nobody reads them as fast as they change.
            parts: [every(200.0), every(200.0), every(200.0), every(1_000.0)],
            drawer_at: None,
            last: Frame::Canvas,
            usual: 1_000.0 / 60.0,
        }
    }
}

impl FrameSchedule {
    /// What each part shows.
    pub fn revisions(&self) -> PartRevisions {
        let [transport, drawer, side, words] = self.parts.each_ref().map(|part| part.shows);
        PartRevisions { stage: self.stage, transport, drawer, side, words }
    }

    /// What the frame draws that comes `now`, so many milliseconds after the one before it. The drawer goes first
    /// where both are due, or a slow machine would never get to it.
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

    /// Learns from how long the last frame took.
    fn adapt(&mut self, elapsed: f64) {
        if elapsed == 0.0 {
            // Nothing came before the first frame.
        } else if self.last == Frame::Canvas {
            self.usual = elapsed;
        } else if elapsed > self.usual * LATE {
            self.pause = (self.pause * 1.05).min(LONGEST_PAUSE_MS);
        } else {
            self.pause = (self.pause * 0.98).max(SHORTEST_PAUSE_MS);
        }
    }

    /// Whether a look at this revision would change anything.
    pub fn is_behind(&self, revision: u64, now: f64) -> bool {
        self.stage != revision || self.longest_waiting(revision, now).is_some()
    }

    /// The stage shows this revision. At rest so does every part; while the run plays, one part has its turn.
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

    /// The place of the part whose turn it is, if any shows an older revision and may have one.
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

    /// Ten seconds of a run that changes all the time, on a machine whose frames take as long as `cost` says. For
    /// each frame what it is, and which parts it draws.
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
