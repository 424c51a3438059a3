//! The course of a message: its progress along the link over time, and how it ended.

use netsplit_sim::event::{Arrival, Event, EventKind, Fate, Loss, Sent};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, Step};
use netsplit_sim::journey::{Ending, Journey};
use netsplit_sim::time::SimTime;

use crate::tape::{Flight, MessageIndex, Tape};

/// How a message ended, as of the diagram's horizon.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum End {
    /// The destination handled the message.
    Arrived,
    /// The message reached a paused destination and waited there.
    Waited,
    /// The destination had crashed.
    NobodyThere,
    /// The message was lost in transit.
    Lost(Loss),
    /// The message is held until a cut heals.
    Held,
    /// The message is in flight, and is drawn dashed up to its current position.
    UnderWay,
    /// The message was queued for a worker at the destination.
    Queued,
    /// The destination's queue was full.
    QueueFull,
}

impl End {
    /// Returns whether the message was never received, so that its arrow ends in a cross.
    pub fn is_lost(self) -> bool {
        matches!(self, Self::NobodyThere | Self::Lost(_))
    }
}

/// A time, and the fraction of its link that a message had covered by then.
pub(super) type At = (SimTime, f64);

/// The path of a message, as far as it has been decided.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Course {
    /// The event that sent the message; for a manual duplicate, the intervention.
    pub(super) sent: Moment,
    pub(super) began: At,
    /// The positions at which interventions affected the message.
    pub(super) bends: Vec<At>,
    /// Whether an intervention affected the message other than by losing it.
    pub(super) changed: bool,
    journey: Journey,
}

/// Where and how a message ended, as of the diagram's horizon.
pub(super) struct Ended {
    pub(super) end: End,
    pub(super) at: At,
    /// The arrival event.
    pub(super) arrived: Option<Step>,
}

impl Ended {
    /// The ending of a message that reached its destination's lane with this event.
    pub(super) fn by(event: &Event) -> Self {
        let end = match event.kind {
            EventKind::Deliver { arrival: Arrival::Waits, .. } => End::Waited,
            EventKind::Deliver { arrival: Arrival::NobodyThere, .. } => End::NobodyThere,
            EventKind::Deliver { arrival: Arrival::Queued, .. } => End::Queued,
            EventKind::Deliver { arrival: Arrival::QueueFull, .. } => End::QueueFull,
            _ => End::Arrived,
        };
        Self { end, at: (event.time, 1.0), arrived: Some(event.step) }
    }
}

impl Course {
    /// That of a message of a tape, with the changes to it up to a step.
    pub(super) fn of(tape: &Tape, index: MessageIndex, by: Step) -> Self {
        let Flight { id, kind, due, first_fate, .. } = tape.messages[index];
        let sent = tape.journey(index).sent;
        // A duplicate that an intervention makes begins where its original is.
        let original = (sent.step != tape.messages[index].sent).then_some(MessageId { copy: 0, ..id });
        let original = original.and_then(|id| tape.journeys.position(id));
        let along = original.map_or(0.0, |original| Self::of(tape, original, sent.step).along(sent.time));
        let mut course = Self::begin(sent, along, &Sent { id, kind, deliver_at: due, fate: first_fate });
        tape.interferences(index)
            .filter(|(at, _)| at.step <= by)
            .for_each(|(at, row)| course.change(*at, row));
        course
    }

    /// A course that starts at the fraction `along` of the link, with the fate decided at that time.
    fn begin(sent: Moment, along: f64, row: &Sent) -> Self {
        let journey = Journey::begin(sent, row);
        Self { sent, began: (sent.time, along), bends: Vec::new(), changed: false, journey }
    }

    /// The last stretch of a message whose send event was evicted.
    pub(super) fn tail(id: MessageId, kind: u8, at: SimTime) -> Self {
        Self::begin(
            Moment { step: Step(0), time: at },
            0.8,
            &Sent { id, kind, deliver_at: at, fate: Fate::Deliver },
        )
    }

    /// Applies an intervention's change to the message.
    fn change(&mut self, at: Moment, row: &Sent) {
        self.bends.push((at.time, self.along(at.time)));
        self.journey.change(at, row);
        self.changed |= !matches!(self.journey.ending, Ending::Lost(..));
    }

    /// The point of the last change, or else the start.
    fn latest(&self) -> At {
        self.bends.last().copied().unwrap_or(self.began)
    }

    /// The fraction of the link covered at a time after the last change.
    fn along(&self, at: SimTime) -> f64 {
        let (since, along) = self.latest();
        if matches!(self.journey.ending, Ending::Held(_)) {
            return along;
        }
        let span = self.journey.arrives.since(since).0.max(1) as f64;
        along + (1.0 - along) * (at.since(since).0 as f64 / span).min(1.0)
    }

    /// The time at which the message will have covered this fraction of the link.
    fn when(&self, share: f64) -> SimTime {
        let (since, along) = self.latest();
        let left = self.journey.arrives.since(since).0 as f64;
        SimTime(since.0 + (left * ((share - along) / (1.0 - along)).clamp(0.0, 1.0)) as u64)
    }

    /// The arrival time, if the message will arrive.
    pub(super) fn arrives(&self) -> Option<SimTime> {
        (self.journey.ending == Ending::UnderWay).then_some(self.journey.arrives)
    }

    /// The state and position at the horizon of a message that has not arrived. `meets` returns how far along
    /// the link the cut is.
    pub(super) fn stop(&self, horizon: SimTime, meets: impl FnOnce() -> f64) -> Ended {
        let ended = |end, at| Ended { end, at, arrived: None };
        let here = (horizon, self.along(horizon));
        let latest = self.latest();
        let (why, share) = match self.journey.ending {
            Ending::UnderWay | Ending::Arrived(..) => return ended(End::UnderWay, here),
            Ending::Held(_) => return ended(End::Held, here),
            Ending::Lost(why @ Loss::Random, _) => (why, 0.5),
            Ending::Lost(why @ Loss::Dropped, _) => (why, latest.1),
            Ending::Lost(why @ Loss::Cut, _) => (why, meets()),
        };
        // A message that was already past the wall when the wall was raised is lost where it was at that time.
        let share = share.max(latest.1);
        let at = self.when(share);
        if at > horizon { ended(End::UnderWay, here) } else { ended(End::Lost(why), (at, share)) }
    }
}
