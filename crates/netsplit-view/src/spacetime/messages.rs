//! Reconstructs the messages around a window from the event log: how each started, which interventions
//! affected it, and when it arrived.

use netsplit_sim::event::{Event, EventKind, Sent};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

use super::VisibleRun;
use super::bands::Walls;
use super::course::Course;
use crate::causality::events_by_time;

/// How far back from the window to search for send events. A message that was sent earlier and does not
/// arrive in the window is not drawn.
const LOOK_BACK: u64 = 2_000;

pub(super) struct Messages<'a> {
    shown: VisibleRun<'a>,
    walls: &'a Walls<'a>,
    /// The earliest step that is searched for sent messages.
    pub(super) earliest: u64,
    /// Changes that interventions made to messages, sorted by message and time.
    changes: Vec<(MessageId, Moment, Sent)>,
}

impl<'a> Messages<'a> {
    pub(super) fn new(shown: VisibleRun<'a>, walls: &'a Walls<'a>) -> Self {
        let earliest = shown.first.0.saturating_sub(LOOK_BACK);
        Self { shown, walls, earliest, changes: changes(shown, Step(earliest)) }
    }

    /// The course of a message that this event delivers; `None` if its send event was evicted.
    pub(super) fn delivered(&self, id: MessageId, event: &Event) -> Option<Course> {
        let of = |step: Step| self.shown.run.sent(step).iter().find(|row| row.id == id);
        let cause = event.cause?;
        // A manual duplicate has the original's send event as its cause, but is recorded under the intervention.
        let sent = match of(cause) {
            Some(_) => cause,
            None => (cause.0..event.step.0).rev().map(Step).find(|step| of(*step).is_some())?,
        };
        self.course(sent, of(sent)?, event.step)
    }

    /// The course of a message sent at step `sent`, including all changes to it up to step `until`.
    pub(super) fn course(&self, sent: Step, row: &Sent, until: Step) -> Option<Course> {
        let mut course = self.begun(sent, row)?;
        for (_, moment, row) in self.changes_of(row.id).iter().filter(|(_, moment, _)| moment.step <= until) {
            course.change(*moment, row);
        }
        Some(course)
    }

    /// The initial course of a message.
    fn begun(&self, step: Step, row: &Sent) -> Option<Course> {
        if step.0 == 0 {
            return Some(Course::begin(Moment::default(), 0.0, row));
        }
        let event = self.shown.run.event(step)?;
        Some(Course::begin(Moment { step, time: event.time }, self.copied(event).unwrap_or(0.0), row))
    }

    /// How far along its link the original was, if this event duplicates a message.
    fn copied(&self, event: &Event) -> Option<f64> {
        let EventKind::Intervene { index, .. } = event.kind else { return None };
        let run = self.shown.run;
        let Intervention::Duplicate(original) = run.fault_schedule().get(index as usize)?.what else {
            return None;
        };
        let mut earlier = (event.step.0.saturating_sub(LOOK_BACK)..event.step.0).rev().map(Step);
        let of = |step: Step| run.sent(step).iter().find(|row| row.id == original);
        let (sent, row) = earlier.find_map(|step| Some((step, of(step)?)))?;
        Some(self.course(sent, row, event.step)?.along(event.time))
    }

    fn changes_of(&self, id: MessageId) -> &[(MessageId, Moment, Sent)] {
        let first = self.changes.partition_point(|(other, ..)| *other < id);
        let count = self.changes[first..].iter().take_while(|(other, ..)| *other == id).count();
        &self.changes[first..first + count]
    }

    /// Returns whether no intervention affected a message after it was sent.
    pub(super) fn is_left_alone(&self, id: MessageId) -> bool {
        self.changes_of(id).is_empty()
    }

    /// How far along its link a lost message hit a wall, using the walls that were active when the loss was decided.
    pub(super) fn meets(&self, id: MessageId, sent: Step) -> f64 {
        let decided = self.changes_of(id).last().map_or(sent, |(_, moment, _)| moment.step);
        self.walls.meets(id.link, decided)
    }

    /// The arrival event of a message due at this time, if it arrived by the horizon. Messages due exactly at
    /// the horizon may still be pending.
    pub(super) fn arrival(&self, id: MessageId, due: SimTime) -> Option<&'a Event> {
        let VisibleRun { run, horizon, .. } = self.shown;
        let then = events_by_time::events(run, events_by_time::first_at(run, due).0..=horizon.step.0);
        let delivers =
            |event: &&Event| matches!(event.kind, EventKind::Deliver { message, .. } if message == id);
        then.take_while(|event| event.time == due).find(delivers)
    }
}

/// Changes that interventions in these steps made to messages, sorted by message and time.
fn changes(shown: VisibleRun<'_>, earliest: Step) -> Vec<(MessageId, Moment, Sent)> {
    let mut changes: Vec<(MessageId, Moment, Sent)> = Vec::new();
    let applied = (0..shown.run.fault_schedule().len()).map_while(|index| shown.run.outcome(index));
    let seen = applied.map(|applied| applied.moment).filter(|moment| moment.step >= earliest);
    for moment in seen.take_while(|moment| moment.step <= shown.horizon.step) {
        changes.extend(shown.run.changed(moment.step).iter().map(|row| (row.id, moment, *row)));
    }
    changes.sort_by_key(|(id, moment, _)| (*id, *moment));
    changes
}
