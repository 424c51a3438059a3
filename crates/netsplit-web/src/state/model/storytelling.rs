//! A scenario's story: stepping through its moments, leaving it, and going back to it.

use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::{Effects, Model};
use crate::browser::language;
use crate::state::playback::Drive;
use crate::state::session::{Place, end_of_micro};
use crate::state::story::Story;

/// How the user's fault schedule differs from the story's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OwnRun {
    /// The time of the first difference.
    pub(crate) since: SimTime,
    replaces_faults: bool,
}

impl OwnRun {
    pub(crate) fn sentence(self) -> &'static str {
        if self.replaces_faults {
            say!("This is now your own run: the planned faults will not happen.")
        } else {
            say!("This is now your own run, and no longer the story.")
        }
    }
}

impl Model {
    /// The moments to tell. They would give away a prediction, and describe only one of two runs.
    pub(crate) fn story(&self) -> Option<Story> {
        Story::of(self.session().scenario()).filter(|_| !self.keeps_verdict() && self.sides.versus.is_none())
    }

    /// Whether the run was opened with moments, even if a change has removed them since.
    pub(super) fn was_story(&self) -> bool {
        Story::of(&self.session().opened().scenario).is_some()
    }

    /// Set if the user's faults have ended a plot: that of the moments, or that of a gallery scenario's summary.
    pub(crate) fn own_run(&self) -> Option<OwnRun> {
        let (planned, own) = (self.session().opened(), self.session().record());
        if own.script == planned.script || self.lesson.is_some() || self.sides.versus.is_some() {
            return None;
        }
        let shared = planned.script.iter().zip(&own.script).take_while(|(one, other)| one == other).count();
        let (lost, new) = (planned.script.get(shared), own.script.get(shared));
        let has_plot = self.was_story() || (lost.is_some() && planned.scenario.origin().is_some());
        let since = lost.into_iter().chain(new).map(|entry| entry.at).min()?;
        let replaces_faults = lost.is_some() && own.script.last() != planned.script.last();
        (has_plot && own.scenario.is_same_experiment(&planned.scenario))
            .then_some(OwnRun { since, replaces_faults })
    }

    /// Where a run starts again. What comes before a story opens would only keep the user waiting.
    pub(super) fn start(&self) -> Place {
        let opens = self.session().opened().scenario.opens;
        if self.was_story() { Place::At(end_of_micro(opens)) } else { Place::After(Step(0)) }
    }

    /// Plays the story from its opening. The user's run stays, as a branch or in the undo history.
    pub(super) fn back_to_story(&mut self) -> Effects {
        let effects = self.reset();
        let opens = end_of_micro(self.session().scenario().opens);
        if let Err(stopped) = self.sides.active.seek(Place::At(opens)) {
            self.ui.tell_stopped(&stopped);
        }
        self.playback.go(if self.playback.still { Drive::Rest } else { Drive::Play });
        Effects { frames: true, ..effects }
    }

    /// A presenter's remote: the next moment, or without moments the next election or fault.
    pub(super) fn page_forward(&mut self) -> Effects {
        match self.story().map(|story| story.next(self.bound_for())) {
            Some(Some(at)) => self.go_to_moment(at),
            Some(None) => self.rest(),
            None => self.drive(Drive::NextTurn(self.session().run().step())),
        }
    }

    /// The same, backwards.
    pub(super) fn page_back(&mut self) -> Effects {
        match self.story() {
            Some(story) => self.go_to_moment(story.previous(self.bound_for())),
            None => self.previous_turn(),
        }
    }

    fn go_to_moment(&mut self, at: SimTime) -> Effects {
        let effects = self.go(Place::At(end_of_micro(at)));
        if let Some(sentence) = self.story().as_ref().and_then(|story| story.sentence(at)) {
            self.ui.tell(language::of_document(sentence).to_owned());
        }
        effects
    }
}
