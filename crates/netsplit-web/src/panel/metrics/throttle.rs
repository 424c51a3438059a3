//! Limits how often a panel measures while the cursor moves.

use crate::browser::delayed_task::DelayedTask;
use crate::browser::frame;
use crate::state::model::Model;
use crate::state::stage_contract::AppHandle;

/// Minimum interval between measurements while the cursor moves.
const CALM_MS: f64 = 500.0;
/// During playback, measuring takes at most one part in this many of the elapsed time.
const PART_OF_PLAYBACK: f64 = 100.0;
/// The same during a seek, which has no animation to keep smooth.
const PART_OF_A_SEEK: f64 = 20.0;

/// When a panel may measure next.
pub(crate) struct Throttle {
    next: f64,
    later: DelayedTask,
}

impl Throttle {
    /// `wake` is called when a measurement that was put off is due.
    pub(crate) fn new(wake: impl Fn() + 'static) -> Self {
        Self { next: 0.0, later: DelayedTask::new(wake) }
    }

    /// Returns whether to measure now. Otherwise the panel is woken later.
    pub(crate) fn is_due(&self, app: &AppHandle) -> bool {
        let wait = self.next - frame::clock();
        let is_due = wait <= 0.0 || !app.read(|model| model.playback().is_moving());
        if !is_due {
            self.later.after(wait as u32 + 1);
        }
        is_due
    }

    /// Measures, and sets the next time by how long that took.
    pub(crate) fn measure<R>(&mut self, app: &AppHandle, measure: impl FnOnce(&Model) -> R) -> R {
        let begun = frame::clock();
        let measured = app.read(measure);
        let part =
            if app.read(|model| model.playback().playing()) { PART_OF_PLAYBACK } else { PART_OF_A_SEEK };
        self.next = begun + CALM_MS.max((frame::clock() - begun) * part);
        measured
    }
}
