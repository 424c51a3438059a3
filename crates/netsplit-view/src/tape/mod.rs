//! A stretch of a run as a plain value that can be searched. Figures, diagrams, explanations and the space-time panel
//! take their facts from it, and keep no notes of their own.
//!
//! | what | module |
//! |---|---|
//! | its steps, each with what has set it off and the rules that it has applied | here |
//! | its messages, and what has become of each | `flight` |
//! | the messages of a request, and those that it has waited for | `requests` |
//! | the answers that a decision has counted | `quorums` |
//! | what a run shows only at its cursor: the content of a message, and the state of a server | `snapshots` |
//! | playing a run onto a tape, together with those | `recorder` |

mod flight;
mod quorums;
pub(crate) mod recorder;
mod requests;
pub(crate) mod snapshots;

use std::ops::{Range, RangeInclusive};

use netsplit_sim::event::{Arrival, EventKind, Sent};
use netsplit_sim::history::{Moment, OpRow};
use netsplit_sim::id::{Link, MessageId, NodeId, Step};
use netsplit_sim::journey::{Journey, Journeys};
use netsplit_sim::note::Note;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use crate::causality::events_by_time::participant;
pub(crate) use flight::Flight;
pub use flight::Hindrance;
pub(crate) use requests::Attempt;

/// A message's position on the tape.
pub(crate) type MessageIndex = usize;

#[derive(Default)]
pub(crate) struct Tape {
    first: Step,
    events: Vec<Happening>,
    pub(crate) messages: Vec<Flight>,
    notes: Vec<(Step, Note)>,
    /// In the order of `messages`.
    pub(crate) journeys: Journeys,
    /// What interventions have done to messages in flight, by message and then in order.
    interferences: Vec<(MessageIndex, (Moment, Sent))>,
}

/// One step. The start of the run has no kind.
#[derive(Clone, Copy, Default)]
pub(crate) struct Happening {
    pub(crate) time: SimTime,
    pub(crate) kind: Option<EventKind>,
    pub(crate) node: Option<NodeId>,
    pub(crate) cause: Option<Step>,
    /// What has set it off: a client's invocation, a server's timer or an intervention.
    pub(crate) origin: Step,
    /// The message that arrives, whether or not its receiver handles it now.
    pub(crate) delivers: Option<MessageIndex>,
    pub(crate) handles: Option<MessageIndex>,
}

impl Tape {
    pub(crate) fn starting_at(first: Step) -> Self {
        Self { first, ..Self::default() }
    }

    /// The steps of a request up to the cursor, which the run must have retained.
    pub(crate) fn of_request(run: &dyn Run, row: &OpRow) -> Self {
        let mut tape = Self::starting_at(row.invoked.step);
        let end = row.returned_by(run.step()).map_or(run.step(), |(end, _)| end.step);
        (row.invoked.step.0..=end.0).for_each(|_| tape.add(run, run.history()));
        tape
    }

    pub(crate) const fn first(&self) -> Step {
        self.first
    }

    /// The step that is added next.
    pub(crate) fn next(&self) -> Step {
        Step(self.first.0 + self.events.len() as u64)
    }

    /// Adds the next step. Nothing is known of it unless the run has retained it. The `requests` show where a chain of
    /// messages begins.
    pub(crate) fn add(&mut self, run: &dyn Run, requests: &[OpRow]) {
        let step = self.next();
        let delivers = self.journeys.follow(run, step, &|_| true);
        let mut happening = Happening { origin: step, delivers, ..Happening::default() };
        if let Some(event) = run.event(step) {
            let (kind, node) = (Some(event.kind), participant(run, event));
            happening = Happening { time: event.time, kind, node, cause: event.cause, ..happening };
            let inherited = match event.kind {
                EventKind::Deliver { arrival: Arrival::Handled, .. } => {
                    happening.handles = delivers;
                    delivers.map(|index| self.messages[index].origin)
                }
                EventKind::Durable { .. } => event.cause.map(|cause| self.event(cause).origin),
                // A client's retry belongs to its request.
                EventKind::Timer { node, .. } if node.is_client() => {
                    event.cause.map(|it| self.event(it).origin)
                }
                _ => None,
            };
            let is_invocation = || requests.binary_search_by_key(&step, |row| row.invoked.step).is_ok();
            happening.origin = inherited.filter(|_| !is_invocation()).unwrap_or(step);
        }
        self.events.push(happening);
        for sent in run.sent(step) {
            self.messages.push(self.flight(sent, step));
            self.update(run, self.messages.len() - 1, step);
        }
        self.apply(run, step, delivers);
        self.notes.extend(run.notes(step).iter().map(|note| (step, *note)));
    }

    /// Applies what a step after the tape's end does to its messages. Steps that do nothing to them may be left out.
    pub(crate) fn look_ahead(&mut self, run: &dyn Run, step: Step) {
        let delivers = self.journeys.follow(run, step, &|_| false);
        self.apply(run, step, delivers);
    }

    fn apply(&mut self, run: &dyn Run, step: Step, delivers: Option<MessageIndex>) {
        for row in run.changed(step) {
            if let Some(index) = self.journeys.position(row.id) {
                let place = self.interferences.partition_point(|(other, _)| *other <= index);
                self.interferences.insert(place, (index, (run.moment(step), *row)));
                self.update(run, index, step);
            }
        }
        delivers.into_iter().for_each(|index| self.update(run, index, step));
    }

    fn update(&mut self, run: &dyn Run, index: MessageIndex, step: Step) {
        self.messages[index].update(run, &self.journeys.all()[index], step);
    }

    fn flight(&self, sent: &Sent, step: Step) -> Flight {
        let is_original = |it: &&Flight| it.id == MessageId { copy: 0, ..sent.id };
        let earlier = if sent.id.copy > 0 { &self.messages[..] } else { &[] };
        match earlier.iter().rfind(is_original) {
            Some(original) => Flight::new(sent, original.sent, original.decided, original.origin),
            None => {
                let decided = self.decision_to_send(sent.id.link, step);
                Flight::new(sent, step, decided, self.event(decided).origin)
            }
        }
    }

    /// One sync releases the answers to all who have asked since its write.
    fn decision_to_send(&self, link: Link, step: Step) -> Step {
        let written = self.decided_in(step);
        let is_asked = |step: &Step| {
            self.event(*step).handles.is_some_and(|it| self.messages[it].id.link == link.reversed())
        };
        if is_asked(&written) {
            return written;
        }
        (written.0.max(self.first.0)..step.0).map(Step).rfind(is_asked).unwrap_or(written)
    }

    /// Nothing is known about a step that is not on the tape.
    pub(crate) fn event(&self, step: Step) -> Happening {
        let known = step.0.checked_sub(self.first.0).and_then(|place| self.events.get(place as usize));
        known.copied().unwrap_or(Happening { origin: step, ..Happening::default() })
    }

    pub(crate) fn moment(&self, step: Step) -> Moment {
        Moment { step, time: self.event(step).time }
    }

    /// The messages that were sent in these steps, in order.
    pub(crate) fn sent_in(&self, steps: RangeInclusive<Step>) -> Range<MessageIndex> {
        let all = self.journeys.all();
        let start = all.partition_point(|it| it.sent.step < *steps.start());
        start..all.partition_point(|it| it.sent.step <= *steps.end()).max(start)
    }

    /// Those of them that pass a test.
    pub(crate) fn find(
        &self,
        steps: RangeInclusive<Step>,
        test: impl Fn(&Flight) -> bool,
    ) -> Vec<MessageIndex> {
        self.sent_in(steps).filter(|index| test(&self.messages[*index])).collect()
    }

    /// The notes of these steps, in order.
    pub(crate) fn notes_in(&self, steps: RangeInclusive<Step>) -> &[(Step, Note)] {
        let start = self.notes.partition_point(|(step, _)| step < steps.start());
        &self.notes[start..self.notes.partition_point(|(step, _)| step <= steps.end()).max(start)]
    }

    /// The step that has decided what this one does. A disk's report only continues the step that has written.
    pub(crate) fn decided_in(&self, mut step: Step) -> Step {
        while let Happening { kind: Some(EventKind::Durable { .. }), cause: Some(cause), .. } =
            self.event(step)
        {
            step = cause;
        }
        step
    }

    /// The message whose handling has sent this one.
    pub(crate) fn trigger(&self, index: MessageIndex) -> Option<MessageIndex> {
        self.event(self.messages[index].decided).handles
    }

    /// Each intervention that has struck a message, with the state in which it has left that.
    pub(crate) fn interferences(&self, index: MessageIndex) -> impl Iterator<Item = &(Moment, Sent)> {
        let later = &self.interferences[self.interferences.partition_point(|(other, _)| *other < index)..];
        later.iter().take_while(move |(other, _)| *other == index).map(|(_, interference)| interference)
    }

    pub(crate) fn journey(&self, index: MessageIndex) -> &Journey {
        &self.journeys.all()[index]
    }

    /// The message that this one answers.
    pub(crate) fn question(&self, answer: MessageIndex) -> Option<MessageIndex> {
        self.trigger(answer).filter(|it| self.messages[*it].from() == self.messages[answer].to())
    }
}
