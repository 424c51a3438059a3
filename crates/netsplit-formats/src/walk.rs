//! Replays a run from the boot.

use std::collections::BTreeMap;

use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::{Run, Stopped};
use netsplit_sim::time::SimTime;

/// Iterates over a run's events up to its cursor by replaying them in a fork. Between events,
/// [`run`](Self::run) reflects the state immediately after the latest one.
pub struct Walk {
    run: Box<dyn Run>,
    to: Step,
    posted: BTreeMap<MessageId, Posted>,
}

/// A message at the time it was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Posted {
    /// A one-line summary of its kind and content.
    pub title: String,
    /// When it was sent.
    pub at: SimTime,
    /// The event that sent it.
    pub by: Step,
}

impl Walk {
    /// Starts at the boot and ends at the run's cursor.
    pub fn behind(run: &dyn Run) -> Result<Self, Stopped> {
        let to = run.step();
        let mut run = run.fork();
        run.seek_step(Step(0))?;
        let mut walk = Self { run, to, posted: BTreeMap::new() };
        walk.remember_sent(Step(0), SimTime::ZERO);
        Ok(walk)
    }

    /// The next event; `None` at the end.
    pub fn advance(&mut self) -> Result<Option<Event>, Stopped> {
        if self.run.step() >= self.to {
            return Ok(None);
        }
        self.run.step_forward()?;
        let event = self.run.event(self.run.step()).copied();
        if let Some(event) = &event {
            self.remember_sent(event.step, event.time);
        }
        Ok(event)
    }

    /// The run right after the last event.
    pub fn run(&self) -> &dyn Run {
        &*self.run
    }

    /// Looks up a sent message. It is retained until [`forget`](Self::forget) is called.
    pub(crate) fn posted(&self, id: MessageId) -> Option<&Posted> {
        self.posted.get(&id)
    }

    /// Discards a message whose outcome has been reported.
    pub fn forget(&mut self, id: MessageId) {
        self.posted.remove(&id);
    }

    fn remember_sent(&mut self, by: Step, at: SimTime) {
        for sent in self.run.sent(by) {
            let kinds = self.run.about().messages;
            let name = || kinds.get(usize::from(sent.kind)).map_or("message", |kind| kind.name).to_owned();
            let title = self.run.message(sent.id).map_or_else(name, |message| message.title);
            self.posted.insert(sent.id, Posted { title, at, by });
        }
    }
}

/// The node at which an event happened; for an intervention, its target, if any.
pub(crate) fn place(run: &dyn Run, event: &Event) -> Option<NodeId> {
    match event.kind {
        EventKind::Intervene { index, .. } => run.fault_schedule().get(index as usize)?.what.target(),
        _ => event.kind.node(),
    }
}
