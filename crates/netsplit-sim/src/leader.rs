//! Which server a fault for “the leader” strikes.

use crate::describe::Facts;
use crate::history::Moment;
use crate::id::{NodeId, Step};
use crate::run::{Run, Status};

/// The leader at the cursor of a run; `None` if its protocol has no such role.
pub fn of(run: &dyn Run) -> Option<NodeId> {
    let (facts, servers) = (run.facts(), run.topology().servers());
    facts
        .has_leaders()
        .then(|| among(&facts, run.step(), servers.map(|id| (id, run.status(id), run.roles(id)))))
}

/// The running server that became leader last. If none leads, the one that did so last, or else the first.
pub(crate) fn among<'a>(
    facts: &Facts,
    step: Step,
    servers: impl DoubleEndedIterator<Item = (NodeId, Status, &'a [(Moment, u16)])>,
) -> NodeId {
    let claim = |(_, status, roles): &(NodeId, Status, &[(Moment, u16)])| {
        let roles = roles.iter().filter(|(since, _)| since.step <= step);
        let leads_now = *status == Status::Up
            && roles.clone().next_back().is_some_and(|(_, role)| facts.is_leader(*role));
        (leads_now, roles.rev().find(|(_, role)| facts.is_leader(*role)).map(|(since, _)| *since))
    };
    servers.rev().max_by_key(claim).map_or(NodeId::server(0), |(id, ..)| id)
}
