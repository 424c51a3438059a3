//! Messages in flight.

use crate::encode::{Encode, Encoder};
use crate::event::{Fate, Sent};
use crate::id::{MessageId, NodeId, Step};
use crate::run::FlightView;
use crate::time::SimTime;

use super::payload::Payload;

/// A message in flight.
#[derive(Clone)]
pub(super) struct Flight {
    pub(super) id: MessageId,
    pub(super) message: Payload,
    /// The user that sent or receives it, at the client's end of the link.
    pub(super) user: Option<NodeId>,
    pub(super) sent_at: SimTime,
    pub(super) deliver_at: SimTime,
    /// The event that sent it.
    pub(super) cause: Step,
    pub(super) fate: Fate,
    /// When its arrival time was last changed, and its progress at that time in parts per million.
    pub(super) retimed: (SimTime, u32),
}

/// The full distance, in parts per million.
const WHOLE_WAY: u32 = 1_000_000;

impl Flight {
    /// The sender and the receiver, as the protocol sees them.
    pub(super) fn ends(&self) -> [NodeId; 2] {
        [self.id.link.from, self.id.link.to].map(|id| self.user.filter(|_| id.is_client()).unwrap_or(id))
    }

    /// The flight's view, for display.
    pub(super) fn view(&self) -> FlightView {
        FlightView {
            id: self.id,
            kind: self.message.kind,
            sent_at: self.sent_at,
            deliver_at: self.deliver_at,
            cause: self.cause,
            fate: self.fate,
            retimed: self.retimed,
        }
    }

    /// The flight's entry in a step report.
    pub(super) fn sent(&self) -> Sent {
        Sent { id: self.id, kind: self.message.kind, deliver_at: self.deliver_at, fate: self.fate }
    }

    /// The flight's progress, in parts per million.
    pub(super) fn progress(&self, now: SimTime) -> u32 {
        let (since, start) = self.retimed;
        let span = u128::from(self.deliver_at.since(since).0.max(1));
        let elapsed = u128::from(now.since(since).0).min(span);
        start + (u128::from(WHOLE_WAY - start) * elapsed / span) as u32
    }

    /// Changes the arrival time, continuing from the current position.
    pub(super) fn retime(&mut self, now: SimTime, deliver_at: SimTime) {
        self.retimed = (now, self.progress(now));
        self.deliver_at = deliver_at;
    }

    /// Stops the flight at its current position; `deliver_at` preserves the remaining travel time.
    pub(super) fn hold(&mut self, now: SimTime) {
        self.retimed = (now, self.progress(now));
        self.fate = Fate::Held;
    }

    /// Resumes a held message with the travel time that remained when it was held.
    pub(super) fn release(&mut self, now: SimTime) {
        let left = self.deliver_at.since(self.retimed.0);
        self.retimed.0 = now;
        self.deliver_at = now + left;
        self.fate = Fate::Deliver;
    }
}

/// Sorts flights by id.
pub(super) fn by_identity(mut flights: Vec<&Flight>) -> impl Iterator<Item = &Flight> {
    tiny_sort::stable::sort_by_key(&mut flights, |flight| flight.id);
    flights.into_iter()
}

impl Encode for Flight {
    fn encode(&self, out: &mut Encoder) {
        self.id.encode(out);
        self.message.encode(out);
        self.deliver_at.encode(out);
        if let Some(user) = self.user {
            user.encode(out);
        }
    }
}
