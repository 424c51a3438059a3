//! Opening the explanation of a verdict or a request, and closing it again. It is worked out in
//! [`crate::panel::explanation`].

use netsplit_scenarios::subject::Subject;
use netsplit_sim::id::{NodeId, Step};
use netsplit_view::stage::results;

use super::{Effects, Model};
use crate::state::msg::Panel;
use crate::state::session::Place;

/// The explanation that is open.
#[derive(Clone, Debug, PartialEq)]
pub struct Explaining {
    /// What it explains.
    pub subject: Subject,
    /// The step up to which it knows the run.
    pub end: Step,
    /// The run that it is about, and the length of its fault schedule.
    run: (u64, usize),
    way_back: WayBack,
}

/// Where the visitor was.
#[derive(Clone, Copy, Debug, PartialEq)]
struct WayBack {
    place: Place,
    was_playing: bool,
    panel: Option<Panel>,
}

impl Model {
    /// Whether the run may be explained. That would answer an open prediction. A sequence has its diagram instead, and
    /// a service map its traces.
    pub fn can_explain(&self) -> bool {
        self.sequence().is_none() && self.sides.active.run().map().is_none() && !self.keeps_verdict()
    }

    /// Pauses, and explains what has happened up to a step.
    pub(super) fn explain(&mut self, subject: Subject, end: Step) -> Effects {
        if !self.can_explain() {
            return Effects::default();
        }
        let was_playing = self.playback.playing();
        let effects = if was_playing { self.rest() } else { Effects::default() };
        let here = self.sides.active.branch().place();
        let place = if end == self.sides.active.run().step() { here } else { Place::After(end) };
        let from_here = WayBack { place, was_playing, panel: self.ui.shown_beside() };
        let run = self.explained_run();
        let earlier = self.ui.explaining.take().map(|it| (it.run, it.way_back));
        let way_back = match earlier {
            Some((its_run, way_back)) if its_run == run && !was_playing => way_back,
            Some((_, WayBack { panel, .. })) => WayBack { panel, ..from_here },
            None => from_here,
        };
        self.ui.explaining = Some(Explaining { subject, end, run, way_back });
        self.ui.why = None;
        self.ui.open(Panel::Why);
        self.revision += 1;
        effects
    }

    /// Explains the request that was invoked in this step.
    pub(super) fn explain_request(&mut self, invoked: Step) -> Effects {
        self.explain(Subject::Request(invoked), self.sides.active.run().step())
    }

    /// Explains the result that stands beside a client.
    pub(super) fn explain_result(&mut self, client: NodeId) -> Effects {
        let invoked = results::main_result(self.sides.active.run(), client).map(|row| row.invoked.step);
        invoked.map(|invoked| self.explain_request(invoked)).unwrap_or_default()
    }

    /// Returns to where the visitor was, unless they have played on since.
    pub(super) fn close_explanation(&mut self) -> Effects {
        let Some(Explaining { way_back, .. }) = self.ui.explaining.take() else { return Effects::default() };
        *self.ui.place_of(Panel::Why) = way_back.panel;
        self.revision += 1;
        if self.playback.playing() || self.sides.active.run().step() > self.last_step_of(way_back.place) {
            return Effects::default();
        }
        let effects = self.go(way_back.place);
        if way_back.was_playing && !effects.frames { effects.and(self.play()) } else { effects }
    }

    fn last_step_of(&self, place: Place) -> Step {
        match place {
            Place::After(step) | Place::Within(_, step) => step,
            Place::At(_) => self.sides.active.run().step(),
        }
    }

    /// An explanation ends with its panel, with its run, and when a prediction opens.
    pub(super) fn drop_outdated_explanation(&mut self) {
        let Some(Explaining { run, way_back, .. }) = self.ui.explaining else { return };
        let is_shown = self.ui.shown_beside() == Some(Panel::Why);
        if is_shown && run == self.explained_run() && self.can_explain() {
            return;
        }
        self.ui.explaining = None;
        if is_shown {
            *self.ui.place_of(Panel::Why) = way_back.panel;
        }
    }

    fn explained_run(&self) -> (u64, usize) {
        (self.runs, self.sides.active.record().script.len())
    }
}
