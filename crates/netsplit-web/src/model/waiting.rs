//! Messages that need a [part](crate::parts) of the page that has not arrived. They are done when it has. Once the
//! controls are there, others are done meanwhile, to the run that is shown.

use netsplit_parts::Missing;

use super::{Effects, Model};
use crate::msg::Msg;
use crate::parts::{CHECKERS, CONTROLS, DIALOGS};

fn opens(msg: &Msg) -> bool {
    matches!(msg, Msg::Open(..) | Msg::OpenDocument { .. })
}

impl Model {
    /// Keeps a message until this part is there. Of two things to open, the later is the one that is wanted.
    pub(super) fn postpone(&mut self, part: Missing, msg: Msg) -> Effects {
        self.ui.waiting.retain(|(_, earlier)| !(opens(earlier) && opens(&msg)));
        self.ui.waiting.push((part, msg));
        Effects::default()
    }

    /// The parts that messages wait for, and those that have something to say about the runs that are shown.
    pub fn awaited(&self) -> Vec<Missing> {
        let is_judged = self.lesson.is_some() || self.session.run().topology().clients > 0;
        // The controls first: nearly all that one can do waits for them.
        let verdicts = CONTROLS.get().and(CHECKERS.get()).err().filter(|_| is_judged);
        let parting = CONTROLS.get().and(DIALOGS.get()).err().filter(|_| self.versus.is_some());
        self.ui.waiting.iter().map(|(part, _)| *part).chain(verdicts).chain(parting).collect()
    }

    /// Whether another run will be shown once its parts are there.
    pub fn is_opening(&self) -> bool {
        self.ui.waiting.iter().any(|(_, msg)| opens(msg))
    }

    /// The oldest message whose part has arrived.
    pub fn take_ready(&mut self) -> Option<Msg> {
        let ready = self.ui.waiting.iter().position(|(part, _)| part.0.missing().is_none())?;
        Some(self.ui.waiting.remove(ready).1)
    }

    /// A part has arrived, so more of the same run can be shown and found out.
    pub fn refresh(&mut self) -> Effects {
        self.revision += 1;
        self.follow_up(Effects::default())
    }
}
