//! A stretch of a run in a form that can be searched: the journeys of its messages, and what has set off each of them.
//! The run itself evicts old events.

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

use netsplit_scenarios::faults::crash_while_sending::scheduled_faults;
use netsplit_sim::event::{Arrival, EventKind, Loss};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, MessageId, NodeId, Step};
use netsplit_sim::journey::{Ending, Journey, Journeys};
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
    /// In the order of `messages`.
    pub(super) journeys: Journeys,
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
    /// When it would have arrived, had nothing been done to it.
    pub(super) due: SimTime,
    pub(super) end: End,
    /// Why it has had to wait at its receiver, and since which step.
    waited: Option<(Hindrance, Step)>,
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
    /// A line of a sequence has left its receiver out.
    Withheld,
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
        let hindrance = self.stop(by).map_or(Hindrance::Delay, |(hindrance, _)| hindrance);
        self.handled_by(by).is_none().then_some(hindrance)
    }

    /// What has stopped it for good, or has made it wait by a step, and since when.
    pub(super) fn stop(&self, by: Step) -> Option<(Hindrance, Step)> {
        match self.end {
            End::Stopped(hindrance, step) if hindrance != Hindrance::Delay => Some((hindrance, step)),
            _ => self.waited.filter(|(_, since)| *since <= by),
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
        let delivered = self.journeys.follow(run, step, &|_| true);
        if let Some(event) = run.event(step) {
            let (kind, node) = (Some(event.kind), participant(run, event));
            happening = Happening { time: event.time, kind, node, cause: event.cause, ..happening };
            let inherited = match event.kind {
                EventKind::Deliver { message, arrival, .. } => {
                    happening.handles = delivered.filter(|_| arrival == Arrival::Handled);
                    self.last_handled.extend(happening.handles.map(|_| (message.link, step)));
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
        for index in self.messages.len()..self.journeys.all().len() {
            self.messages.push(self.flight(&self.journeys.all()[index]));
        }
        let rows = run.sent(step).iter().chain(run.changed(step));
        let touched = Vec::from_iter(rows.filter_map(|row| self.journeys.position(row.id)).chain(delivered));
        touched.into_iter().for_each(|index| self.update(run, index, step));
        self.notes.extend(run.notes(step).iter().map(|note| (step, *note)));
    }

    fn flight(&self, &Journey { id, kind, sent, arrives: due, .. }: &Journey) -> Flight {
        let end = End::Stopped(Hindrance::Delay, sent.step);
        let original =
            self.journeys.position(MessageId { copy: 0, ..id }).and_then(|it| self.messages.get(it));
        if let Some(original) = original {
            return Flight { id, due, end, waited: None, ..*original };
        }
        let decided = self.decision_to_send(id.link, sent.step);
        Flight {
            id,
            kind,
            sent: sent.step,
            decided,
            origin: self.event(decided).origin,
            due,
            end,
            waited: None,
        }
    }

    /// Finds the reason for what this step has done to a message.
    fn update(&mut self, run: &dyn Run, index: MessageIndex, step: Step) {
        let is_part_of_crash = || {
            let Some(EventKind::Intervene { index, .. }) = self.event(step).kind else { return false };
            scheduled_faults(run.fault_schedule())
                .any(|fault| (fault.start + 1..fault.end).contains(&(index as usize)))
        };
        let Journey { ending, arrives, .. } = self.journeys.all()[index];
        let is_sequence = run.extension().sequence.is_some();
        let hindrance = match ending {
            Ending::Arrived(_, Arrival::Handled) => None,
            Ending::Arrived(_, Arrival::Waits) => Some(Hindrance::Pause),
            Ending::Arrived(_, Arrival::NobodyThere) => Some(Hindrance::Crash),
            Ending::Arrived(_, Arrival::QueueFull) => Some(Hindrance::Overload),
            Ending::UnderWay if is_sequence && arrives > run.until() => Some(Hindrance::Withheld),
            Ending::UnderWay | Ending::Arrived(_, Arrival::Queued) => Some(Hindrance::Delay),
            Ending::Held(_) | Ending::Lost(Loss::Cut, _) => Some(Hindrance::Wall),
            Ending::Lost(Loss::Dropped, _) if is_sequence => Some(Hindrance::Withheld),
            Ending::Lost(Loss::Dropped, _) if is_part_of_crash() => Some(Hindrance::Unsent),
            Ending::Lost(Loss::Random | Loss::Dropped, _) => Some(Hindrance::Loss),
        };
        let flight = &mut self.messages[index];
        flight.end = hindrance.map_or(End::Handled(step), |hindrance| End::Stopped(hindrance, step));
        match ending {
            Ending::Arrived(_, Arrival::Queued) => flight.waited = Some((Hindrance::Queue, step)),
            Ending::Arrived(_, Arrival::Waits) => flight.waited = Some((Hindrance::Pause, step)),
            _ => {}
        }
    }

    /// One sync releases the answers to all who have asked since its write.
    fn decision_to_send(&self, link: Link, step: Step) -> Step {
        let written = self.decided_in(step);
        let is_to_asker = self.event(written).handles.is_some_and(|it| self.messages[it].from() == link.to);
        let asked = self.last_handled.get(&Link::new(link.to, link.from)).filter(|asked| **asked > written);
        asked.filter(|_| !is_to_asker).map_or(written, |asked| *asked)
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
        let all = self.journeys.all();
        let start = all.partition_point(|it| it.sent.step < *steps.start());
        start..all.partition_point(|it| it.sent.step <= *steps.end()).max(start)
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
