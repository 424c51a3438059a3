//! A sequence as the run of a lesson's step. The lesson opens and keeps that run like any other, and the sequence
//! follows it.

use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::fragment::{Source, parse_fragment};
use netsplit_scenarios::link::{codec, share_lines};
use netsplit_scenarios::sequence::Draft;
use netsplit_sim::time::SimTime;

use super::pointing::correct_first;
use super::{OpenSequence, Version};
use crate::parts::SEQUENCES;
use crate::state::drafts::StoredDrafts;
use crate::state::model::{Effects, Model};

impl Model {
    /// Whether a lesson has put the run of a sequence on the stage.
    pub(crate) fn has_lesson_sequence(&self) -> bool {
        self.shows_lesson_run()
            && self.sides.versus.is_none()
            && self.session().run().extension().sequence.is_some()
    }

    /// Calls [`Self::follow_lesson`] if there is a sequence to show, and its code has loaded.
    pub(crate) fn follow_sequence_of_lesson(&mut self) {
        if self.has_lesson_sequence()
            && let Ok(part) = SEQUENCES.get()
        {
            (part.follow_lesson)(self);
        }
    }

    /// Makes the lines open anew, with the cursor where the lesson's run is then.
    pub(crate) fn leave_sequence_of_lesson(&mut self) {
        self.sequence.iter_mut().for_each(|sequence| sequence.shown = None);
    }

    /// Shows the lines of the lesson's run, at the one to which the lesson has moved.
    pub(crate) fn follow_lesson(&mut self) {
        let now = self.session().run().now();
        if self.sequence().is_none() {
            return self.take_lesson_sequence(now);
        }
        self.with_sequence(|sequence, model| {
            let has_moved = !model.playback.is_moving() && now != sequence.at_rest();
            has_moved.then(|| sequence.go_to(model, sequence.draft.step_at_time(now)))
        });
    }

    fn take_lesson_sequence(&mut self, now: SimTime) {
        let (Some(source), Some(learning)) = (&self.session().run().extension().sequence, &self.lesson)
        else {
            return;
        };
        let draft = match Draft::new(&source.text) {
            Ok(draft) => draft,
            Err(error) => return self.ui.warn(error.to_string()),
        };
        // A puzzle goes on from its given lines.
        let is_puzzle =
            now == SimTime::ZERO && learning.lesson().goals().any(|(step, _)| step == learning.step());
        // The goal of a transcript is its last lines, which look only at those above them.
        let given = if draft.transcript().is_some() { 1 } else { draft.steps().len() };
        let cursor = draft.line_of(if is_puzzle { given } else { draft.step_at_time(now) });
        let place = Some((learning.lesson().name.clone(), learning.lesson().run_of(learning.step())));
        let mut sequence = OpenSequence { lesson_run: place, ..OpenSequence::new(draft, cursor) };
        // Starting a step again can be undone.
        if let Some(left) = self.sequence.take().filter(|left| left.lesson_run == sequence.lesson_run) {
            sequence.earlier = left.earlier;
            sequence.earlier.extend(Some(left.current).filter(|old| old.text != sequence.current.text));
        }
        sequence.show(self);
        self.sequence = Some(Box::new(sequence));
    }

    /// What the student has last written for this step, if the stage shows other lines.
    pub fn earlier_lines(&self, drafts: &StoredDrafts) -> Option<String> {
        let learning = self.lesson()?;
        let mut all = drafts.all().into_iter().filter_map(|draft| parse_fragment(&draft.fragment).ok());
        let own = all.find(|link| {
            link.lesson == Some(learning.place())
                && link.student.as_deref() == learning.student().map(Student::id)
        })?;
        let Source::Payload(payload) = own.source else { return None };
        codec::decode(&payload).ok().filter(|text| self.sequence().is_some_and(|shown| shown.text() != text))
    }
}

impl OpenSequence {
    /// The link to the lesson with this text. A text that names no system has no run to link to.
    pub(super) fn lesson_fragment(&self, model: &Model) -> Option<String> {
        let at = self.draft.result(self.step()).map_or(self.at_rest(), |line| line.period[0]);
        let fragment = || share_lines(self.text(), at);
        (model.shows_lesson_run() && self.draft.has_system())
            .then(|| model.with_lesson(fragment()).to_string())
    }

    /// A lesson's control for a flaw writes or removes its line.
    pub(super) fn turn_flaw(&mut self, model: &mut Model, name: &str, is_on: bool) -> Effects {
        if !self.takes_lines() {
            return correct_first(model);
        }
        let (text, cursor) = self.draft.with_flaw(name, is_on, self.step());
        self.rewrite(model, Version { text, cursor })
    }
}
