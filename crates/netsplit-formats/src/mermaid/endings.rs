//! The outcome of each message, and whether its arrow can be drawn at its arrival.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::journey::{Ending, Journeys};
use netsplit_sim::run::{Run, Stopped};

use crate::walk::{Walk, place};

/// The outcomes of all messages sent up to the cursor.
#[derive(Default)]
pub(super) struct Endings {
    all: BTreeMap<MessageId, Ending>,
    /// The steps at which each participant sent, received or did something notable.
    busy: BTreeMap<NodeId, BTreeSet<Step>>,
}

impl Endings {
    pub(super) fn behind(run: &dyn Run) -> Result<Self, Stopped> {
        let mut endings = Self::default();
        let mut journeys = Journeys::default();
        let mut walk = Walk::behind(run)?;
        while let Some(event) = walk.advance()? {
            journeys.follow(walk.run(), event.step, &|_| true);
            let senders = walk.run().sent(event.step).iter().map(|sent| sent.id.link.from);
            for id in senders.chain(place(walk.run(), &event)) {
                endings.busy.entry(id).or_default().insert(event.step);
            }
        }
        endings.all.extend(journeys.all().iter().map(|journey| (journey.id, journey.ending)));
        Ok(endings)
    }

    pub(super) fn of(&self, id: MessageId) -> Option<Ending> {
        self.all.get(&id).copied()
    }

    /// Returns whether the sender did something else between sending the message and its arrival.
    pub(super) fn crosses(&self, sent_by: Step, id: MessageId, arrived: Step) -> bool {
        let between = Step(sent_by.0 + 1)..arrived;
        let busy = self.busy.get(&id.link.from);
        !between.is_empty() && busy.is_some_and(|steps| steps.range(between).next().is_some())
    }
}
