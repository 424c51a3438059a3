//! A lesson is shown before its saved work has loaded. Once that arrives, the place and the stage follow it.

use super::super::{Effects, Model};
use super::change::Bookmark;
use super::learning::Learning;
use super::staging::{Staging, is_same_run};
use crate::browser::Storage;
use crate::state::msg::Origin;

/// What a link has left for the saved work to say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Awaited {
    /// The beat. The link has a step and a run.
    Beat,
    /// The place, if there is any saved work.
    Place,
}

impl Learning {
    /// Whether the lesson waits for the place where the student has stopped, instead of showing its first step.
    pub fn is_loading(&self) -> bool {
        self.awaited == Some(Awaited::Place) && self.has_unread_work
    }

    /// Whether a task that seems open may have been done during an earlier visit.
    pub fn has_unread_work(&self) -> bool {
        self.has_unread_work
    }
}

impl Model {
    /// Goes on where the user has left the lesson: in this tab at once, or in an earlier visit once that is read.
    pub(super) fn resume_lesson(&mut self, origin: Origin) -> Effects {
        let Some(learning) = &mut self.lesson else { return Effects::default() };
        (learning.awaited, learning.stored_edits) = (Some(Awaited::Place), None);
        let place = learning.work.get().place.into();
        self.show_place(place, origin)
    }

    /// Looks whether the browser has work on the lesson, while the code that reads it is still loading.
    pub fn expect_work(&mut self, storage: &dyn Storage) {
        let is_in_browser = self.keeps_in_browser();
        if let Some(learning) = &mut self.lesson
            && !learning.has_unread_work
            && is_in_browser
            && learning.has_work_in(storage)
        {
            learning.has_unread_work = true;
            self.revision += 1;
        }
    }

    /// Called when the saved work has been looked for. Returns `None` if the page stays as it is.
    pub(super) fn follow_work(&mut self) -> Option<Effects> {
        // The stage and the address would give another student's solution away.
        if self.asks_for_student() {
            return None;
        }
        let learning = self.lesson.as_mut()?;
        let awaited = learning.awaited.take();
        let saved = learning.arrived.take()?;
        let (saved, shown) = (learning.nearest(saved), learning.bookmark());
        if awaited == Some(Awaited::Beat) && saved.step == shown.step {
            learning.turn_to(saved);
        }
        // The run of a link stays, and so does one that the student has changed.
        let staged =
            learning.staged.as_ref().filter(|it| is_same_run(&it.run.record, self.sides.active.record()))?;
        // Turning a few pages in the meantime does not give up the saved place.
        let place: Bookmark = if awaited.is_some() { saved.max(shown) } else { shown };
        let is_outdated =
            place != shown || Staging::of(learning, place, learning.work.get()).is_ok_and(|it| it != *staged);
        is_outdated.then(|| self.show_place(place, Origin::Host))
    }
}
