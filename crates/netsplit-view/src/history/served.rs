//! The events that served an operation: all that its invocation could have influenced and that could have
//! influenced its response.

use netsplit_scenarios::assessment::Coverage;
use netsplit_sim::event::Event;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;

use crate::causality::cone::{Cone, Influence};
use crate::causality::events_by_time;

/// The events causally between an operation's invocation and its response. Without a response, all events
/// that could still lead to one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served {
    /// The event that invoked the operation.
    pub invoked: Step,
    after: Cone,
    before: Option<Cone>,
}

/// The operation that an event invoked.
pub fn row(run: &dyn Run, invoked: Step) -> Option<&OpRow> {
    [run.history(), Coverage::of(run).rows].into_iter().find_map(|rows| {
        let at = rows.partition_point(|row| row.invoked.step < invoked);
        rows.get(at).filter(|row| row.invoked.step == invoked)
    })
}

impl Served {
    /// The events that served the operation invoked at this step; `None` if the step was evicted or invoked
    /// no operation.
    pub fn of(run: &dyn Run, invoked: Step) -> Option<Self> {
        let answered = row(run, invoked)?.returned_by(run.step()).map(|(moment, _)| moment.step);
        let before = match answered {
            Some(step) => Some(Cone::of(run, step)?),
            None => None,
        };
        Some(Self { invoked, after: Cone::of(run, invoked)?, before })
    }

    /// Returns whether an event served the operation.
    pub fn event(&self, run: &dyn Run, event: &Event) -> bool {
        events_by_time::participant(run, event).is_some()
            && matches!(self.after.event(run, event), Influence::Itself | Influence::Future)
            && self
                .before
                .as_ref()
                .is_none_or(|cone| matches!(cone.event(run, event), Influence::Itself | Influence::Past))
    }

    /// Returns whether a message served the operation, given the node and step of its sending and of its handling.
    pub fn message(&self, from: (NodeId, Step), handled: Option<(NodeId, Step)>) -> bool {
        let holds = |(id, step): (NodeId, Step)| {
            let (first, last) = self.between(id);
            first.is_some_and(|first| first <= step) && last.is_none_or(|last| step <= last)
        };
        match handled {
            Some(handled) => holds(from) && holds(handled),
            None => self.before.is_none() && holds(from),
        }
    }

    /// A participant's first and last events that served the operation. There is no last event until the
    /// response arrives.
    pub fn between(&self, id: NodeId) -> (Option<Step>, Option<Step>) {
        let first = self.after.reach(id).1;
        match &self.before {
            None => (first, None),
            Some(cone) => match cone.reach(id).0 {
                Some(last) => (first.filter(|first| *first <= last), Some(last)),
                None => (None, None),
            },
        }
    }
}
