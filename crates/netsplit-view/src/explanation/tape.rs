//! A stretch of a run in a form that can be searched. The run itself evicts old events.

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

use netsplit_scenarios::faults::crash_while_sending::scheduled_faults;
use netsplit_sim::event::{Arrival, EventKind, Fate, Loss, Sent};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, MessageId, NodeId, Step};
use netsplit_sim::note::Note;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use crate::causality::events_by_time::participant;

/// A message's position on the tape.
pub(super) type MessageIndex = usize;

#[derive(Default)]
pub(super) struct Tape {
    first: Step,
    events: Vec<Happening>,
    pub(super) messages: Vec<Flight>,
    pub(super) notes: Vec<(Step, Note)>,
    in_flight: BTreeMap<MessageId, MessageIndex>,
    /// The step that has handled the latest message on each link.
    last_handled: BTreeMap<Link, Step>,
}

/// One step. The start of the run has no kind.
#[derive(Clone, Copy, Default)]
pub(super) struct Happening {
    pub(super) time: SimTime,
    pub(super) kind: Option<EventKind>,
    pub(super) node: Option<NodeId>,
    pub(super) cause: Option<Step>,
    /// What has set it off: a client's invocation, a server's timer or an intervention.
    pub(super) origin: Step,
    pub(super) handles: Option<MessageIndex>,
}

/// One message.
#[derive(Clone, Copy)]
pub(super) struct Flight {
    pub(super) id: MessageId,
    pub(super) kind: u8,
    /// For a duplicate, the step that has sent the original.
    pub(super) sent: Step,
    /// The step that has decided to send it. It leaves later if it has to wait for the disk.
    pub(super) decided: Step,
    pub(super) origin: Step,
    pub(super) end: End,
    /// The step in which it has entered its receiver's queue.
    queued: Option<Step>,
    /// The step that has put it on the tape.
    listed: Step,
}

/// What has become of a message by the end of the tape.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Handled(Step),
    /// It has not been handled, for a reason that has been certain since this step.
    Stopped(Hindrance, Step),
}

/// Why a message has not been handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hindrance {
    Wall,
    Crash,
    /// Its sender has crashed while sending it.
    Unsent,
    Loss,
    Overload,
    Pause,
    Queue,
    Delay,
}

impl Flight {
    pub(super) const fn from(&self) -> NodeId {
        self.id.link.from
    }

    pub(super) const fn to(&self) -> NodeId {
        self.id.link.to
    }

    pub(super) const fn is_between_servers(&self) -> bool {
        !self.from().is_client() && !self.to().is_client()
    }

    /// The step that has handled it, if that is not after `by`.
    pub(super) fn handled_by(&self, by: Step) -> Option<Step> {
        if let End::Handled(step) = self.end { Some(step).filter(|step| *step <= by) } else { None }
    }

    /// Why it has not been handled by a step.
    pub(super) fn hindrance(&self, by: Step) -> Option<Hindrance> {
        match self.end {
            End::Stopped(hindrance, _) if hindrance != Hindrance::Delay => Some(hindrance),
            End::Handled(step) if step <= by => None,
            _ if self.queued.is_some_and(|queued| queued <= by) => Some(Hindrance::Queue),
            _ => Some(Hindrance::Delay),
        }
    }

    /// Whether more than its delay has kept it from its receiver.
    pub(super) fn is_blocked(&self) -> bool {
        matches!(self.end, End::Stopped(hindrance, _) if hindrance != Hindrance::Delay)
    }
}

impl Tape {
    pub(super) fn starting_at(first: Step) -> Self {
        Self { first, ..Self::default() }
    }

    pub(super) const fn first(&self) -> Step {
        self.first
    }

    /// Adds the next step, which the run must have retained.
    pub(super) fn add(&mut self, run: &dyn Run, step: Step, is_invocation: bool) {
        let mut happening = Happening { origin: step, ..Happening::default() };
        if let Some(event) = run.event(step) {
            let (kind, node) = (Some(event.kind), participant(run, event));
            happening = Happening { time: event.time, kind, node, cause: event.cause, ..happening };
            let inherited = match event.kind {
                EventKind::Deliver { message, arrival, .. } => {
                    happening.handles = self.arrive(message, arrival, step);
                    happening.handles.map(|index| self.messages[index].origin)
                }
                EventKind::Durable { .. } => event.cause.map(|cause| self.event(cause).origin),
                // A client's retry belongs to its request.
                EventKind::Timer { node, .. } if node.is_client() => {
                    event.cause.map(|it| self.event(it).origin)
                }
                _ => None,
            };
            happening.origin = inherited.filter(|_| !is_invocation).unwrap_or(step);
        }
        self.events.push(happening);
        for sent in run.sent(step).iter().chain(run.changed(step)) {
            self.follow(run, sent, step);
        }
        self.notes.extend(run.notes(step).iter().map(|note| (step, *note)));
    }

    fn follow(&mut self, run: &dyn Run, sent: &Sent, step: Step) {
        let is_part_of_crash = || {
            let Some(EventKind::Intervene { index, .. }) = self.event(step).kind else { return false };
            scheduled_faults(run.fault_schedule())
                .any(|fault| (fault.start + 1..fault.end).contains(&(index as usize)))
        };
        let hindrance = match sent.fate {
            Fate::Deliver => Hindrance::Delay,
            Fate::Held | Fate::Lost(Loss::Cut) => Hindrance::Wall,
            Fate::Lost(Loss::Dropped) if is_part_of_crash() => Hindrance::Unsent,
            Fate::Lost(Loss::Random | Loss::Dropped) => Hindrance::Loss,
        };
        let end = End::Stopped(hindrance, step);
        if let Some(known) = self.in_flight.get(&sent.id) {
            self.messages[*known].end = end;
            return;
        }
        let original = self.in_flight.get(&MessageId { copy: 0, ..sent.id }).map(|it| self.messages[*it]);
        // An intervention may change a message that is older than the tape.
        if original.is_none() && self.event(step).node.is_none() && self.first > Step(0) {
            return;
        }
        let decided = self.decision_to_send(sent.id.link, step);
        let origin = self.event(decided).origin;
        let new = Flight {
            id: sent.id,
            kind: sent.kind,
            sent: step,
            decided,
            origin,
            end,
            queued: None,
            listed: step,
        };
        self.in_flight.insert(sent.id, self.messages.len());
        self.messages.push(original.map_or(new, |it| Flight {
            sent: it.sent,
            decided: it.decided,
            origin: it.origin,
            ..new
        }));
    }

    /// One sync releases the answers to all who have asked since its write.
    fn decision_to_send(&self, link: Link, step: Step) -> Step {
        let written = self.decided_in(step);
        let is_to_asker = self.event(written).handles.is_some_and(|it| self.messages[it].from() == link.to);
        let asked = self.last_handled.get(&Link::new(link.to, link.from)).filter(|asked| **asked > written);
        asked.filter(|_| !is_to_asker).map_or(written, |asked| *asked)
    }

    /// Returns the message if this step handles it.
    fn arrive(&mut self, id: MessageId, arrival: Arrival, step: Step) -> Option<MessageIndex> {
        let index = *self.in_flight.get(&id)?;
        self.messages[index].end = match arrival {
            Arrival::Handled => End::Handled(step),
            Arrival::Waits => End::Stopped(Hindrance::Pause, step),
            Arrival::Queued => End::Stopped(Hindrance::Delay, step),
            Arrival::NobodyThere => End::Stopped(Hindrance::Crash, step),
            Arrival::QueueFull => End::Stopped(Hindrance::Overload, step),
        };
        match arrival {
            Arrival::Queued => self.messages[index].queued = Some(step),
            Arrival::Handled => drop(self.last_handled.insert(id.link, step)),
            _ => {}
        }
        // A message that has to wait is delivered a second time.
        (arrival == Arrival::Handled).then(|| self.in_flight.remove(&id))?
    }

    /// Nothing is known about a step that is not on the tape.
    pub(super) fn event(&self, step: Step) -> Happening {
        let known = step.0.checked_sub(self.first.0).and_then(|place| self.events.get(place as usize));
        known.copied().unwrap_or(Happening { origin: step, ..Happening::default() })
    }

    pub(super) fn moment(&self, step: Step) -> Moment {
        Moment { step, time: self.event(step).time }
    }

    /// The messages that were sent in these steps, in order.
    pub(super) fn sent_in(&self, steps: RangeInclusive<Step>) -> Range<MessageIndex> {
        let start = self.messages.partition_point(|it| it.listed < *steps.start());
        start..self.messages.partition_point(|it| it.listed <= *steps.end()).max(start)
    }

    /// Those of them that pass a test.
    pub(super) fn find(
        &self,
        steps: RangeInclusive<Step>,
        test: impl Fn(&Flight) -> bool,
    ) -> Vec<MessageIndex> {
        self.sent_in(steps).filter(|index| test(&self.messages[*index])).collect()
    }

    /// The notes of these steps, in order.
    pub(super) fn notes_in(&self, steps: RangeInclusive<Step>) -> &[(Step, Note)] {
        let start = self.notes.partition_point(|(step, _)| step < steps.start());
        &self.notes[start..self.notes.partition_point(|(step, _)| step <= steps.end()).max(start)]
    }

    /// The step that has decided what this one does. A disk's report only continues the step that has written.
    pub(super) fn decided_in(&self, mut step: Step) -> Step {
        while let Happening { kind: Some(EventKind::Durable { .. }), cause: Some(cause), .. } =
            self.event(step)
        {
            step = cause;
        }
        step
    }

    /// The message that this one answers.
    pub(super) fn question(&self, answer: MessageIndex) -> Option<MessageIndex> {
        let answer = &self.messages[answer];
        self.event(answer.decided).handles.filter(|it| self.messages[*it].from() == answer.to())
    }
}
