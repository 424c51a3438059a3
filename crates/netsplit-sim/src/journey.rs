//! The life cycle of messages: when each was sent, and whether it was handled, lost or held, or is still in flight.
//!
//! This is the only place that works that out. Questions, diagrams, explanations and exports read it.

use crate::event::{Arrival, EventKind, Fate, Loss, Sent};
use crate::history::Moment;
use crate::id::{Link, MessageId, Step, WallId};
use crate::intervention::Intervention;
use crate::run::Run;
use crate::time::SimTime;

/// The life cycle of one message, from sending to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Journey {
    /// Identifies the message.
    pub id: MessageId,
    /// Position in [`About::messages`](crate::describe::About::messages).
    pub kind: u8,
    /// When it was sent.
    pub sent: Moment,
    /// When it arrived, arrives, or would have arrived.
    pub arrives: SimTime,
    /// How the journey ended, if it has.
    pub ending: Ending,
}

/// How a journey ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The message is still in flight.
    UnderWay,
    /// A cut has held the message since this moment.
    Held(Moment),
    /// The message reached its destination.
    Arrived(Moment, Arrival),
    /// The message was lost; the moment is when that was decided.
    Lost(Loss, Moment),
}

impl Ending {
    fn of(fate: Fate, moment: Moment) -> Self {
        match fate {
            Fate::Deliver => Self::UnderWay,
            Fate::Held => Self::Held(moment),
            Fate::Lost(why) => Self::Lost(why, moment),
        }
    }
}

impl Journey {
    /// The journey of a message that is sent at this moment.
    pub fn begin(sent: Moment, row: &Sent) -> Self {
        Self { id: row.id, kind: row.kind, sent, arrives: row.deliver_at, ending: Ending::of(row.fate, sent) }
    }

    /// Applies what an intervention has done to the message.
    pub fn change(&mut self, moment: Moment, row: &Sent) {
        (self.arrives, self.ending) = (row.deliver_at, Ending::of(row.fate, moment));
    }
}

/// The journeys of the messages that were sent in a stretch of a run, in sending order.
#[derive(Default)]
pub struct Journeys {
    all: Vec<Journey>,
}

impl Journeys {
    /// Adds the next step, which the run must have retained, and the messages of it that match `wanted`. Returns the
    /// position of the message that the step delivers. One that has to wait at its receiver is delivered twice.
    pub fn follow(&mut self, run: &dyn Run, step: Step, wanted: &dyn Fn(&Sent) -> bool) -> Option<usize> {
        let moment = run.moment(step);
        let sent = run.sent(step).iter().filter(|sent| wanted(sent));
        self.all.extend(sent.map(|sent| Journey::begin(moment, sent)));
        for changed in run.changed(step) {
            if let Some(position) = self.position(changed.id) {
                self.all[position].change(moment, changed);
            }
        }
        let event = run.event(step)?;
        let EventKind::Deliver { message, arrival, .. } = event.kind else { return None };
        let position = self.position_from(event.cause.unwrap_or_default(), message)?;
        let journey = &mut self.all[position];
        (journey.arrives, journey.ending) = (moment.time, Ending::Arrived(moment, arrival));
        Some(position)
    }

    /// Where a message is among [all](Self::all) of them. The search begins with the latest.
    pub fn position(&self, id: MessageId) -> Option<usize> {
        self.all.iter().rposition(|journey| journey.id == id)
    }

    /// The same for a message whose original was sent in this step. An intervention makes a duplicate in a later one.
    fn position_from(&self, sent: Step, id: MessageId) -> Option<usize> {
        let first = self.all.partition_point(|journey| journey.sent.step < sent);
        let mut candidates = self.all[first..].iter().take_while(|it| it.sent.step == sent || id.copy > 0);
        Some(first + candidates.position(|journey| journey.id == id)?)
    }

    /// All of them.
    pub fn all(&self) -> &[Journey] {
        &self.all
    }
}

impl dyn Run + '_ {
    /// The journeys, up to the cursor, of the messages that match `wanted` and were sent at or after `since`,
    /// in sending order.
    pub fn journeys(&self, since: Step, wanted: impl Fn(&Sent) -> bool) -> Vec<Journey> {
        let mut journeys = Journeys::default();
        for step in since.0..=self.step().0 {
            journeys.follow(self, Step(step), &wanted);
        }
        journeys.all
    }

    /// The moment of a step. The time is zero for the boot and for evicted steps.
    pub fn moment(&self, step: Step) -> Moment {
        Moment { step, time: self.event(step).map_or(SimTime::ZERO, |event| event.time) }
    }

    /// The walls that cut a link just after a step, each with the moment at which it started to do so.
    pub fn cutting(&self, link: Link, step: Step) -> Vec<(WallId, Moment)> {
        let mut cutting: Vec<(WallId, Moment)> = Vec::new();
        for (index, line) in self.fault_schedule().iter().enumerate() {
            let Some(applied) = self.outcome(index).filter(|applied| applied.moment.step <= step) else {
                break;
            };
            let (wall, cuts) = match &line.what {
                Intervention::SetWall(wall, cuts) => (*wall, cuts.contains(&link)),
                Intervention::RemoveWall(wall) => (*wall, false),
                _ => continue,
            };
            match cutting.iter().position(|(other, _)| *other == wall) {
                None if cuts => cutting.push((wall, applied.moment)),
                Some(at) if !cuts => drop(cutting.remove(at)),
                _ => {}
            }
        }
        cutting
    }
}
