//! Where a search is allowed, and opening the run that it has found. The search itself is in [`crate::panel::find`].

use std::rc::Rc;

use netsplit_view::format;
use netsplit_words::say;

use super::{Effects, Model};
use crate::state::msg::Panel;
use crate::state::options::{Controls, Lock, Panels, VerdictTiming};
use crate::state::session::{FoundRun, Place};

impl Model {
    /// Whether the user may search. A found run has its own seed and faults, and gives the verdict away.
    pub(crate) fn allows_search(&self) -> bool {
        let is_free =
            [Lock::Faults, Lock::Script, Lock::Seed].iter().all(|lock| self.closed(*lock).is_none());
        let awaits_prediction =
            self.options.verdict == VerdictTiming::AfterPrediction && self.keeps_verdict();
        is_free && self.options.controls == Controls::Full && !awaits_prediction
    }

    /// Whether the user can open *Find a run*. An embedded page has it in a lesson, or if its URL says so.
    pub fn offers_find(&self) -> bool {
        let by_default = self.options.fills_window() || self.lesson.is_some();
        self.sequence().is_none()
            && self.allows_search()
            && self.options.panels.as_ref().map_or(by_default, |all| all.has(Panel::Find))
    }

    /// The usual tabs fill their row, so this one appears once its panel has been opened. It is there from the
    /// start if the URL names it, and in an embedded page, whose stage has no room for the button.
    pub(super) fn has_find_tab(&self) -> bool {
        let is_named = matches!(self.options.panels, Some(Panels::Only(_)));
        self.offers_find() && (is_named || self.options.embed || self.ui.has_opened_find)
    }

    /// Shows a found run as a branch, paused at the moment when it meets the goal.
    pub(super) fn show_found(&mut self, found: &Rc<FoundRun>) -> Effects {
        if let Err(error) = self.sides.active.show_found(found) {
            self.ui.warn(say!("{error}. The run is unchanged.", error = format::capital(&error.to_string())));
            return Effects::default();
        }
        (self.ui.selection, self.ui.zoom) = (None, None);
        self.ui.forget_steps();
        self.telling.tell_from_here(&self.sides.active);
        let effects = self.changed(Some(Place::After(found.moment.step)));
        let name = &self.sides.active.branch().name;
        self.ui.tell(say!("The branch “{name}” is shown. {sentence}", name, sentence = &found.sentence));
        effects
    }
}
