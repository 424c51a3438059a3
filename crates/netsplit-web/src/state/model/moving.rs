//! Moving the cursor: play, pause, steps, jumps.

use netsplit_sim::id::Step;
use netsplit_sim::run::{Progress, Stopped};
use netsplit_view::format;
use netsplit_words::say;

use super::{Address, Effects, Model, Ui};
use crate::state::playback::{Drive, is_turn};
use crate::state::session::{Place, end_of_micro};

/// Number of events simulated synchronously before the next frame: about a millisecond of work.
const AT_ONCE: u32 = 2_048;

impl Effects {
    /// The cursor has stopped.
    pub(super) fn rested() -> Self {
        Self { address: Address::Replace, ..Self::default() }
    }

    /// The cursor is moving.
    pub fn moving() -> Self {
        Self { frames: true, ..Self::default() }
    }
}

impl Ui {
    pub(super) fn tell_end(&mut self) {
        self.tell(say!("Nothing more happens before the end of the run.").to_owned());
    }

    pub(super) fn tell_stopped(&mut self, stopped: &Stopped) {
        self.warn(say!("{error}.", error = format::capital(&stopped.to_string())));
    }
}

impl Model {
    pub(super) fn play(&mut self) -> Effects {
        if self.sides.active.run().now() >= self.sides.active.run().until() {
            self.go(Place::After(Step(0)));
        }
        self.drive(Drive::Play)
    }

    pub(super) fn rest(&mut self) -> Effects {
        if self.playback.playing() {
            self.come_to_rest();
        }
        self.playback.go(Drive::Rest);
        // During playback only the painters were updated; now every component must be.
        self.revision += 1;
        Effects::rested()
    }

    fn come_to_rest(&mut self) {
        let rest = end_of_micro(self.sides.active.run().now());
        if let Err(stopped) = self.sides.active.seek(Place::At(rest)) {
            self.ui.tell_stopped(&stopped);
        }
    }

    pub(super) fn drive(&mut self, drive: Drive) -> Effects {
        self.playback.go(drive);
        Effects::moving()
    }

    /// Seeks to `place` and pauses. The nearest stored instant is shown immediately, and `place` itself as
    /// soon as it is reached.
    pub(super) fn go(&mut self, place: Place) -> Effects {
        let moved =
            self.sides.active.approach(place).and_then(|()| self.sides.active.run_towards(place, AT_ONCE));
        self.revision += 1;
        match moved {
            Ok(Progress::Underway) => self.drive(Drive::Go(place)),
            Ok(Progress::Arrived | Progress::Ended) => self.arrive(),
            Err(stopped) => {
                self.ui.tell_stopped(&stopped);
                self.arrive()
            }
        }
    }

    fn arrive(&mut self) -> Effects {
        self.playback.go(Drive::Rest);
        self.narrate();
        Effects::rested()
    }

    pub(super) fn step_forward(&mut self) -> Effects {
        let moved = self.sides.active.step_forward();
        self.revision += 1;
        let effects = self.arrive();
        match moved {
            Ok(Progress::Ended) => self.ui.tell_end(),
            Ok(Progress::Arrived | Progress::Underway) => {}
            Err(stopped) => self.ui.tell_stopped(&stopped),
        }
        effects
    }

    pub(super) fn step_back(&mut self) -> Effects {
        self.go(Place::After(self.sides.active.branch().step_before()))
    }

    /// Goes to the last election or fault before the cursor, or else to the start.
    pub(super) fn previous_turn(&mut self) -> Effects {
        let run = self.sides.active.run();
        let turn = run.known_marks().iter().rfind(|it| it.moment.step < run.step() && is_turn(it.mark));
        self.go(Place::After(turn.map_or(Step(0), |it| it.moment.step)))
    }

    pub(super) fn previous_mark(&mut self) -> Effects {
        let run = self.sides.active.run();
        let step = run.mark_before(run.step()).map_or(Step(0), |marked| marked.moment.step);
        self.go(Place::After(step))
    }
}
