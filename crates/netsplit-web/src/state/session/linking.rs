//! A session as a link: encoding the cursor position and restoring it.

use netsplit_scenarios::exercise::{Exercise, ExerciseError};
use netsplit_scenarios::link::fingerprint::Fingerprint;
use netsplit_scenarios::link::{self, Position};
use netsplit_sim::id::Step;
use netsplit_sim::run::Stopped;
use netsplit_sim::time::SimTime;

use super::{Place, Session};

impl Session {
    /// The cursor position, in a form that a link can restore.
    pub fn position(&self) -> Position {
        Position::of(self.run())
    }

    /// Moves the cursor to a link's position. The step takes precedence over the time.
    pub fn go_to(&mut self, position: &Position) -> Result<(), Stopped> {
        if let Some(micros) = position.micros {
            let place = Place::At(end_of_micro(SimTime(micros.saturating_mul(1_000))));
            self.seek(place)?;
        }
        match position.step.map(Step).filter(|step| *step != self.run().step() || position.micros.is_none()) {
            Some(step) => self.seek(Place::After(step)),
            None => Ok(()),
        }
    }

    /// The run's fingerprint at a step, for its link. Computed on a fork, so that the cursor does not move.
    pub fn fingerprint(&self, step: Step) -> Result<Fingerprint, Stopped> {
        Fingerprint::take(&mut *self.run().fork(), step)
    }

    /// The shortest fragment that opens this run at this position.
    pub fn fragment(&self, position: &Position) -> String {
        link::share(self.record(), position, &self.unknown).to_string()
    }

    /// The link's unrecognised items.
    pub fn unknown(&self) -> &[(String, Option<String>)] {
        &self.unknown
    }

    /// Whether the link has an exercise. This does not read it, which would pull that code into the main module.
    pub(crate) fn has_exercise(&self) -> bool {
        self.unknown.iter().any(|(name, _)| name == "exercise")
    }

    /// The link's exercise, if it has one.
    pub(crate) fn exercise(&self) -> Option<&Result<Exercise, ExerciseError>> {
        self.exercise.get_or_init(|| Exercise::in_items(&self.unknown).map(Box::new)).as_deref()
    }
}

/// The last instant of a microsecond. Links have microsecond resolution, so a cursor positioned by time stops
/// here, and its link restores exactly the same instant.
pub fn end_of_micro(time: SimTime) -> SimTime {
    SimTime((time.0 / 1_000).saturating_mul(1_000).saturating_add(999))
}
