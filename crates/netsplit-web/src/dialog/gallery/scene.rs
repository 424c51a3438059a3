//! A thumbnail of a run, which plays while it is hovered.

use netsplit_parts::Missing;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::picture::{Options, Subject, Theme, What};
use netsplit_view::stage::display::missing_part;

use super::entry::Entry;
use crate::parts::ANALYSIS;

/// Maximum number of events between two frames.
const EVENTS: u32 = 2_000;

/// A run at a representative moment.
pub(super) struct Scene {
    record: RunRecord,
    run: Box<dyn Run>,
    /// The period that is played repeatedly.
    from: SimTime,
    to: SimTime,
    svg: fn(&Subject<'_>, What, &Options) -> String,
}

impl Scene {
    /// The part that draws an entry's run, such as a ring or a map, if it is not loaded.
    pub(super) fn missing(entry: Entry) -> Option<Missing> {
        missing_part(&*open(&entry.record()?).ok()?)
    }

    /// The run of an entry; `None` while a part that it needs is not loaded.
    pub(super) fn of(entry: Entry) -> Option<Self> {
        let svg = ANALYSIS.get().ok()?.svg;
        let record = entry.record()?;
        let mut run = open(&record).ok()?;
        if missing_part(&*run).is_some() {
            return None;
        }
        let moment = telling(&record, &*run);
        run.seek(moment).ok()?;
        // A run that is over at that moment shows what led up to it.
        let (from, to) = if goes_on(&*run) { (moment, run.until()) } else { (record.scenario.opens, moment) };
        Some(Self { record, run, from, to, svg })
    }

    /// Renders the thumbnail.
    pub(super) fn picture(&self, theme: Theme) -> String {
        (self.svg)(&Subject::new(&self.record, &*self.run), What::Stage, &Options::thumbnail(theme))
    }

    /// Advances by this much real time at the scenario's own speed, and restarts at the end of its period.
    pub(super) fn play(&mut self, millis: f64) {
        // Speed is in parts per million of real time, which equals nanoseconds per millisecond.
        let ahead = SimDuration((millis * f64::from(self.record.scenario.speed.0)) as u64);
        let target = self.run.now() + ahead;
        let over = target >= self.to;
        let moved =
            if over { self.run.seek(self.from) } else { self.run.run_until(target, EVENTS).map(|_| ()) };
        // A run that stops by itself stays where it is, so its last frame remains correct.
        let _stopped = moved;
    }
}

/// Whether one of the next events sends a message.
fn goes_on(run: &dyn Run) -> bool {
    let mut ahead = run.fork();
    (0..EVENTS).any(|_| ahead.step_forward().is_ok() && ahead.sent_by_kind() != run.sent_by_kind())
}

/// The moment to show: the scenario's `point`, or else shortly after the first intervention, or else a little
/// way into the run.
fn telling(record: &RunRecord, run: &dyn Run) -> SimTime {
    let soon = |at: SimTime| {
        let rest = run.until().since(at).0;
        SimTime(at.0 + (rest / 8).min(500_000_000))
    };
    let done = record.script.first().map(|entry| soon(entry.at));
    record.scenario.point.or(done).unwrap_or_else(|| soon(record.scenario.opens))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dialog::gallery::entry::all;

    #[test]
    fn every_entry_has_a_picture_that_moves_when_it_plays() {
        for entry in netsplit_seeds::one_in(4, all()) {
            let mut scene = Scene::of(entry).unwrap_or_else(|| panic!("{} does not open", entry.key()));
            let still = scene.picture(Theme::Dark);
            assert!(still.starts_with("<svg "), "{}", entry.key());
            let moved = (0..1_000).any(|_| {
                scene.play(50.0);
                scene.picture(Theme::Dark) != still
            });
            // A lesson on typed messages or histories has no simulation, only one idle server in its place.
            assert!(moved || scene.run.topology().servers == 1, "{} stands still", entry.key());
        }
    }

    #[test]
    fn a_scene_that_is_over_begins_again() {
        let mut scene = Scene::of(all()[0]).expect("the first entry opens");
        for _ in 0..100_000 {
            scene.play(50.0);
            if scene.run.now() == scene.from {
                return;
            }
        }
        panic!("it never began again");
    }
}
