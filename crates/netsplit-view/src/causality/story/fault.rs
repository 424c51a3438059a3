//! One whole fault of a run: its description, and the events around it.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::Entry;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::whole_faults::whole_faults_of;
use netsplit_sim::event::{Arrival, Event, EventKind, Fate, Loss};
use netsplit_sim::fault;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::action;
use crate::causality::cone::{Cone, Influence};
use crate::causality::events_by_time;
use crate::format;
use crate::text::{intervention_text, sentence};

/// A fault that took effect before the cursor.
pub(super) struct Fault<'a> {
    run: &'a dyn Run,
    /// The position of its first entry in the fault schedule.
    index: usize,
    what: &'a Intervention,
    pub(super) begin: Moment,
    /// `None` if it has no duration, or still lasts at the cursor.
    end: Option<Moment>,
}

impl<'a> Fault<'a> {
    /// The faults of a run, in the order in which they begin.
    pub(super) fn all(run: &'a dyn Run) -> Vec<Self> {
        let script = Vec::from_iter(run.script().iter().take(run.applied()).cloned().map(Entry::from));
        let lasting = fault::so_far(run);
        whole_faults_of(&script, run.map().is_some())
            .iter()
            .filter_map(|entries| Self::of(run, *entries.first()?, &lasting))
            .collect()
    }

    fn of(run: &'a dyn Run, index: usize, lasting: &[fault::Fault<'_>]) -> Option<Self> {
        let effective =
            |index: usize| run.outcome(index).filter(|it| it.refused.is_none()).map(|it| it.moment);
        let what = &run.script().get(index)?.what;
        let end = lasting
            .iter()
            .find(|fault| fault.start.entry == index)
            .and_then(|fault| effective(fault.end?.entry));
        Some(Self { run, index, what, begin: effective(index)?, end })
    }

    /// What happened, for how long, and which messages it cost.
    pub(super) fn told(&self) -> String {
        let what = self
            .told_of_message()
            .or_else(|| self.told_by_client())
            .or_else(|| intervention_text::told_at(self.run, self.index));
        // A server carries out an order in the step that gives it.
        let is_order = matches!(self.what, Intervention::Order(..));
        let obeyed = action::noted(self.run, self.begin.step).filter(|_| is_order);
        Vec::from_iter([what, obeyed, self.told_duration(), self.told_losses()].into_iter().flatten())
            .join(" ")
    }

    /// A request to a script, in the client's words, which name its value as the rest of the story does.
    fn told_by_client(&self) -> Option<String> {
        let is_request = matches!(self.what, Intervention::Request { .. }) && code::is_script(self.run);
        action::noted(self.run, self.begin.step).filter(|_| is_request)
    }

    /// What the affected server last did or, if the fault has no single target, the last change of role.
    pub(super) fn prelude(&self) -> Option<&'a Event> {
        if self.what.message().is_some() || matches!(self.what, Intervention::Request { .. }) {
            return None;
        }
        let mut before = events_by_time::events(self.run, 0..=self.begin.step.0);
        match self.what.target() {
            Some(_) => before.rfind(|event| self.is_action_of_target(event)),
            None => before.rfind(|event| action::new_role(self.run, event).is_some()),
        }
    }

    /// The late arrival of the message that was delayed, duplicated or altered.
    pub(super) fn arrival(&self) -> Option<&'a Event> {
        let id = self.what.message().filter(|_| !matches!(self.what, Intervention::Drop(_)))?;
        self.events_from(self.begin).rfind(|event| match event.kind {
            EventKind::Deliver { message, arrival: Arrival::Handled, .. } => {
                (message.link, message.index) == (id.link, id.index)
            }
            _ => false,
        })
    }

    /// What the affected node first did after the fault.
    pub(super) fn reaction(&self) -> Option<&'a Event> {
        self.events_from(self.end.unwrap_or(self.begin)).find(|event| self.is_action_of_target(event))
    }

    /// The first change of role that the fault may have led to, or else the first other milestone.
    pub(super) fn consequence(&self) -> Option<&'a Event> {
        let cone = self.origin().and_then(|step| Cone::of(self.run, step));
        let follows = |event: &&Event| {
            cone.as_ref().is_none_or(|cone| cone.event(self.run, event) == Influence::Future)
        };
        let later = || self.events_from(self.begin).filter(follows);
        let new_role = later().find(|event| action::new_role(self.run, event).is_some());
        new_role.or_else(|| later().find(|event| action::is_milestone(self.run, event)))
    }

    /// The event through which the fault acts. `None` if it acts by preventing events: a timeout that follows
    /// from a lost message is not in the causal future of anything that the fault did.
    fn origin(&self) -> Option<Step> {
        match self.what {
            Intervention::FireTimer(..) | Intervention::Order(..) | Intervention::Request { .. } => {
                Some(self.begin.step)
            }
            _ => self.arrival().map(|event| event.step),
        }
    }

    fn is_action_of_target(&self, event: &Event) -> bool {
        event.kind.node() == self.what.target() && action::told(self.run, event).is_some()
    }

    /// The events from this moment up to the cursor.
    fn events_from(&self, first: Moment) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
        events_by_time::events(self.run, first.step.0..=self.run.step().0)
    }

    /// Describes a fault on one message by the message's kind; `None` for other faults, or if the sending was evicted.
    fn told_of_message(&self) -> Option<String> {
        let id = self.what.message()?;
        let mut earlier = (0..self.begin.step.0).rev().flat_map(|step| self.run.sent(Step(step)));
        let sent = earlier.find(|sent| sent.id == id)?;
        let (kind, from, to) = (action::kind_name(self.run, sent.kind), id.link.from, id.link.to);
        Some(match self.what {
            Intervention::Drop(_) => say!("“{kind}” from {from} to {to} is lost.", kind, from, to),
            Intervention::Duplicate(_) => say!("“{kind}” from {from} to {to} is duplicated.", kind, from, to),
            Intervention::Retime(_, at) if *at > sent.deliver_at => {
                let delay = at.since(sent.deliver_at);
                say!("“{kind}” from {from} to {to} is delayed by {delay}.", kind, from, to, delay)
            }
            Intervention::Tamper(_, how) => {
                let how = sentence::tamper_name(self.run, *how);
                say!("“{kind}” from {from} to {to} is tampered with: {how}.", kind, from, to, how)
            }
            _ => say!("“{kind}” from {from} to {to} is delivered early.", kind, from, to),
        })
    }

    fn told_duration(&self) -> Option<String> {
        let length = self.end?.time.since(self.begin.time);
        Some(match self.what {
            Intervention::Crash(..) => say!("It restarts {length} later.", length),
            _ => say!("This lasts {length}.", length),
        })
    }

    fn told_losses(&self) -> Option<String> {
        let last = self.end.map_or(self.run.step(), |end| end.step);
        let during = events_by_time::events(self.run, self.begin.step.0..=last.0);
        let lost = Vec::from_iter(during.flat_map(|event| self.lost_in(event)));
        match lost.as_slice() {
            [] => None,
            [(kind, link)] => {
                let (kind, from, to) = (action::kind_name(self.run, *kind), link.from, link.to);
                Some(say!("As a result, “{kind}” from {from} to {to} is lost.", kind, from, to))
            }
            _ => {
                let kinds =
                    BTreeSet::from_iter(lost.iter().map(|(kind, _)| action::kind_name(self.run, *kind)));
                let (count, kinds) = (format::in_words(lost.len()), Vec::from_iter(kinds).join(", "));
                Some(say!("As a result, {count} messages are lost ({kinds}).", count, kinds))
            }
        }
    }

    /// The kind and link of each message that this fault loses in this event.
    fn lost_in(&self, event: &Event) -> Vec<(u8, Link)> {
        match (self.what, event.kind) {
            (
                Intervention::Crash(server, _),
                EventKind::Deliver { message, kind, arrival: Arrival::NobodyThere },
            ) if message.link.to == *server => {
                vec![(kind, message.link)]
            }
            (Intervention::SetWall(_, cuts), _) => {
                let messages = self.run.sent(event.step).iter().chain(self.run.changed(event.step));
                let cut = messages
                    .filter(|sent| sent.fate == Fate::Lost(Loss::Cut) && cuts.contains(&sent.id.link));
                cut.map(|sent| (sent.kind, sent.id.link)).collect()
            }
            _ => Vec::new(),
        }
    }
}
