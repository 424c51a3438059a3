//! Messages that need a [part](crate::parts) of the page that is not loaded yet. They are handled once it is.
//! After the controls have loaded, other messages are meanwhile applied to the current run.

use netsplit_parts::Missing;

use super::{Effects, Model, Ui};
use crate::parts::{CHECKERS, CONTROLS, DIALOGS, EXPLANATION, GOALS, LAB, SEQUENCES, WORK, WRITING};
use crate::state::msg::{Msg, Origin};

impl Msg {
    fn explains(&self) -> bool {
        matches!(self, Self::Explain(..) | Self::ExplainResult(_))
    }

    /// Whether it asks for something else than what is open.
    pub(crate) fn opens(&self) -> bool {
        matches!(
            self,
            Self::Open(..) | Self::OpenDocument { .. } | Self::OpenImported { .. } | Self::OpenWork(_)
        )
    }
}

impl Ui {
    /// Queues a message until this part is loaded. A later request to open something replaces an earlier one.
    pub(super) fn postpone(&mut self, part: Missing, msg: Msg) -> Effects {
        self.waiting.retain(|(_, earlier)| !(earlier.opens() && msg.opens()));
        self.waiting.push((part, msg));
        Effects::default()
    }

    /// Returns whether the URL may already refer to a run that is waiting for its parts.
    pub(crate) fn is_behind_address(&self) -> bool {
        self.waiting.iter().any(|(_, msg)| msg.opens() && !matches!(msg, Msg::Open(_, Origin::Inside)))
    }
}

impl Model {
    /// The parts that queued messages wait for, and those needed to analyse the runs that are shown.
    pub fn awaited(&self) -> Vec<Missing> {
        // Outside a lab, load the controls first: nearly every user action waits for them.
        let verdicts = LAB.get().and(CHECKERS.get()).err();
        let controls = CONTROLS.get().err();
        let run = if verdicts.is_some() && self.lab().is_some() { verdicts } else { controls.or(verdicts) };
        let goals = GOALS.get().err().filter(|_| controls.is_none() && self.lesson.is_some());
        let parting = CONTROLS.get().and(DIALOGS.get()).err().filter(|_| self.sides.versus.is_some());
        self.ui
            .waiting
            .iter()
            .map(|(part, _)| *part)
            .chain(run)
            .chain(self.live.missing())
            .chain(self.import.as_ref().and_then(|import| import.judge.missing()))
            .chain(SEQUENCES.get().err().filter(|_| self.has_lesson_sequence()))
            .chain(WRITING.get().err().filter(|_| controls.is_none() && self.sequence().is_some()))
            // A figure loads only what it asks for.
            .chain(WORK.get().err().filter(|_| controls.is_none() && self.sequence().is_some()))
            // Otherwise it would be requested only once the controls have handled the tap.
            .chain(EXPLANATION.get().err().filter(|_| self.ui.waiting.iter().any(|(_, msg)| msg.explains())))
            .chain(goals)
            .chain(parting)
            .collect()
    }

    /// Removes and returns the oldest message whose part has loaded.
    pub(crate) fn take_ready(&mut self) -> Option<Msg> {
        let ready = self.ui.waiting.iter().position(|(part, _)| part.0.missing().is_none())?;
        Some(self.ui.waiting.remove(ready).1)
    }

    /// Called when a part has loaded, so that more of the same run can be shown and analysed.
    pub fn refresh(&mut self) -> Effects {
        self.revision += 1;
        self.follow_up(Effects::default())
    }
}
